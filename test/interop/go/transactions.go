package main

import (
	"time"

	"github.com/apache/pulsar-client-go/pulsar"
)

// session is a client with a producer and a consumer of one topic.
type session struct {
	pulsar.Client
	topic    string
	producer pulsar.Producer
	consumer pulsar.Consumer
}

// over returns a case whose client uses the URL in an environment variable.
func over(variable string, isBatching bool, run func(s *session)) func(string) {
	return func(topic string) {
		s := &session{Client: connect(variable), topic: topic}
		defer s.Close()
		s.subscribe()
		s.producer = must(s.CreateProducer(pulsar.ProducerOptions{Topic: topic, DisableBatching: !isBatching}))
		run(s)
	}
}

func (s *session) subscribe() {
	s.consumer = must(s.Subscribe(pulsar.ConsumerOptions{Topic: s.topic, SubscriptionName: "s", Type: pulsar.Shared}))
}

func (s *session) begin() pulsar.Transaction {
	return must(s.NewTransaction(time.Minute))
}

func (s *session) send(text string, transaction pulsar.Transaction) {
	must(s.producer.Send(background, &pulsar.ProducerMessage{Payload: []byte(text), Transaction: transaction}))
}

func commit(s *session) {
	transaction := s.begin()
	s.send("a", transaction)
	s.send("b", transaction)
	expectNothing(s.consumer)
	check(transaction.Commit(background))
	s.send("later", nil)
	expect(s.consumer, "a")
	expect(s.consumer, "b")
	expect(s.consumer, "later")
}

func abort(s *session) {
	transaction := s.begin()
	s.send("aborted", transaction)
	check(transaction.Abort(background))
	s.send("later", nil)
	expect(s.consumer, "later")
}

func acknowledge(s *session) {
	s.send("a", nil)
	aborted := s.begin()
	check(s.consumer.AckWithTxn(expect(s.consumer, "a"), aborted))
	check(aborted.Abort(background))
	committed := s.begin()
	check(s.consumer.AckWithTxn(expect(s.consumer, "a"), committed))
	check(committed.Commit(background))
	s.consumer.Close()
	s.subscribe()
	s.send("b", nil)
	expect(s.consumer, "b")
}

func reconnect(s *session) {
	aborted, committed := s.begin(), s.begin()
	s.send("aborted", aborted)
	s.send("before", committed)
	unload(s.topic)
	s.send("after", committed)
	check(aborted.Abort(background))
	expectNothing(s.consumer)
	check(committed.Commit(background))
	expect(s.consumer, "before")
	expect(s.consumer, "after")
}

var transactionCases = []testCase{
	{"transaction_commit", over("PULSAR_URL", false, commit)},
	{"transaction_commit_with_batching", over("PULSAR_URL", true, commit)},
	{"transaction_commit_with_http_lookups", over("PULSAR_ADMIN_URL", false, commit)},
	{"transaction_abort", over("PULSAR_URL", false, abort)},
	{"transaction_abort_with_batching", over("PULSAR_URL", true, abort)},
	{"transaction_acknowledgement", over("PULSAR_URL", false, acknowledge)},
	{"transaction_reconnection", over("PULSAR_URL", false, reconnect)},
}
