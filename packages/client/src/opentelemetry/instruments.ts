import type { Attributes, Counter, Histogram, Meter, ObservableResult, UpDownCounter } from "@opentelemetry/api";
import type { Stall } from "../observability/stall.ts";
import type { Amount } from "../observability/telemetry.ts";
import { topicAttributes } from "./topic-attributes.ts";

/** Histogram boundaries for durations, in seconds. */
const SECONDS = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 5, 10, 30, 60];
/** The boundaries that OpenTelemetry's conventions advise. */
const CONVENTIONAL_SECONDS = [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10];
const STALL_SECONDS = [1, 5, 15, 60, 300, 900, 3600];

/** A value that is read when metrics are collected. */
interface Observed {
  readonly attributes: Attributes;
  read(): Amount;
}

/** The metrics of one client, under the names of Pulsar's Java client and of OpenTelemetry's conventions. */
export class Instruments {
  readonly connectionsOpened: Counter;
  readonly connectionsClosed: Counter;
  readonly connectionsFailed: Counter;
  readonly lookupDuration: Histogram;
  readonly producersOpened: Counter;
  readonly producersClosed: Counter;
  readonly sendDuration: Histogram;
  readonly sendSize: Counter;
  readonly rpcSendDuration: Histogram;
  readonly consumersOpened: Counter;
  readonly consumersClosed: Counter;
  readonly receivedCount: Counter;
  readonly receivedSize: Counter;
  readonly acks: Counter;
  readonly nacks: Counter;
  readonly failures: Counter;
  readonly retryLetters: Counter;
  readonly deadLetters: Counter;
  readonly gaps: Counter;
  readonly sent: Counter;
  readonly consumed: Counter;
  readonly operationDuration: Histogram;
  readonly processDuration: Histogram;
  readonly #activeStalls: UpDownCounter;
  readonly #stallDuration: Histogram;
  readonly #meter: Meter;
  readonly #queues = new Set<Observed>();
  readonly #pending = new Set<Observed>();
  readonly #stop: (() => void)[] = [];

