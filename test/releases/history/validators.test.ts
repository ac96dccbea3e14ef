// Checks that today's client reads the payloads and uses the schemas that earlier clients have derived from validators.
import { isDeepStrictEqual } from "node:util";
import * as today from "@pulsewire/client";
import { beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { CLEANINGS } from "../../scenario/validators/cleanings.ts";
import { history } from "../../scenario/validators/edits.ts";
import { EXAMPLES, optionsFor } from "../../scenario/validators/examples.ts";
import { ANY_INPUT, DESCRIBING, LIBRARIES, type Library, outputOf } from "../../scenario/validators/libraries.ts";
import { Generator, type Model, textOf } from "../../scenario/validators/model.ts";
import { expectRead, newTopic, print, seeds, startBroker } from "../../scenario/validators/trial.ts";
import { forSuite } from "../../support/suite-options.ts";
import { RELEASES } from "../release.ts";
import { releasedClient } from "./released-client.ts";

/** The first release with validators. */
const FIRST = "0.1.0+ef05bc8";
const RECEIVE_MS = 30_000;
/** The release has registered types for these that do not describe their values. */
const MISDESCRIBED = /two lists|TypeBox: a tuple/;

const broker = forSuite(startBroker);
let released: typeof today;
beforeAll(async () => {
  released = await releasedClient(FIRST);
});

/** Returns `undefined` for what the release rejects. */
function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}

function infoOf({ jsonSchema }: typeof today, validator: today.StandardValidator, options = {}): object {
  const { info } = jsonSchema(validator, options);
  // Pulsar does not compare properties.
  const { "pulsewire.bytes": _bytes, "pulsewire.events": _events, ...properties } = info?.properties ?? {};
  return { ...info, properties, schema: new TextDecoder().decode(info?.schema) };
}

function generatorFor({ name, lacks }: Library, seed: number): Generator {
  // The release has registered a bigint of Effect as a string, and could not send it.
  const unsent = name.startsWith("Effect") ? (["bigint"] as const) : [];
  return new Generator(seed, name, [...lacks, ...unsent, "set", "map", "tuple", "odd names", "other roots"]);
}

it("derives the definitions of ef05bc8 for the examples", () => {
  const supported = EXAMPLES.filter(({ validator }) => attempt(() => released.jsonSchema(validator)));
  expect(supported.length).toBeGreaterThan(80);
  for (const { name, validator } of supported.filter(({ name }) => !MISDESCRIBED.test(name))) {
    for (const options of [{}, { name: "Order" }]) {
      expect.soft(infoOf(today, validator, options), name).toEqual(infoOf(released, validator, options));
    }
  }
});

it("sends the examples to topics that ef05bc8 has registered", async () => {
  await using oldClient = new released.PulsarClient({ serviceUrl: broker().serviceUrl });
  await using client = new today.PulsarClient({ serviceUrl: broker().serviceUrl });
  for (const { name, validator, values } of EXAMPLES) {
    const schema = attempt(() => released.jsonSchema(validator));
    if (schema === undefined) continue;
    const options = { topic: newTopic(), schema: today.jsonSchema(validator, optionsFor(name)) };
    await using old = await oldClient.createProducer({ ...options, schema });
    await using consumer = await client.subscribe({ ...options, subscription: "s" });
    await using producer = await client.createProducer(options);
    for (const value of values) {
      // The release has stored the mask of a secret.
      for (const writer of !name.includes("secret") && attempt(() => schema.encode(value))
        ? [old, producer]
        : [producer]) {
        await writer.send({ value });
        expect.soft({ value: (await consumer.receive(RECEIVE_MS)).value }, name).toEqual(outputOf(validator, value));
      }
    }
  }
});

