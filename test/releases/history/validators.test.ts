// Runs the client of a release beside today's, on topics whose schemas the release has derived from validators.
import { isDeepStrictEqual } from "node:util";
import * as today from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { CLEANINGS } from "../../scenario/validators/cleanings.ts";
import { history } from "../../scenario/validators/edits.ts";
import { EXAMPLES } from "../../scenario/validators/examples.ts";
import { DESCRIBING, LIBRARIES, type Library, outputOf } from "../../scenario/validators/libraries.ts";
import { Generator, type Model, textOf } from "../../scenario/validators/model.ts";
import { expectRead, newTopic, print, seeds, startBroker } from "../../scenario/validators/trial.ts";
import { forSuite } from "../../support/suite-options.ts";
import { releasedClient } from "./released-client.ts";

const RECEIVE_MS = 30_000;
/** The release has registered types for these that do not describe their values. */
const MISDESCRIBED = /two lists|TypeBox: a tuple/;

const broker = forSuite(startBroker);
let released: typeof today;
beforeAll(async () => {
  released = await releasedClient("0.1.0+ef05bc8");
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
  const { "pulsewire.bytes": _, ...properties } = info?.properties ?? {};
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
    const options = { topic: newTopic(), schema: today.jsonSchema(validator) };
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

  it.each(seeds(3))("works beside today's workers through harmless edits, seed %i", async (seed) => {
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
    const start = async (client: today.PulsarClient, model: Model, validator = library.render(model)) => {
      const options = { topic, schema: (client === oldClient ? released : today).jsonSchema(validator) };
      const consumer = await client.subscribe({ ...options, subscription: generator.unique("worker") });
      return { model, validator, consumer, producer: await client.createProducer(options) };
    };
    const old = await start(oldClient, first);
    const workers = [old];
    const send = async (writer: typeof old, value: unknown, readers = workers): Promise<void> => {
      const key = generator.unique("message");
      await writer.producer.send({ key, value });
      for (const reader of readers) {
        let message = await reader.consumer.receive(RECEIVE_MS);
        // Skip what was meant for others, and what arrives again after the unload.
        while (message.key !== key) message = await reader.consumer.receive(RECEIVE_MS);
        expectRead(reader, message, outputOf(writer.validator, value)!.value);
      }
    };
    const oldSchema = released.jsonSchema(old.validator);
    for (const { model } of versions) {
      const worker = await start(newClient, model);
      workers.push(worker);
      for (const value of values) await send(old, value);
      for (const value of [...values.filter((one) => outputOf(worker.validator, one)), generator.value(model)]) {
        const isForOld = attempt(() => oldSchema.encode(outputOf(worker.validator, value)!.value)) !== undefined;
        await send(worker, value, isForOld ? workers : workers.slice(1));
      }
    }
    // The old worker reconnects, and another one starts.
    await new PulsarAdmin({ serviceUrl: broker().adminUrl }).topics.unload(topic);
    workers.push(await start(oldClient, first, old.validator));
    for (const worker of workers) {
      if (outputOf(worker.validator, values[0])) await send(worker, values[0]);
    }
  });
});

describe.each(["0.1.0+ef05bc8", "0.2.0", "0.3.0", "0.4.0"])("beside %s", (release) => {
  let old: typeof today;
  beforeAll(async () => {
    old = release === "0.1.0+ef05bc8" ? released : await releasedClient(release);
  });

  it("reads the payloads of the examples in both directions", () => {
    for (const { name, validator, values } of EXAMPLES) {
      // Converting this validator, as ef05bc8 does, unfolds it so far that zod overflows the stack.
      if (name.includes("endless")) continue;
      const theirs = attempt(() => old.jsonSchema(validator));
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
        expect.soft([ours.decode(payload), theirs!.decode(ours.encode(value)!)], name).toEqual([expected, expected]);
      }
    }
  });

  it.skipIf(release === "0.1.0+ef05bc8").each(LIBRARIES)(
    "exchanges the transformed values of $name",
    ({ build, lacks }) => {
      for (const { name, make, value, needs } of CLEANINGS) {
        if (needs !== undefined && lacks.includes(needs)) continue;
        const validator = build(make);
        const theirs = old.jsonSchema(validator);
        const ours = today.jsonSchema(validator);
        const expected = outputOf(validator, value)!.value;
        expect.soft(theirs.decode(ours.encode(value)!), name).toEqual(expected);
        // Version 0.2.0 rejects a value if a transform throws on its own result.
        const payload = release === "0.2.0" ? attempt(() => theirs.encode(value)) : theirs.encode(value);
        if (payload) expect.soft(ours.decode(payload), name).toEqual(expected);
      }
    },
  );

  it.each([{}, { dialect: "java" }, { dialect: "python" }] as const)("shares a topic with %j", async (options) => {
    const validator = z.object({
      id: z.string().transform((id) => id.toLowerCase()),
      cents: z.number().transform((euros) => euros * 100),
    });
    // Pulsar refuses the required fields of ef05bc8 after the nullable ones of a dialect.
    const canFollow = release !== "0.1.0+ef05bc8" || !("dialect" in options);
    for (const order of canFollow
      ? [
          [old, today],
          [today, old],
        ]
      : [[old, today, old]]) {
      await using oldClient = new old.PulsarClient({ serviceUrl: broker().serviceUrl });
      await using newClient = new today.PulsarClient({ serviceUrl: broker().serviceUrl });
      const topic = newTopic();
      const consumers = [];
      for (const [i, side] of order.entries()) {
        const client = side === old ? oldClient : newClient;
        const place = { topic, schema: side.jsonSchema(validator, options) };
        await (await client.createProducer(place)).send({ value: { id: "A", cents: 2 } });
        consumers.push(await client.subscribe({ ...place, subscription: `s${i}`, initialPosition: "Earliest" }));
      }
      for (const consumer of consumers) {
        for (const _ of order) expect((await consumer.receive(RECEIVE_MS)).value).toEqual({ id: "a", cents: 200 });
      }
    }
  });
});