  constructor(meter: Meter) {
    this.#meter = meter;
    const count = (name: string, description: string, unit = "1"): Counter =>
      meter.createCounter(`pulsar.client.${name}`, { description, unit });
    const messages = (name: string, description: string): Counter =>
      meter.createCounter(name, { description, unit: "{message}" });
    const seconds = (name: string, description: string, explicitBucketBoundaries: number[]): Histogram =>
      meter.createHistogram(name, { description, unit: "s", advice: { explicitBucketBoundaries } });
    const time = (name: string, description: string): Histogram =>
      seconds(`pulsar.client.${name}`, description, SECONDS);
    this.connectionsOpened = count("connection.opened", "Opened connections");
    this.connectionsClosed = count("connection.closed", "Closed connections");
    this.connectionsFailed = count("connection.failed", "Failed attempts to connect");
    this.lookupDuration = time("lookup.duration", "Duration of topic lookups");
    this.producersOpened = count("producer.opened", "Opened producers");
    this.producersClosed = count("producer.closed", "Closed producers");
    this.sendDuration = time("producer.message.send.duration", "Time from sending a message to its receipt");
    this.sendSize = count("producer.message.send.size", "Payload bytes of stored messages", "By");
    this.rpcSendDuration = time("producer.rpc.send.duration", "Time from creating an entry to its receipt");
    this.consumersOpened = count("consumer.opened", "Opened consumers");
    this.consumersClosed = count("consumer.closed", "Closed consumers");
    this.receivedCount = count("consumer.message.received.count", "Received messages");
    this.receivedSize = count("consumer.message.received.size", "Received bytes", "By");
    this.acks = count("consumer.message.ack", "Acknowledgements");
    this.nacks = count("consumer.message.nack", "Negative acknowledgements");
    this.failures = count("consumer.message.failed", "Attempts that have failed", "{attempt}");
    this.retryLetters = count("consumer.message.retry", "Messages stored in a retry topic", "{message}");
    this.deadLetters = count("consumer.message.dlq", "Messages stored in a dead-letter topic", "{message}");
    this.gaps = count("consumer.gap", "Places at which messages may be missing", "{gap}");
    this.sent = messages("messaging.client.sent.messages", "Messages that producers have tried to send");
    this.consumed = messages("messaging.client.consumed.messages", "Messages that the application has received");
    this.operationDuration = seconds("messaging.client.operation.duration", "Duration of sends", CONVENTIONAL_SECONDS);
    this.processDuration = seconds("messaging.process.duration", "Duration of handler calls", CONVENTIONAL_SECONDS);
    this.#stallDuration = seconds("pulsar.client.stall.duration", "Duration of pauses and other stalls", STALL_SECONDS);
    this.#activeStalls = meter.createUpDownCounter("pulsar.client.stall.active", {
      description: "Pauses and other stalls that have not ended",
      unit: "{stall}",
    });
    this.#observe("consumer.receive_queue", "in receiver queues", this.#queues);
    this.#observe("producer.message.pending", "without a receipt", this.#pending);
  }

  /** Starts reporting a receiver queue. Returns a function that stops reporting it. */
  receiveQueue(attributes: Attributes, read: () => Amount): () => void {
    return enlist(this.#queues, { attributes, read });
  }

  /** Starts reporting the pending messages of a producer. Returns a function that stops reporting them. */
  pending(attributes: Attributes, read: () => Amount): () => void {
    return enlist(this.#pending, { attributes, read });
  }

  /** Counts a stall. Returns a function that ends it. */
  stalled({ kind, topic, subscription }: Stall): (seconds: number) => void {
    const attributes: Attributes = { ...topicAttributes(topic), "pulsar.stall.kind": kind };
    if (subscription !== undefined) attributes["pulsar.subscription"] = subscription;
    this.#activeStalls.add(1, attributes);
    return (seconds) => {
      this.#activeStalls.add(-1, attributes);
      this.#stallDuration.record(seconds, attributes);
    };
  }

  memory(usedBytes: () => number, limitBytes: number): void {
    const usage = this.#meter.createObservableUpDownCounter("pulsar.client.memory.buffer.usage", {
      description: "Payload bytes of messages without a receipt",
      unit: "By",
    });
    const limit = this.#meter.createObservableUpDownCounter("pulsar.client.memory.buffer.limit", {
      description: "Maximum payload bytes of messages without a receipt",
      unit: "By",
    });
    const observeUsage = (result: ObservableResult): void => result.observe(usedBytes());
    const observeLimit = (result: ObservableResult): void => result.observe(limitBytes);
    usage.addCallback(observeUsage);
    limit.addCallback(observeLimit);
    this.#stop.push(
      () => usage.removeCallback(observeUsage),
      () => limit.removeCallback(observeLimit),
    );
  }

  /** Stops all observations. */
  close(): void {
    for (const stop of this.#stop.splice(0)) stop();
  }

  #observe(name: string, what: string, observed: ReadonlySet<Observed>): void {
    const kinds = [
      ["count", `Messages ${what}`, "1", (amount: Amount) => amount.messages],
      ["size", `Bytes ${what}`, "By", (amount: Amount) => amount.bytes],
    ] as const;
    for (const [kind, description, unit, pick] of kinds) {
      const counter = this.#meter.createObservableUpDownCounter(`pulsar.client.${name}.${kind}`, { description, unit });
      const observe = (result: ObservableResult): void => {
        for (const [attributes, total] of sums(observed, pick)) result.observe(total, attributes);
      };
      counter.addCallback(observe);
      this.#stop.push(() => counter.removeCallback(observe));
    }
  }
}

/** Adds up the values with the same attributes. */
function sums(observed: ReadonlySet<Observed>, pick: (amount: Amount) => number): [Attributes, number][] {
  const byKey = new Map<string, [Attributes, number]>();
  for (const { attributes, read } of observed) {
    const key = JSON.stringify(attributes);
    byKey.set(key, [attributes, (byKey.get(key)?.[1] ?? 0) + pick(read())]);
  }
  return [...byKey.values()];
}

function enlist(observed: Set<Observed>, one: Observed): () => void {
  observed.add(one);
  return () => observed.delete(one);
}
