import { mkdtemp, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { int32Schema, stringSchema } from "@pulsewire/client";
import { describe, expect, it, onTestFinished } from "vitest";
import { parseSeed } from "../cluster/seed/read-seed.ts";
import { startTestCluster } from "./start-test-cluster.ts";
import type { TestCluster } from "./test-cluster.ts";

async function file(name: string, text: string | Uint8Array): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-seed-"));
  onTestFinished(() => rm(folder, { recursive: true, force: true }));
  await writeFile(join(folder, name), text);
  return join(folder, name);
}

const start = (): Promise<TestCluster> => startTestCluster({ network: "memory", clock: "virtual" });
const texts = async (t: TestCluster, topic: string): Promise<string[]> =>
  (await t.messages(topic)).map((message) => message.text());

const YAML = `
- tenant: shop
  adminRoles: [boss]
- namespace: shop/eu
  policies: { message_ttl_in_seconds: 3600 }
- topic: shop/eu/orders
  partitions: 2
  schema: { type: STRING }
  subscriptions: [billing]
  messages:
    - { value: 42 apples, key: customer-7, properties: { source: web } }
    - { value: in a minute, deliverAfterMs: 60000 }
- topic: counts
  schema: { type: INT32 }
  messages: [{ value: 7 }]
`;

describe("a seed", () => {
  it("trims the name of a topic as the client does, and rejects a blank one", async () => {
    await using t = await start();
    await t.cluster.seed(["trips ", "\ttrips"].map((topic) => ({ topic, messages: [{ value: "van" }] })));
    expect(await t.admin.topics.list("public/default")).toEqual(["persistent://public/default/trips"]);
    expect(await texts(t, "trips")).toEqual(["van", "van"]);
    await expect(t.cluster.seed([{ topic: " " }])).rejects.toThrow("name");
  });

  it("creates tenants, namespaces, topics and messages from a YAML file", async () => {
    await using t = await start();
    await t.cluster.seed(await file("seed.yaml", YAML));
    expect(await t.admin.tenants.get("shop")).toMatchObject({ adminRoles: ["boss"] });
    expect(await t.admin.namespaces.getPolicy("shop/eu", "messageTTL")).toBe(3600);
    const consumer = await t.client.subscribe({
      topic: "shop/eu/orders",
      subscription: "billing",
      type: "Shared",
      schema: stringSchema(),
    });
    const message = await consumer.receive();
    expect([message.value, message.key, message.properties]).toEqual(["42 apples", "customer-7", { source: "web" }]);
    await consumer.acknowledge(message);
    await t.settle();
    expect(consumer.queuedMessages).toBe(0);
    await t.time.advance(60_000);
    expect((await consumer.receive()).value).toBe("in a minute");
    expect((await t.messages("counts", { schema: int32Schema() }))[0]?.value).toBe(7);
  });

  it("rejects unknown and invalid policies", async () => {
    await using t = await start();
    const seed = (policies: Record<string, unknown>): Promise<void> =>
      t.cluster.seed([{ namespace: "shop/eu", policies }]);
    await expect(seed({ message_ttl_in_second: 1 })).rejects.toThrow(/did you mean message_ttl_in_seconds/);
    await expect(seed({ max_producers_per_topic: -5 })).rejects.toThrow(/must be 0 or more/);
    await expect(seed({ retention_policies: { retentionTimeInMinutes: "ten" } })).rejects.toThrow(/retention/);
    await seed({ bundles: { boundaries: [], numBundles: 0 }, max_producers_per_topic: 5 });
    expect(await t.admin.namespaces.getPolicy("shop/eu", "maxProducersPerTopic")).toBe(5);
  });

  it("can have one JSON object in each line, and several records for a topic", async () => {
    await using t = await start();
    const lines = ["a", "b", "c"].map((value) => JSON.stringify({ topic: "orders", messages: [{ value }] }));
    await t.cluster.seed(await file("seed.jsonl", `${lines.join("\n")}\n\n`));
    expect(await texts(t, "orders")).toEqual(["a", "b", "c"]);
    await t.cluster.seed([{ topic: "orders", messages: [{ value: "d" }] }], { skipExisting: true });
    expect(await texts(t, "orders")).toHaveLength(3);
  });

  it("can be corrected after a failure if it skips existing topics", async () => {
    await using t = await start();
    const seeded = (value: unknown) => {
      const messages = [{ value: 1 }, { value }];
      const records = [
        { topic: "counts", schema: { type: "INT8" }, messages },
        { topic: "more", partitions: 2 },
      ];
      return t.cluster.seed(records as never, { skipExisting: true });
    };
    await expect(seeded(300)).rejects.toThrow(/^Rejected: record 1: .* from -128 to 127, not 300$/);
    await expect(seeded(1.5)).rejects.toThrow("not 1.5");
    await seeded(-128);
    expect((await t.messages("counts")).map(({ data }) => [...data])).toEqual([[1], [128]]);
  });

  it("names the invalid record and changes nothing", async () => {
    await using t = await start();
    const seeded = (record: object) => t.cluster.seed([{ topic: "orders" }, record as never]);
    await expect(seeded({ topik: "a" })).rejects.toThrow(/^Invalid: record 2: needs a tenant, a namespace or a topic/);
    await expect(seeded({ topic: "a", message: [] })).rejects.toThrow(/record 2: .*did you mean messages\?/);
    await expect(seeded({ topic: "a", partitions: 0 })).rejects.toThrow(/partitions of a topic must be an integer/);
    await expect(seeded({ topic: "a", messages: [{ key: "k" }] })).rejects.toThrow(/needs either value or base64/);
    await expect(seeded({ topic: "a", messages: [{ base64: "?" }] })).rejects.toThrow(/must be bytes in base64/);
    await expect(seeded({ namespace: "shop" })).rejects.toThrow(/must be a name such as shop\/eu/);
    expect(await t.admin.topics.list("public/default")).toEqual([]);
    await expect(t.cluster.seed(7 as never)).rejects.toThrow(TypeError);
  });

  it("names the record that the cluster rejects", async () => {
    await using t = await start();
    const rejected = (record: object) =>
      expect(t.cluster.seed([{ topic: "counts", schema: { type: "INT32" } }, record as never])).rejects;
    await rejected({ topic: "counts", partitions: 2 }).toThrow(/^Rejected: record 2: .*exists with 0 partitions/);
    await rejected({ topic: "counts", messages: [{ value: "x" }] }).toThrow("x is not a number");
    await rejected({ topic: "a", schema: { type: "LETTER" } }).toThrow(/Unknown schema type LETTER/);
    await rejected({ topic: "a", messages: [{ value: 1, schemaVersion: 3 }] }).toThrow(/no version 3 of its schema/);
    await rejected({ topic: "non-persistent://public/default/a" }).toThrow(/is not persistent/);
  });

  it("is rejected with the place of the error if the file is not valid", async () => {
    await using t = await start();
    const seeded = async (name: string, text: string) => t.cluster.seed(await file(name, text));
    await expect(seeded("a.yaml", "- a: [")).rejects.toThrow(/^Invalid: .*a\.yaml is not valid YAML: .* at line 1/);
    await expect(seeded("a.yaml", "topic: a")).rejects.toThrow(/must contain a list/);
    await expect(seeded("a.jsonl", '{"topic":"a"}\n{')).rejects.toThrow(/a\.jsonl, line 2 is not valid JSON/);
    await expect(seeded("a.txt", "")).rejects.toThrow(/must end in \.yaml/);
    await expect(t.cluster.seed("missing.yaml")).rejects.toMatchObject({ name: "SeedError", code: "Unreadable" });
  });
});

