import { autoConsumeSchema, keyValueSchema, type Schema, stringSchema } from "@pulsewire/client";
import { avroFormat, avroSchema } from "@pulsewire/client/avro";
import { type Case, type Context, equal } from "./kit.ts";

const record = (...names: string[]): Schema<object> =>
  avroSchema({ type: "record", name: "Job", fields: names.map((name) => ({ name, type: "string" })) });
/** The second version can read the first one, but not the other way round. */
const [FIRST, SECOND] = [record("dropped", "id"), record("id")];
const RETRYING = {
  subscription: "s",
  type: "Shared",
  retryEnable: true,
  deadLetterPolicy: { maxRedeliverCount: 1 },
} as const;

/** Returns a topic in a new namespace that accepts only producers with a schema. */
async function enforcedTopic({ admin, runId }: Context, name: string, strategy: string): Promise<string> {
  const path = `/admin/v2/namespaces/public/${name}-${runId}`;
  await admin("PUT", path);
  await admin("POST", `${path}/schemaValidationEnforced`, true);
  await admin("PUT", `${path}/schemaCompatibilityStrategy`, strategy);
  return `persistent://public/${name}-${runId}/jobs`;
}

function olderVersion(strategy: string): Case {
  return {
    name: `schema of letters: an older version stays readable with ${strategy} and enforced validation`,
    async run(context) {
      const { client } = context;
      const topic = await enforcedTopic(context, `letters-${strategy}`, strategy);
      const older = await client.createProducer({ topic, schema: FIRST });
      // A worker registers no schema on its retry topic.
      for (const name of [topic, `${topic}-s-RETRY`]) await client.createProducer({ topic: name, schema: SECOND });
      const dead = { topic: `${topic}-s-DLQ`, initialPosition: "Earliest" } as const;
      const typed = await client.subscribe({ ...dead, subscription: "typed", schema: SECOND });
      const consumer = await client.subscribe({ topic, ...RETRYING, schema: SECOND });
      await older.send({ value: { dropped: "x", id: "1" } });
      for (const round of ["first delivery", "retry"]) {
        const message = await consumer.receive(20_000);
        equal(message.value, { id: "1" }, round);
        await consumer.reconsumeLater(message, { delayMs: 0 });
      }
      const letter = await typed.receive(20_000);
      equal(letter.value, { id: "1" }, "dead letter");
      equal(letter.properties.REAL_SCHEMA, strategy === "BACKWARD" ? `0@${topic}` : undefined, "property");
      const generic = await client.subscribe({ ...dead, subscription: "any", schema: autoConsumeSchema(avroFormat()) });
      equal((await generic.receive(20_000)).value.nativeValue, { dropped: "x", id: "1" }, "as it was written");
    },
  };
}

export const LETTER_SCHEMAS: readonly Case[] = [
  olderVersion("ALWAYS_COMPATIBLE"),
  olderVersion("BACKWARD"),
  {
    name: "schema of letters: a consumer without a schema keeps that of the message",
    async run(context) {
      const { client } = context;
      const topic = await enforcedTopic(context, "letters-bytes", "FULL");
      const schema = keyValueSchema(stringSchema(), FIRST, { encoding: "SEPARATED" });
      const consumer = await client.subscribe({ topic, ...RETRYING });
      const dead = await client.subscribe({
        topic: `${topic}-s-DLQ`,
        subscription: "d",
        schema: autoConsumeSchema(avroFormat()),
      });
      const value = { key: "k", value: { dropped: "x", id: "1" } };
      await (await client.createProducer({ topic, schema })).send({ value });
      for (let round = 0; round < 2; round++)
        await consumer.reconsumeLater(await consumer.receive(20_000), { delayMs: 0 });
      equal((await dead.receive(20_000)).value.nativeValue, value, "dead letter");
    },
  },
];
