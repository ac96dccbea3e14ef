// Reads back where letters come from, where their copies have gone, and which schema they have.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { schemaInfoOf } from "../inspection/schemas.ts";
import { parseTopic } from "../inspection/topic-name.ts";
import { LetterSchemas, withNamedSchema } from "./letter-schemas.ts";
import { isLetterTopicOf, sourceWithin, subscriptionInName } from "./letter-topics.ts";
import { USED_WAYS, usedWaysIn, withAllEnded, withBegun } from "./used-ways.ts";

const topicOf = (name) => parseTopic(`a/b/${name}`);

it("assigns a letter only to its own topic and subscription, among names that are prefixes of each other", () => {
  const [found, expected] = [[], []];
  const pairs = ["t", "tt"].flatMap((topic) => ["s", "ss"].map((subscription) => [topic, subscription]));
  for (const [topic, subscription] of pairs)
    for (const [real, failed] of pairs)
      for (const part of ["", "-partition-10"]) {
        const origin = { topic: topicOf(topic), subscription };
        const [own, shared] = [topicOf(`${real}${part}-${failed}-DLQ`), topicOf(`${failed}-DLQ`)];
        const isOwn = topic === real && subscription === failed;
        const source = (named, stored = own, from = origin) =>
          sourceWithin(from, {
            topic: stored.name,
            properties: { REAL_TOPIC: named && topicOf(named).name, REAL_SUBSCRIPTION: failed },
          })?.localName;
        found.push({
          topics: [
            isLetterTopicOf(own, origin),
            isLetterTopicOf(shared, origin),
            subscriptionInName(own.name, origin.topic.name),
          ],
          named: [
            source(real + part),
            source(`${real}-${failed}-RETRY${part}`),
            source(real + part, own, { ...origin, ownsAll: true }),
          ],
          unnamed: [source(undefined), source(undefined, shared)],
        });
        expected.push({
          topics: [isOwn, subscription === failed, topic === real ? failed : undefined],
          named: isOwn ? [real + part, topic, real + part] : [undefined, undefined, topic],
          unnamed: [subscription === failed ? topic : undefined, undefined],
        });
      }
  expect(found).toEqual(expected);
});

it("keeps each used way once, with the ends of its first unfinished return, among what others have written", async () => {
  const way = fc.record({ topic: fc.constantFrom("a/b/r", "a/b/rr"), subscription: fc.constantFrom("s", "") });
  const property = fc.property(fc.array(fc.option(way), { minLength: 6 }), (steps) => {
    const model = new Map();
    let ways = usedWaysIn({});
    for (const [i, step] of steps.entries()) {
      const ends = { r: `1:${i}` };
      if (step === null) for (const own of model.values()) delete own.ends;
      else model.getOrInsert(JSON.stringify(step), { ...step }).ends ??= ends;
      const changed = step === null ? withAllEnded(ways) : withBegun(ways, { ...step, ends });
      ways = usedWaysIn({
        [USED_WAYS]: JSON.stringify([{ topic: "a/b", subscription: "s" }, ...changed, { topic: "t" }]),
      });
    }
    expect(new Set(ways)).toEqual(new Set(model.values()));
  });
  await fc.assert(property, { seed: 1, numRuns: 10 });
  expect(["{", "{}", "[null]"].flatMap((text) => usedWaysIn({ [USED_WAYS]: text }))).toEqual([]);
});

const versionsOf = (...types) => types.map((type, i) => ({ version: 10 * i, type, data: `"${i}"`, properties: {} }));
const schemasWith = (versions, partitions = 0) =>
  new LetterSchemas({
    admin: { schemas: { list: async () => versions }, topics: { partitions: async () => partitions } },
  });
const letterWith = (properties) => ({ id: "1:1", topic: topicOf("t-s-DLQ").name, source: topicOf("t"), properties });

it("returns a letter with the schema that its property names", async () => {
  const versions = versionsOf("AVRO", "AVRO", "AVRO");
  const schemas = schemasWith(versions);
  for (const stored of versions) {
    const schema = schemaInfoOf(stored);
    const copy = await schemas.withNameOnly({ schema, properties: { a: "b" } }, letterWith({}));
    expect(copy).toEqual({ schema: null, properties: { a: "b", REAL_SCHEMA: `${stored.version}@persistent://a/b/t` } });
    const letter = letterWith(copy.properties);
    expect(await schemas.of(letter)).toEqual(schema);
    for (const other of [
      { ...letter, source: topicOf("tt") },
      { ...letter, schemaVersion: 5 },
    ])
      expect(withNamedSchema(other, versions)).toBe(other);
  }
  const schema = schemaInfoOf(versionsOf("JSON")[0]);
  const named = await schemas.withNameOnly({ schema }, { ...letterWith({}), schema, schemaVersion: 2 });
  expect(named.properties).toEqual({ REAL_SCHEMA: "2@persistent://a/b/t-s-DLQ" });
  expect(await schemas.withNameOnly({ schema }, letterWith({}))).toBeUndefined();
  expect(await schemas.latestOf(letterWith({}))).toEqual(schemaInfoOf(versions[2]));
});

it.each([
  [["AVRO"], "1:1:-1", "the latest"],
  [["JSON", "JSON"], "1:1:-1", "the latest"],
  [["JSON", "AVRO"], undefined, "unknown"],
  [["KEY_VALUE", "KEY_VALUE"], "1:1:-1", "unknown"],
  [["AVRO", "AVRO"], "1:1:2", "unknown"],
])("returns a letter without a schema to %j, from %s, with %s", async (types, ORIGIN_MESSAGE_ID, expected) => {
  const found = schemasWith(versionsOf(...types), 2).of(letterWith({ ORIGIN_MESSAGE_ID }));
  if (expected === "unknown") await expect(found).rejects.toThrow("It is unknown with which of the 2 versions");
  else expect(await found).toBeUndefined();
});

it("takes the schema of a delayed job from the topic of long delays, although its letter names the queue", async () => {
  const [own, delayed] = [versionsOf("JSON", "AVRO"), versionsOf("AVRO", "JSON")];
  const list = async (name) => (name.endsWith("-workers-DELAYED") ? delayed : own);
  const schemas = new LetterSchemas({ admin: { schemas: { list } } });
  const found = ["t", "t-workers-DELAYED"].map((name) =>
    schemas.of(letterWith({ REAL_SUBSCRIPTION: "workers", REAL_SCHEMA: `0@${topicOf(name).name}` })),
  );
  expect(await Promise.all(found)).toEqual([own[0], delayed[0]].map(schemaInfoOf));
});