describe.each(DESCRIBING)("ef05bc8 with $name", (library) => {
  it("derives the same definitions for generated validators", () => {
    let compared = 0;
    for (const seed of seeds(50)) {
      const model = generatorFor(library, seed).root();
      const validator = library.render(model);
      const expected = attempt(() => infoOf(released, validator));
      if (expected === undefined) continue;
      expect(infoOf(today, validator), `seed ${seed}: ${textOf(model)}`).toEqual(expected);
      compared++;
    }
    expect(compared).toBeGreaterThan(seeds(50).length / 2);
  });

  it.each(seeds(1))(
    "leaves a topic that today's workers read and write through harmless edits, seed %i",
    async (seed) => {
      const generator = generatorFor(library, seed);
      /** Returns values that the release can send to itself. */
      const workingValues = (model: Model): unknown[] => {
        const validator = library.render(model);
        const schema = attempt(() => released.jsonSchema(validator));
        const works = (value: unknown) =>
          isDeepStrictEqual({ value: schema!.decode(schema!.encode(value)!) }, outputOf(validator, value));
        return Array.from({ length: 4 }, () => generator.value(model)).filter((value) => attempt(() => works(value)));
      };
      let first: Model;
      let values: unknown[];
      do {
        first = generator.root();
        values = workingValues(first);
      } while (values.length === 0);
      const versions = history(first, 3, generator);
      print(versions);

      const topic = newTopic();
      await using oldClient = new released.PulsarClient({ serviceUrl: broker().serviceUrl });
      await using newClient = new today.PulsarClient({ serviceUrl: broker().serviceUrl });
      const validator = library.render(first);
      const old = await oldClient.createProducer({ topic, schema: released.jsonSchema(validator) });
      for (const value of values) await old.send({ key: "old", value });
      for (const { model } of versions) {
        const worker = { model, validator: library.render(model) };
        const options = { topic, schema: today.jsonSchema(worker.validator) };
        const key = generator.unique("worker");
        await using consumer = await newClient.subscribe({
          ...options,
          subscription: key,
          initialPosition: "Earliest",
        });
        await using producer = await newClient.createProducer(options);
        for (const value of values) {
          expectRead(worker, await consumer.receive(RECEIVE_MS), outputOf(validator, value)!.value);
        }
        const value = generator.value(model);
        await producer.send({ key, value });
        let message = await consumer.receive(RECEIVE_MS);
        while (message.key !== key) message = await consumer.receive(RECEIVE_MS);
        expectRead(worker, message, outputOf(worker.validator, value)!.value);
      }
    },
  );
});

describe.each(RELEASES.slice(RELEASES.indexOf(FIRST)))("after %s", (release) => {
  // Earlier releases store every input, and reject the option.
  const anyInput = RELEASES.indexOf(release) >= RELEASES.indexOf("0.6.0") ? ANY_INPUT : {};
  let old: typeof today;
  beforeAll(async () => {
    old = release === FIRST ? released : await releasedClient(release);
  });

  it("reads the payloads of the examples", () => {
    for (const { name, validator, values } of EXAMPLES) {
      // Converting this validator, as ef05bc8 does, unfolds it so far that zod overflows the stack.
      if (name.includes("endless")) continue;
      const theirs = attempt(() => old.jsonSchema(validator, anyInput));
      const ours = today.jsonSchema(validator);
      for (const value of values) {
        const expected = outputOf(validator, value)!.value;
        const payload = attempt(() => theirs?.encode(value));
        if (
          !payload ||
          !isDeepStrictEqual(
            attempt(() => theirs!.decode(payload)),
            expected,
          )
        )
          continue;
        expect.soft(ours.decode(payload), name).toEqual(expected);
      }
    }
  });

  it.skipIf(release === FIRST).each(LIBRARIES)("reads the transformed values of $name", ({ build, lacks }) => {
    for (const { name, make, value, needs } of CLEANINGS) {
      if (needs !== undefined && lacks.includes(needs)) continue;
      const validator = build(make);
      const theirs = old.jsonSchema(validator, anyInput);
      const ours = today.jsonSchema(validator);
      const expected = outputOf(validator, value)!.value;
      // Version 0.2.0 rejects a value if a transform throws on its own result.
      const payload = release === "0.2.0" ? attempt(() => theirs.encode(value)) : theirs.encode(value);
      if (payload) expect.soft(ours.decode(payload), name).toEqual(expected);
    }
  });

  it.each([{}, { dialect: "java" }, { dialect: "python" }] as const)("continues a topic with %j", async (options) => {
    const validator = z.object({
      id: z.string().transform((id) => id.toLowerCase()),
      cents: z.number().transform((euros) => euros * 100),
    });
    await using oldClient = new old.PulsarClient({ serviceUrl: broker().serviceUrl });
    await using client = new today.PulsarClient({ serviceUrl: broker().serviceUrl });
    const topic = newTopic();
    const value = { id: "A", cents: 2 };
    await (await oldClient.createProducer({ topic, schema: old.jsonSchema(validator, options) })).send({ value });
    const place = { topic, schema: today.jsonSchema(validator, { ...options, storeInput: ["cents"] }) };
    await (await client.createProducer(place)).send({ value });
    const consumer = await client.subscribe({ ...place, subscription: "s", initialPosition: "Earliest" });
    for (const writer of [release, "today"]) {
      expect((await consumer.receive(RECEIVE_MS)).value, writer).toEqual({ id: "a", cents: 200 });
    }
  });
});
