// Random calls on one topic. The calls depend only on the seed and on earlier results, and the results not on timing.
import type { Consumer, Message, MessageId, Producer, ProducerMessage } from "@pulsewire/pulsar-client";
import type { Random } from "@pulsewire/runtime";
import { fieldsOf, outcome, partitionOf, type Scene, textOf } from "./scene.ts";

/** A call and its result. */
export type Step = readonly [call: string, result: unknown];

type Choices = Readonly<Record<string, readonly unknown[]>>;

const PRODUCER: Choices = {
  hashingScheme: ["BoostHash", "JavaStringHash", "Murmur3_32Hash", "md5", 1],
  messageRoutingMode: ["UseSinglePartition", "RoundRobinDistribution", "Random"],
  compressionType: ["None", "Zlib", "LZ4", "ZSTD", "SNAPPY", "gzip"],
  batchingEnabled: [true, true, "yes"],
  // The official client crashes with 1.
  batchingMaxMessages: [2, 3, 0, 2.5, "many"],
  batchingMaxAllowedSizeInBytes: [100, 0, -1],
  batchingType: ["DefaultBatching", "KeyBasedBatching", null],
  maxPendingMessages: [100, 0, -1, "5"],
  blockIfQueueFull: [true, false, 1],
  sendTimeoutMs: [0, -1, 60_000.5, null],
  producerName: ["one", "two", "", 7],
  properties: [{ a: 1 }, "text"],
  unknown: [true],
};

const CONSUMER: Choices = {
  subscriptionInitialPosition: ["Earliest", "Latest", "earliest"],
  receiverQueueSize: [1, 5, 1000, -1, "10"],
  ackTimeoutMs: [0, 600_000, 600_000.5, 100, "1"],
  consumerName: ["c", "", 3],
  properties: [{ a: null }, 5],
  deadLetterPolicy: [null, "none"],
  keySharedPolicy: [{}, { keyShareMode: "AutoSplit", allowOutOfOrderDelivery: 1 }],
  unknown: [true],
};

const MESSAGE: Choices = {
  orderingKey: ["o", "ö", "", 4],
  properties: [{}, { a: "1", ü: "😀" }, { n: 1, u: undefined, o: null }, "text", null],
  eventTimestamp: [0, 1, 1.7e12, 1.7e18, 2.5, -1, "3"],
  deliverAfter: [0, -1, "5"],
  disableReplication: [true, false, 1],
  unknown: [true],
};

const SUBSCRIPTION_TYPES = ["Exclusive", "Shared", "KeyShared", "Failover", "Key_Shared"];
const LETTERS = [..."abcxyz019-_ äßж北😀"];

interface Subscriber {
  readonly consumer: Consumer;
  /** Whether the broker can redeliver a message without all others. */
  readonly isShared: boolean;
  /** The received messages that are not acknowledged, in the order in which they were sent. */
  held: Message[];
}

/**
 * Texts start with a letter for their kind. A `single` message is an entry of its own, and can stay unacknowledged. A
 * `burst` is acknowledged at once, because timing decides which messages share a batch and would return with it. A
 * `marker` shows that a partition has delivered all earlier messages.
 */
const KINDS = { single: "s", burst: "b", marker: "m" } as const;

export class Sequence {
  readonly #scene: Scene;
  readonly #random: Random;
  readonly #partitions: number;
  readonly #producers: Producer[] = [];
  readonly #markers: Producer[] = [];
  readonly #subscribers = new Map<string, Subscriber>();
  /** The producers without batching, and the texts of their messages. */
  readonly #unbatched = new Set<Producer | string>();
  #sent = 0;

  constructor(scene: Scene, random: Random) {
    this.#scene = scene;
    this.#random = random;
    this.#partitions = this.#pick([0, 0, 2, 3, 5]);
  }

