// Generates validators, values and edits from seeds. `trial.ts` lists the options.
import { deepStrictEqual } from "node:assert";
import { jsonSchema, PulsarClient } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { forSuite } from "../../support/suite-options.ts";
import { HARMFUL, history } from "./edits.ts";
import { expectEqualValues } from "./equal-values.ts";
import { ANY_INPUT, LIBRARIES, type Library, outputOf } from "./libraries.ts";
import { type Field, Generator, type Model, textOf } from "./model.ts";
import { expectRead, newTopic, print, seeds, startBroker } from "./trial.ts";

const broker = forSuite(startBroker);
const connect = (): PulsarClient => new PulsarClient({ serviceUrl: broker().serviceUrl });

/** Effect's JSON Schema registers bytes as a string, which is another type for the other libraries. */
const ALIKE = LIBRARIES.filter(({ name }) => name !== "Effect 4 with JSON Schema");

/** A team that changes its library with most edits. */
const CHANGING: Omit<Library, "build"> = {
  name: "changing libraries",
  lacks: LIBRARIES.flatMap(({ lacks }) => lacks),
  render: (model) => ALIKE[textOf(model).length % ALIKE.length]!.render(model),
};

describe.each([...LIBRARIES, CHANGING])("$name", ({ name, lacks, render }) => {
  it.each(seeds(20))("returns every valid value equal, seed %i", (seed) => {
    expectEqualValues({ name, lacks, render }, seed, 20);
  });

  it.each(seeds(20))("applies each transform once to what was sent, seed %i", (seed) => {
    const generator = new Generator(seed, `transforms of ${name}`, lacks);
    const model = generator.transformed(generator.root());
    print([{ edit: "validator", model }]);
    const validator = render(model);
    // Effect does not show the results within a secret, and can decide once for all items.
    // Valibot's wrapper hides a transform of the whole value.
    const { vendor } = validator["~standard"];
    const showsResults = !(vendor === "effect"
      ? /sealed|set|map|array|record|tree/.test(textOf(model))
      : vendor === "valibot" && model.kind === "sealed");
    const schema = jsonSchema(validator, ANY_INPUT);
    const strict = jsonSchema(validator);
    for (let i = 0; i < 20; i++) {
      const value = generator.value(model);
      const payload = schema.encode(value)!;
      deepStrictEqual({ value: schema.decode(payload) }, outputOf(validator, value));
      if (showsResults) expect(new TextDecoder().decode(payload)).not.toContain("red%20shoes");
      if (new TextDecoder().decode(payload).includes("red%20shoes"))
        expect(() => strict.encode(value)).toThrow("storeInput");
    }
  });

  it.each(seeds(3))("accepts a chain of harmless edits and its rollback, seed %i", async (seed) => {
    const generator = new Generator(seed, `edits of ${name}`, lacks);
    const versions = history(generator.root(), 4, generator);
    // In reverse, the topic starts with everything that the edits have added.
    if (seed % 3 === 0) versions.reverse();
    print(versions);
    await using client = connect();
    const topic = newTopic();
    const workers = [];
    const sent = [];
    for (const { model } of [...versions, ...versions.slice(0, -1).reverse()]) {
      const validator = render(model);
      const schema = jsonSchema(validator);
      const subscription: string = `worker-${workers.length}`;
      workers.push({
        model,
        validator,
        consumer: await client.subscribe({ topic, schema, subscription, initialPosition: "Earliest" }),
      });
      const producer = await client.createProducer({ topic, schema });
      const values = [generator.value(model), generator.value(model)];
      await Promise.all(values.map((value) => producer.send({ value })));
      sent.push(...values.map((value) => outputOf(validator, value)!.value));
    }
    for (const worker of workers) {
      for (const value of sent) expectRead(worker, await worker.consumer.receive(30_000), value);
    }
  });

  describe.each(Object.entries(HARMFUL))("the edit to %s", (edit, [before, after]) => {
    it.each(seeds(1))("is rejected with the name of the field, seed %i", async (seed) => {
      const generator = new Generator(seed, `${edit} of ${name}`, lacks);
      const { fields } = generator.event(2);
      const other = generator.event(1);
      // A definition has no tags, so only a required field keeps the edited event from passing as the other one.
      other.fields.push({ name: "reason", model: { kind: "string" }, presence: "required" });
      const inField = (model: Model): Model => ({
        kind: "object",
        fields: [{ name: "outer", model, presence: "required" }],
      });
      const place = generator.pick(["top", "field", "array", "event"] as const);
      const schemaWith = (field: Field | undefined) => {
        const top: Model = { kind: "object", fields: field ? [...fields, field] : fields };
        const model = {
          top,
          field: inField(top),
          array: inField({ kind: "array", parts: [top] }),
          event: inField({ kind: "events", parts: [other, top], isDiscriminated: true }),
        }[place];
        print([{ edit: place, model }]);
        return jsonSchema(render(model));
      };
      await using client = connect();
      const topic = newTopic();
      await client.createProducer({ topic, schema: schemaWith(before) });
      const outcome = await client.createProducer({ topic, schema: schemaWith(after) }).then(
        () => "accepted",
        (error) => `${error.code}: ${error.message}`,
      );
      expect(outcome).toMatch(/^IncompatibleSchema: .*subject/s);
    });
  });
});

it.each(LIBRARIES)("keeps the bytes of earlier messages when $name gains a bigint", async ({ render }) => {
  const data: Field = { name: "data", model: { kind: "bytes" }, presence: "required" };
  const schemaOf = (...fields: Field[]) => jsonSchema(render({ kind: "object", fields }));
  await using client = connect();
  const topic = newTopic();
  const producer = await client.createProducer({ topic, schema: schemaOf(data) });
  const schema = schemaOf(data, { name: "id", model: { kind: "bigint" }, presence: "optional" });
  const consumer = await client.subscribe({ topic, schema, subscription: "s" });
  const value = { data: new Uint8Array([0]) };
  await producer.send({ value });
  expect((await consumer.receive()).value).toEqual(value);
});

it.each(LIBRARIES)("lets every library read the bytes of $name", async ({ render }) => {
  const model = { kind: "object", fields: [{ name: "data", model: { kind: "bytes" }, presence: "required" }] };
  await using client = connect();
  const topic = newTopic();
  const consumers = await Promise.all(
    LIBRARIES.map((other, i) =>
      client.subscribe({ topic, schema: jsonSchema(other.render(model)), subscription: `s${i}` }),
    ),
  );
  const value = { data: new Uint8Array([0]) };
  await (await client.createProducer({ topic, schema: jsonSchema(render(model)) })).send({ value });
  for (const consumer of consumers) expect((await consumer.receive()).value).toEqual(value);
});
