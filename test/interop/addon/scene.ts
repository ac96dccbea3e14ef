import type * as Api from "@pulsewire/pulsar-client";

export type Pulsar = typeof Api;

/** Where a program finds its cluster. */
export interface Address {
  readonly serviceUrl: string;
  readonly adminUrl: string;
}

/** What a probe or a random sequence works with. Its topics are in a namespace of their own. */
export class Scene {
  readonly Pulsar: Pulsar;
  readonly address: Address;
  readonly client: Api.Client;
  readonly #namespace: string;
  #topics = 0;

  private constructor(Pulsar: Pulsar, address: Address, namespace: string) {
    this.Pulsar = Pulsar;
    this.address = address;
    this.#namespace = namespace;
    this.client = this.newClient();
  }

  static async open(Pulsar: Pulsar, address: Address, name: string): Promise<Scene> {
    const scene = new Scene(Pulsar, address, `public/${name.replace(/\W+/g, "-")}`);
    await scene.admin("PUT", `namespaces/${scene.#namespace}`, {});
    return scene;
  }

  /** Returns the topic that `producer` and `consumer` use by default. */
  get topic(): string {
    return `persistent://${this.#namespace}/t${this.#topics}`;
  }

  /** Moves on to a new topic, and returns its name. */
  async nextTopic(partitions = 0): Promise<string> {
    this.#topics++;
    if (partitions > 0) await this.admin("PUT", `${this.topic.replace("://", "/")}/partitions`, partitions);
    return this.topic;
  }

  // These take any options, because many probes pass what the types forbid.

  newClient(config: object = {}): Api.Client {
    return new this.Pulsar.Client({ serviceUrl: this.address.serviceUrl, ...config });
  }

  producer(config: object = {}): Promise<Api.Producer> {
    return this.client.createProducer({ topic: this.topic, batchingEnabled: false, ...config });
  }

  consumer(config: object = {}): Promise<Api.Consumer> {
    const start = { subscription: "s", subscriptionInitialPosition: "Earliest" } as const;
    return this.client.subscribe({ topic: this.topic, ...start, ...config });
  }

  reader(config: object = {}): Promise<Api.Reader> {
    return this.client.createReader({ topic: this.topic, startMessageId: this.Pulsar.MessageId.earliest(), ...config });
  }

  /** Sends each text as an entry of its own. */
  async fill(...texts: string[]): Promise<Api.MessageId[]> {
    const producer = await this.producer();
    const ids = await Promise.all(texts.map((text) => producer.send({ data: Buffer.from(text) })));
    await producer.close();
    return ids;
  }

  async admin(method: string, path: string, body?: unknown): Promise<unknown> {
    const request = { method, headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
    const response = await fetch(`${this.address.adminUrl}/admin/v2/${path}`, request);
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return text === "" ? undefined : JSON.parse(text);
  }
}

/** Returns what a call returns, throws or rejects with. All objects of the API count as `"object"`. */
export async function outcome(call: () => unknown): Promise<unknown> {
  let result: unknown;
  try {
    result = call();
  } catch (error) {
    return `throws ${(error as Error).message}`;
  }
  return Promise.resolve(result).then(
    (value) => (value === undefined ? "undefined" : isPlain(value) ? value : "object"),
    (error: Error) => `rejects ${error.message}`,
  );
}

function isPlain(value: unknown): boolean {
  return typeof value !== "object" || value === null || Array.isArray(value) || value.constructor === Object;
}

/** Makes the calls one after the other. */
export async function outcomes(...calls: (() => unknown)[]): Promise<unknown[]> {
  const results: unknown[] = [];
  for (const call of calls) results.push(await outcome(call));
  return results;
}

export const textOf = (message: Api.Message): string => message.getData().toString();

export const partitionOf = (id: Api.MessageId): number => Number(id.toString().split(",")[2]);

/** Returns the text of an id without its ledgers, whose numbers depend on timing. */
export const placeOf = (id: Api.MessageId): string => id.toString().replaceAll(/\(\d+,/g, "(L,");

/** Returns the fields of a message that the sender determines. */
export function fieldsOf(message: Api.Message): Record<string, unknown> {
  return {
    text: textOf(message),
    key: message.getPartitionKey(),
    orderingKey: message.getOrderingKey(),
    eventTime: message.getEventTimestamp(),
    properties: Object.entries(message.getProperties()).sort(),
  };
}

/** Receives messages up to the one with this text, and returns the texts before it. */
export async function textsUntil(last: string, receive: () => Promise<Api.Message>): Promise<string[]> {
  const texts: string[] = [];
  for (let text = textOf(await receive()); text !== last; text = textOf(await receive())) texts.push(text);
  return texts;
}
