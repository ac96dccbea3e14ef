import {
  autoProduceSchema,
  bytesSchema,
  defineTopic,
  jsonSchema,
  keyValueSchema,
  type Producer,
  type ProducerMessage,
  type ProducerOptions,
  type PulsarClient,
  type Schema,
  stringSchema,
} from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { ClientPulsar, PulsarRecord } from "@pulsewire/client/nestjs";
import { sendTo } from "@pulsewire/client/rxjs";
import { lastValueFrom, Subject } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import { z } from "zod";
import { inTurns } from "../combinations.ts";
import { range, startService } from "../service-fixture.ts";

const start = () => startService({}, { network: "memory" });
// With a capital letter, JSON depends on the dialect of the topic.
const definition = {
  type: "record",
  name: "R",
  fields: [{ name: "allStates", type: { type: "array", items: "int" } }],
};

/** A schema, a new value, and the list of numbers inside a value. */
type Kind = [schema: () => Schema<unknown>, create: () => unknown, listOf: (value: never) => number[] | Uint8Array];
const RECORD = [() => ({ allStates: [0] }), (value: { allStates: number[] }) => value.allStates] as const;
const BYTES = [() => Buffer.of(0), (bytes: Uint8Array) => bytes] as const;
const KINDS: Record<string, Kind> = {
  bytes: [bytesSchema, ...BYTES],
  "automatic bytes": [autoProduceSchema, ...BYTES],
  "defined JSON": [() => jsonSchema({ definition }), ...RECORD],
  "validated JSON": [() => jsonSchema(z.object({ allStates: z.array(z.number()) })), ...RECORD],
  Avro: [() => avroSchema(definition), ...RECORD],
  pairs: [
    () => keyValueSchema(stringSchema(), jsonSchema({ definition })),
    () => ({ key: "k", value: { allStates: [0] } }),
    (pair: { value: { allStates: number[] } }) => pair.value.allStates,
  ],
};

const States = z.object({ allStates: z.array(z.number()), data: z.instanceof(Uint8Array).optional() });
/** A schema, and a value that points to an object which is not sent. */
const ROWS: Record<string, [schema: () => Schema<unknown>, rowOf: (parent: object) => unknown]> = {
  "a validator": [() => jsonSchema(States), (parent) => ({ allStates: [0], parent })],
  "the validator of a pair": [
    () => keyValueSchema(stringSchema(), jsonSchema(z.array(States.nullable()))),
    (parent) => ({ key: "k", value: [{ allStates: [0], parent }] }),
  ],
};

type Send = (message: ProducerMessage<unknown>) => Promise<unknown>;
type Way = (client: PulsarClient, schema: () => Schema<unknown>) => Promise<{ send: Send; end(): Promise<unknown> }>;

const producing =
  (options: Partial<ProducerOptions<unknown>>): Way =>
  async (client, schema) => {
    const producer = await client.createProducer({ topic: "t", schema: schema(), ...options });
    return { send: (message) => producer.send(message), end: () => producer.close() };
  };
const defining =
  (...options: object[]): Way =>
  async (client, schema) => {
    let calls = 0;
    const topic = () => defineTopic("t", { schema: schema(), ...options[calls++ % options.length] });
    return { send: ({ value, ...fields }) => client.send(topic(), value, fields), end: () => client.close() };
  };
const WAYS: Record<string, Way> = {
  "a producer": producing({}),
  "a producer without batches": producing({ batchingEnabled: false, compressionType: "ZLIB" }),
  "a lazy partition": producing({ lazyStartPartitionedProducers: true }),
  "a full queue": producing({ maxPendingMessages: 1, blockIfQueueFull: true }),
  "client.send": defining({}),
  "client.send with interceptors": defining({ interceptors: [{ beforeSend: () => undefined }] }),
  "client.send with two definitions": defining({}, { compressionType: "LZ4" }),
  async "a message with its own schema"(client, schema) {
    const { send, end } = await producing({})(client, schema);
    return { send: (message) => send({ ...message, schema: schema() }), end };
  },
  async "a transaction for every second message"(client, schema) {
    const { send, end } = await producing({})(client, schema);
    const transaction = await client.newTransaction();
    let calls = 0;
    return {
      send: (message) => send(calls++ % 2 ? message : { ...message, transaction, schema: schema() }),
      end: () => Promise.all([end(), transaction.commit()]),
    };
  },
  async sendTo(client, schema) {
    const producer: Producer<unknown> = await client.createProducer({ topic: "t", schema: schema() });
    const source = new Subject<ProducerMessage<unknown>>();
    const sent = lastValueFrom(source.pipe(sendTo(producer, { maxInFlight: 1 })));
    return { send: async (message) => source.next(message), end: () => Promise.all([source.complete(), sent]) };
  },
  async NestJS(client, schema) {
    const proxy = new ClientPulsar({ client });
    const topic = defineTopic("t", { schema: schema() });
    return {
      send: ({ value, ...fields }) => lastValueFrom(proxy.emit(topic, new PulsarRecord(value, fields))),
      end: () => proxy.close(),
    };
  },
};

describe.each(Object.entries(WAYS))("%s", (way, open) => {
  const row = Object.keys(WAYS).indexOf(way);
  const kinds = inTurns(row, 3, Object.entries(KINDS));
  const rows = inTurns(row, 2, Object.entries(ROWS));

  it.each(kinds)("stores %s as at the calls, in their order, before it ends", async (_, kind) => {
    const [schema, create, listOf] = kind;
    const { t, client } = await start();
    await t.admin.topics.createPartitioned("t", 2);
    const { send, end } = await open(client, schema);
    const message = { value: create(), key: "a", properties: { n: "0" } };
    const sends = range(6).map((n) => {
      const sent = send(message);
      listOf(message.value as never)[0] = n + 1;
      message.properties.n = `${n + 1}`;
      return sent;
    });
    message.key = "changed";
    await Promise.all([...sends, end()]);
    const stored = await t.messages("t-partition-1", { schema: schema() });
    expect(stored.map(({ key, properties, value }) => [key, properties.n, listOf(value as never)[0]])).toEqual(
      range(6).map((n) => ["a", `${n}`, n]),
    );
  });

  it.each(rows)("does not follow the relations that %s leaves out", async (_, [schema, rowOf]) => {
    const { client } = await start();
    const { send, end } = await open(client, schema);
    const read = vi.fn();
    const parent = Object.defineProperty({}, "lines", { enumerable: true, get: read });
    const sends = range(3).map(() => send({ value: rowOf(parent) }));
    await Promise.all([...sends, end()]);
    expect(read).not.toHaveBeenCalled();
  });
});

it.each(Object.entries(KINDS))("equal definitions with %s share a producer, and keep their keys", async (_, kind) => {
  const [schema, create] = kind;
  const { t, client, publishers } = await start();
  for (const key of "abc") await client.send(defineTopic("t", { schema: schema(), key: () => key }), create());
  expect(await publishers("t")).toBe(1);
  expect((await t.messages("t")).map(({ key }) => key)).toEqual([..."abc"]);
});