describe("a seed file", () => {
  const NUMBERS = '{"id":1234567890123456789,"price":19.90,"list":[1e400,-0,0.1234567890123456789],"at":"x"}';

  it.each([
    ["a.jsonl", `{"topic":"a","messages":[{"value":${NUMBERS}}]}\r\n`],
    ["a.json", `[\r\n\t{\r\n\t\t"topic":"a",\r\n\t\t"messages":[{"value":${NUMBERS}}]\r\n\t}\r\n]`],
    ["a.yaml", `- topic: a\r\n  messages:\r\n  - value: ${NUMBERS}`],
  ])("keeps the digits of numbers, in each encoding: %s", async (name, text) => {
    await using t = await start();
    for (const encoding of ["utf8", "utf16le"] as const) {
      await t.cluster.seed(await file(name, Buffer.from(`\ufeff${text}`, encoding)));
    }
    expect(await texts(t, "a")).toEqual([NUMBERS, NUMBERS]);
  });

  it("keeps leading zeros and dates, and merges keys", async () => {
    await using t = await start();
    const yaml = `
- topic: a
  partitions: 01
  messages:
    - &first { value: 007, key: k, eventTime: 1.7e12 }
    - { <<: *first, value: { <<: { on: no }, zip: 01234, phone: +4930123, 1.50: .5, day: 2024-01-02, "<<": 0x1F } }
- { topic: long, schema: { type: INT64 }, messages: [{ value: 9223372036854775807 }, { value: 010 }] }`;
    await t.cluster.seed(await file("a.yaml", yaml));
    expect((await t.messages("a")).map((message) => [message.key, message.eventTime, message.text()])).toEqual([
      ["k", 1.7e12, "007"],
      ["k", 1.7e12, '{"on":"no","zip":"01234","phone":"+4930123","1.50":0.5,"day":"2024-01-02","<<":"0x1F"}'],
    ]);
    const longs = (await t.messages("long")).map(({ data }) => Buffer.from(data).readBigInt64BE());
    expect(longs).toEqual([2n ** 63n - 1n, 10n]);
  });

  const TOPIC = "# Orders\n- topic: a\n  messages:\n    - value: 1\n";
  const aliases = Array.from({ length: 9 }, (_, i) => `k${i + 1}: &k${i + 1} [${`*k${i},`.repeat(10)}]`).join();

  it.each([
    [
      "a.yaml",
      `${TOPIC}    - value: 2\n      key: 007`,
      "a.yaml, line 5, record 1: key of a message must be a text, not 7; put it in quotes",
    ],
    ["a.yaml", `${TOPIC}\n- topik: b`, "a.yaml, line 6, record 2: needs a tenant"],
    ["a.yaml", `${TOPIC}    - value: Müller`, "a.yaml, line 5 is not UTF-8 text; save the file as UTF-8"],
    ["a.yaml", `${TOPIC}      value: 2`, "a.yaml is not valid YAML: duplicated mapping key at line 5"],
    ["a.yaml", `${TOPIC}    - value: {{ name }}`, "a.yaml, line 2: a key must be a text"],
    ["a.yaml", `${TOPIC}    - value: &a [*a]`, "a.yaml, line 2: an alias refers to itself"],
    [
      "a.yaml",
      `${TOPIC}    - value: {k0: &k0 ${"x".repeat(9999)},${aliases}}`,
      "a.yaml, line 2: with its aliases, the seed is larger than 256 MB",
    ],
    [
      "a.yaml",
      `${TOPIC}    - value: ${"x".repeat(2049)}`,
      /a.yaml, line 5, record 1: a message has .* raise maxMessageSize \(2048\)/,
    ],
    ["a.json", '[{"topic":"a","messages":[\n{"value":1},\n{"valu":2}]}]', "a.json, line 3, record 1: a message has no"],
    ["a.jsonl", '\n{"topic":"a"}\n\n{"topic":"a","partitions":0}', "a.jsonl, line 4, record 2: partitions"],
    ["a.json", '[{"topic":"a","messages":[\n{"value":[1 2]}]}]', 'a.json, line 2: "1 2" is not a value of JSON'],
    ["a.json", '[{"topic":"a","messages":[\n{"value":{"paid":flase}}]}]', 'line 2: "flase" is not a value of JSON'],
    ["a.json", '[{"topic":"a","messages":[\n{"value":{"a":1 "b":2}}]}]', "is not a value of JSON"],
    ["a.json", '[{"topic":"a","messages":[\n{"value":[1 // One\n]}]}]', "a.json, line 2: JSON has no comments"],
    ["a.jsonl", '{"topic":"a","topic":"b"}', "a.jsonl, line 1: duplicated mapping key"],
  ])("is rejected with its name and the line (%#)", async (name, text, message) => {
    await using t = await startTestCluster({ network: "memory", clock: "virtual", settings: { maxMessageSize: 2048 } });
    await expect(t.cluster.seed(await file(name, Buffer.from(text, "latin1")))).rejects.toThrow(message);
  });

  it.each(["json", "jsonl"] as const)("is rejected before it fills the heap: %s", (format) => {
    const records = Array.from({ length: 5000 }, () => JSON.stringify({ topic: "a".repeat(220) }));
    const bytes = Buffer.from(format === "json" ? `[${records.join()}]` : records.join("\n"));
    const left = [2 ** 30, 0];
    expect(() => parseSeed(bytes, format, "a", () => left.shift() as number)).toThrow("a does not fit into the heap");
  });

  it("is rejected if it is too large", async () => {
    await using t = await start();
    const path = await file("a.jsonl", "");
    await truncate(path, 256 * 2 ** 20 + 1);
    await expect(t.cluster.seed(path)).rejects.toThrow("a.jsonl is larger than 256 MB");
  });
});

describe("an exported topic", () => {
  it("must exist", async () => {
    await using t = await start();
    await expect(t.cluster.exportTopics(["missing"])).rejects.toMatchObject({ name: "SeedError", code: "Rejected" });
    await expect(t.cluster.exportTopics("missing" as never)).rejects.toThrow(TypeError);
  });
});