  async run(count: number): Promise<Step[]> {
    const scene = this.#scene;
    const topics = await scene.client.getPartitionsForTopic(await scene.nextTopic(this.#partitions));
    for (const topic of topics) this.#markers.push(await scene.producer({ topic }));
    const steps: Step[] = [];
    while (steps.length < count) {
      const [call, run] = this.#choose();
      steps.push([call, await outcome(run)]);
    }
    return steps;
  }

  #choose(): [call: string, run: () => unknown] {
    if (this.#producers.length === 0 || this.#chance(0.06)) return this.#createProducer();
    const name = this.#pick(["a", "b", "c"]);
    const subscriber = this.#subscribers.get(name);
    if (subscriber === undefined) return this.#subscribe(name);
    return this.#chance(0.5) ? this.#useProducer() : this.#useConsumer(name, subscriber);
  }

  #createProducer(): [string, () => unknown] {
    const config = { batchingMaxPublishDelayMs: 1, ...this.#options(PRODUCER) };
    const create = async (): Promise<unknown> => {
      const producer = await this.#scene.producer(config);
      this.#producers.push(producer);
      if (!("batchingEnabled" in config)) this.#unbatched.add(producer);
      return [producer.getTopic(), producer.isConnected()];
    };
    return [`createProducer ${JSON.stringify(config)}`, create];
  }

  #useProducer(): [string, () => unknown] {
    const index = this.#random.integer(this.#producers.length);
    const producer = this.#producers[index] as Producer;
    const action = this.#pick(["send", "send", "send", "send", "send", "send", "burst", "burst", "flush", "close"]);
    if (action === "flush") return [`flush ${index}`, () => producer.flush()];
    if (action === "close") {
      this.#producers.splice(index, 1);
      const message = this.#message(KINDS.single);
      return [
        `close ${index} and send`,
        async () => [await producer.close(), await outcome(() => producer.send(message))],
      ];
    }
    const length = action === "send" ? 1 : 2 + this.#random.integer(20);
    const messages = Array.from({ length }, () => this.#message(length === 1 ? KINDS.single : KINDS.burst));
    const send = async (message: ProducerMessage): Promise<unknown> => {
      const id = await producer.send(message);
      if (this.#unbatched.has(producer)) this.#unbatched.add(message.data.toString());
      return typeof message.partitionKey === "string" ? partitionOf(id) : "any partition";
    };
    const shown = messages.map(({ data, ...rest }) => ({ text: data.toString().slice(0, 7), ...rest }));
    return [`send ${index} ${JSON.stringify(shown)}`, () => Promise.all(messages.map(send))];
  }

  #message(kind: string): ProducerMessage {
    const text = `${kind}${String(this.#sent++).padStart(6, "0")}${"x".repeat(this.#pick([0, 0, 0, 200]))}`;
    const key = Array.from({ length: this.#random.integer(20) }, () => this.#pick(LETTERS)).join("");
    const partitionKey = this.#pick([key, key, key, undefined, 7]);
    return { data: Buffer.from(text), partitionKey, ...this.#options(MESSAGE) } as ProducerMessage;
  }

  #subscribe(subscription: string): [string, () => unknown] {
    const subscriptionType = this.#pick(SUBSCRIPTION_TYPES);
    const config = { subscription, subscriptionType, nAckRedeliverTimeoutMs: 0, ...this.#options(CONSUMER) };
    const subscribe = async (): Promise<unknown> => {
      const consumer = await this.#scene.consumer(config);
      this.#subscribers.set(subscription, { consumer, isShared: subscriptionType === "Shared", held: [] });
      return consumer.isConnected();
    };
    return [`subscribe ${JSON.stringify(config)}`, subscribe];
  }

  #useConsumer(name: string, subscriber: Subscriber): [string, () => unknown] {
    const { consumer, held } = subscriber;
    const action = this.#pick(["receive", "receive", "receive", "settle", "settle", "settle", "settle", "leave"]);
    if (action === "leave") {
      const call = this.#pick(["close", "close", "close", "unsubscribe"] as const);
      this.#subscribers.delete(name);
      return [`${call} ${name}`, () => consumer[call]()];
    }
    if (action === "receive" || held.length === 0) return [`receive ${name}`, () => this.#receiveAll(subscriber)];
    const message = this.#pick(held);
    if (subscriber.isShared && this.#chance(0.2)) {
      return [`negativeAcknowledge ${name} ${textOf(message).slice(0, 7)}`, () => this.#redeliver(subscriber, message)];
    }
    const calls: Record<string, () => Promise<unknown>> = {
      acknowledge: () => consumer.acknowledge(message),
      acknowledgeId: () => consumer.acknowledgeId(message.getMessageId()),
    };
    // On partitions, the messages before a given one depend on where those without keys went.
    if (this.#partitions === 0) {
      const stored = (): MessageId => this.#scene.Pulsar.MessageId.deserialize(message.getMessageId().serialize());
      // For the stored id of a batched message, a probe shows the difference.
      if (this.#unbatched.has(textOf(message)))
        calls["acknowledgeId of a stored id"] = () => consumer.acknowledgeId(stored());
      calls.acknowledgeCumulative = () => consumer.acknowledgeCumulative(message);
      calls.acknowledgeCumulativeId = () => consumer.acknowledgeCumulativeId(message.getMessageId());
    }
    const [call, run] = this.#pick(Object.entries(calls));
    subscriber.held = held.filter((other) => other !== message);
    return [`${call} ${name} ${textOf(message).slice(0, 7)}`, run];
  }

  /** Returns the single messages and bursts that the subscription has for its consumer. */
  async #receiveAll(subscriber: Subscriber): Promise<unknown> {
    const { consumer } = subscriber;
    const marker = `${KINDS.marker}${this.#sent++}`;
    await Promise.all(this.#markers.map((producer) => producer.send({ data: Buffer.from(marker) })));
    const received: Message[] = [];
    for (let missing = this.#markers.length; missing > 0;) {
      const message = await consumer.receive();
      const text = textOf(message);
      if (text === marker) missing--;
      if (!text.startsWith(KINDS.marker)) received.push(message);
      if (text.startsWith(KINDS.single)) subscriber.held.push(message);
      else await consumer.acknowledge(message);
    }
    const byText = (a: Message, b: Message): number => textOf(a).localeCompare(textOf(b));
    subscriber.held.sort(byText);
    return received.sort(byText).map(fieldsOf);
  }

  async #redeliver(subscriber: Subscriber, message: Message): Promise<unknown> {
    const before = await this.#receiveAll(subscriber);
    subscriber.consumer.negativeAcknowledge(message);
    const again = await subscriber.consumer.receive();
    subscriber.held = subscriber.held.map((other) => (other === message ? again : other));
    return [before, fieldsOf(again)];
  }

  #options(choices: Choices): Record<string, unknown> {
    const names = Object.keys(choices).filter(() => this.#chance(0.3));
    return Object.fromEntries(names.map((name) => [name, this.#pick(choices[name] ?? [])]));
  }

  #pick<T>(values: readonly T[]): T {
    return values[this.#random.integer(values.length)] as T;
  }

  #chance(probability: number): boolean {
    return this.#random.float() < probability;
  }
}
