package main

import (
	"fmt"

	"github.com/apache/pulsar-client-go/pulsar"
)

func bytesSchema(topic string) {
	client := connect("PULSAR_URL")
	defer client.Close()
	schema := pulsar.NewBytesSchema(nil)
	consumer := must(client.Subscribe(pulsar.ConsumerOptions{Topic: topic, SubscriptionName: "s", Schema: schema}))
	producer := must(client.CreateProducer(pulsar.ProducerOptions{Topic: topic, Schema: schema}))
	must(producer.Send(background, &pulsar.ProducerMessage{Value: []byte("a")}))
	var value []byte
	check(expect(consumer, "a").GetSchemaValue(&value))
	if string(value) != "a" {
		panic(fmt.Sprintf("decoded %q", value))
	}
}

var schemaCases = []testCase{{"bytes_schema", bytesSchema}}
