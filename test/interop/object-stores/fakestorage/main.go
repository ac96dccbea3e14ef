// Serves the API of Google Cloud Storage on loopback, with one bucket.
// fakestorage PORT FOLDER BUCKET
package main

import (
	"log"
	"os"
	"strconv"

	"github.com/fsouza/fake-gcs-server/fakestorage"
)

func main() {
	port, err := strconv.ParseUint(os.Args[1], 10, 16)
	if err != nil {
		log.Fatal(err)
	}
	options := fakestorage.Options{Scheme: "http", Host: "127.0.0.1", Port: uint16(port), StorageRoot: os.Args[2]}
	server, err := fakestorage.NewServerWithOptions(options)
	if err != nil {
		log.Fatal(err)
	}
	server.CreateBucketWithOpts(fakestorage.CreateBucketOpts{Name: os.Args[3]})
	select {}
}
