// The typed service with the official Go client. Its arguments are `URL ORDERS_FILE SENDS_IN_FLIGHT`, and
// `everyday/workload.ts` describes its input and its output.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/apache/pulsar-client-go/pulsar"
	"github.com/apache/pulsar-client-go/pulsar/log"
)

type item struct {
	Sku   string  `json:"sku"`
	Count int32   `json:"count"`
	Price float64 `json:"price"`
}

type order struct {
	ID       string `json:"id"`
	Customer string `json:"customer"`
	PlacedAt int64  `json:"placedAt"`
	Paid     bool   `json:"paid"`
	Note     string `json:"note"`
	Items    []item `json:"items"`
}

var schema = pulsar.NewJSONSchema(`{"type": "record", "name": "Order", "fields": [
	{"name": "id", "type": "string"}, {"name": "customer", "type": "string"}, {"name": "placedAt", "type": "long"},
	{"name": "paid", "type": "boolean"}, {"name": "note", "type": "string"},
	{"name": "items", "type": {"type": "array", "items": {"type": "record", "name": "Item", "fields": [
		{"name": "sku", "type": "string"}, {"name": "count", "type": "int"}, {"name": "price", "type": "double"}]}}}]}`, nil)

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func main() {
	var orders []order
	check(json.Unmarshal(must(os.ReadFile(os.Args[2])), &orders))
	window := must(strconv.Atoi(os.Args[3]))
	client := must(pulsar.NewClient(pulsar.ClientOptions{URL: os.Args[1], Logger: log.DefaultNopLogger()}))
	defer client.Close()

	var producer pulsar.Producer
	var topic string
	var count int
	for steps := bufio.NewScanner(os.Stdin); steps.Scan(); {
		step := strings.Fields(steps.Text())
		start := time.Now()
		switch step[0] {
		case "open":
			topic, count = step[1], must(strconv.Atoi(step[2]))
			subscribe(client, topic).Close()
			// Go has no threshold for compression, and the other clients compress no entry as small as an order.
			producer = must(client.CreateProducer(pulsar.ProducerOptions{
				Topic: topic, Schema: schema,
				BatcherBuilderType: pulsar.KeyBasedBatchBuilder, BatchingMaxPublishDelay: time.Millisecond}))
		case "send":
			send(producer, orders, count, window)
		case "receive":
			receive(client, topic, count)
		}
		elapsed := time.Since(start)
		if step[0] == "send" {
			// The batch timers of an idle producer keep ticking, which would count as the cost of receiving.
			producer.Close()
		}
		fmt.Printf("{\"elapsedMs\":%f}\n", elapsed.Seconds()*1000)
	}
}

func subscribe(client pulsar.Client, topic string) pulsar.Consumer {
	return must(client.Subscribe(pulsar.ConsumerOptions{
		Topic: topic, SubscriptionName: "s", Type: pulsar.KeyShared, Schema: schema}))
}

func send(producer pulsar.Producer, orders []order, count int, window int) {
	inFlight := make(chan struct{}, window)
	onSent := func(_ pulsar.MessageID, _ *pulsar.ProducerMessage, err error) { check(err); <-inFlight }
	for n := range count {
		value := &orders[n%len(orders)]
		inFlight <- struct{}{}
		producer.SendAsync(context.Background(), &pulsar.ProducerMessage{
			Value: value, Key: value.Customer,
			Properties: map[string]string{"type": "order.placed", "request": value.ID}}, onSent)
	}
	// The window is free again when the last receipt has arrived.
	for range window {
		inFlight <- struct{}{}
	}
}

func receive(client pulsar.Client, topic string, count int) {
	consumer := subscribe(client, topic)
	defer consumer.Close()
	for range count {
		message := must(consumer.Receive(context.Background()))
		var value order
		check(message.GetSchemaValue(&value))
		if len(value.Items) != 6 || message.Properties()["type"] != "order.placed" {
			check(errors.New("a message has changed"))
		}
		check(consumer.Ack(message))
	}
}
