import {
  type Consumer,
  type Message,
  MessageId,
  type Producer,
  type PulsarClient,
  stringSchema,
} from "@pulsewire/client";
import { sleep, until } from "../client/kit.ts";
import { type Partner, startPartner } from "./partner.ts";
import { disordered, missing, type Receipt, Receipts, repeated } from "./receipts.ts";

const KEYS = 40;

export interface LoadOptions {
  client: PulsarClient;
  serviceUrl: string;
  topic: string;
  /** The names of the stream consumers of each client. */
  streams: { ours: readonly string[]; official: readonly string[] };
  /** The name of a reader that can lack messages. */
  incomplete?: string | undefined;
  /** Whether consumers can receive messages again. */
  mayRepeat?: boolean;
  /** Changes the topic or the cluster while both clients send and receive messages. */
  change(): Promise<void>;
}

/**
 * Sends and receives messages with our client and the official one during a change. Rejects if messages are missing,
 * repeated or out of order.
 */
export async function useBothClients(options: LoadOptions): Promise<void> {
  const { client, serviceUrl, topic, streams, incomplete } = options;
  const receipts = new Receipts();
  const partner = startPartner({ serviceUrl, topic, keys: KEYS, streams: streams.official, receipts });
  try {
    const consumers = await OurConsumers.open(client, topic, streams.ours, receipts);
    await partner.ready;
    const producer = await client.createProducer({ topic, schema: stringSchema(), blockIfQueueFull: true });
    const sent = await sendDuring(options.change, producer, partner);
    const complete = (): boolean =>
      Object.entries(received(receipts)).every(
        ([name, r]) => name === incomplete || (r.length >= sent.length && missing(r, sent).length === 0),
      );
    // The comparison below reports what is missing.
    await until("all messages", 30_000, complete).catch(() => undefined);
    await consumers.close();
    const mayRepeat = options.mayRepeat === true || partner.disconnections > 0;
    const found = faults(received(receipts), sent, { mayRepeat, incomplete });
    if (found.length > 0) throw new Error(found.join("; "));
  } finally {
    await partner.end();
  }
}

/** The consumers and the reader of our client. */
class OurConsumers {
  readonly #receivers: readonly { close(): Promise<void> }[];
  readonly #receiving: readonly Promise<void>[];

  private constructor(receivers: readonly { close(): Promise<void> }[], receiving: readonly Promise<void>[]) {
    this.#receivers = receivers;
    this.#receiving = receiving;
  }

  static async open(
    client: PulsarClient,
    topic: string,
    streams: readonly string[],
    receipts: Receipts,
  ): Promise<OurConsumers> {
    const record = (name: string, { key = "", value }: Message<string>): void =>
      receipts.add(name, { client: "ours", key, value, timeMs: Date.now() });
    const consume = async (name: string, consumer: Consumer<string>): Promise<void> => {
      for await (const message of consumer) {
        record(name, message);
        await consumer.acknowledge(message);
      }
    };
    const options = { topic, schema: stringSchema() };
    const durable = { ...options, initialPosition: "Earliest" } as const;
    const queue = await client.subscribe({ ...durable, subscription: "queue", type: "Shared" });
    const own = await Promise.all(
      streams.map((consumerName) => client.subscribe({ ...durable, subscription: "stream", consumerName })),
    );
    const reader = await client.createReader({ ...options, startMessageId: MessageId.earliest });
    const reading = (async () => {
      for await (const message of reader) record("reader", message);
    })();
    const consuming = own.map((consumer) => consume("stream", consumer));
    return new OurConsumers([queue, ...own, reader], [consume("queue", queue), ...consuming, reading]);
  }

  async close(): Promise<void> {
    await Promise.all(this.#receivers.map((receiver) => receiver.close()));
    await Promise.all(this.#receiving);
  }
}

/** Sends messages with both clients during the change. Resolves with the values of the confirmed ones. */
async function sendDuring(
  change: () => Promise<void>,
  producer: Producer<string>,
  partner: Partner,
): Promise<string[]> {
  const stop = new AbortController();
  const producing = produce(producer, stop.signal);
  // A failure is reported when the result is awaited.
  producing.catch(() => undefined);
  await change();
  stop.abort();
  const official = await partner.stopSending();
  const own = await producing;
  console.log(`# sent ${own.length} messages with our client, and ${official.length} with the official one`);
  return [...own, ...official];
}

/** Sends messages until `stopped` is aborted. Resolves with their values once all are confirmed. */
async function produce(producer: Producer<string>, stopped: AbortSignal): Promise<string[]> {
  const values: string[] = [];
  const sends: Promise<MessageId>[] = [];
  while (!stopped.aborted) {
    const value = `ours:${values.length}`;
    sends.push(producer.send({ key: `k${values.length % KEYS}`, value }));
    values.push(value);
    if (values.length % 5 === 0) await sleep(5);
  }
  await Promise.all(sends);
  return values;
}

/** Returns the messages of each subscription and each reader. */
function received(receipts: Receipts): Record<string, Receipt[]> {
  return {
    queue: receipts.of("queue"),
    stream: receipts.of("stream"),
    "reader of our client": receipts.of("reader", "ours"),
    "reader of the official client": receipts.of("reader", "official"),
  };
}

/** Returns what is wrong with the messages that arrived. */
function faults(
  received: Readonly<Record<string, Receipt[]>>,
  sent: readonly string[],
  { mayRepeat, incomplete }: { mayRepeat: boolean; incomplete: string | undefined },
): string[] {
  return Object.entries(received).flatMap(([name, arrived]) => {
    const found = {
      missing: name === incomplete ? [] : missing(arrived, sent),
      repeated: mayRepeat ? [] : repeated(arrived.filter(({ isLate }) => !isLate)),
      "out of order": name === "queue" ? [] : disordered(arrived),
    };
    return Object.entries(found)
      .filter(([, values]) => values.length > 0)
      .map(([what, values]) => `${name}: ${values.length} ${what}, such as ${values.slice(0, 3).join(", ")}`);
  });
}
