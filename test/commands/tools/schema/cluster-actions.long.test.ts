import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { avroSchema } from "@pulsewire/client/avro";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { type Cluster, startCluster } from "../../../../packages/server/src/index.ts";
import { record, useScratch } from "./schema-fixture.ts";

const files = useScratch();
let cluster: Cluster;
let admin: PulsarAdmin;
beforeAll(async () => {
  cluster = await startCluster();
  admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
});
afterAll(() => cluster.close());

async function schemaAt(url: string, ...args: string[]): Promise<[code: number, output: string]> {
  const [code, output] = await runCli("schema", ...args, "--admin-url", url);
  return [code, output.replaceAll(`${files.path("")}/`, "").replaceAll("persistent://public/default/", "")];
}

const schema = (...args: string[]): Promise<[number, string]> => schemaAt(cluster.adminUrl, ...args);
const ID = { name: "id", type: "string" };
const order = (name: string, ...fields: object[]): string => files.write(name, record("Order", fields));

async function namespaceWith(strategy: string): Promise<string> {
  const namespace = `public/${strategy.toLowerCase()}`;
  await admin.request("PUT", `/admin/v2/namespaces/${namespace}`);
  await admin.request("PUT", `/admin/v2/namespaces/${namespace}/schemaCompatibilityStrategy`, { body: strategy });
  return namespace;
}

describe("schema get, list and upload", () => {
  const parts = { "key.schema.type": "STRING", "value.schema.type": "AVRO", "kv.encoding.type": "SEPARATED" };
  const exact = '{"type":"record","name":"R","fields":[{"name":"n","type":"long","default":9223372036854775807}]}';

  it.each([
    ["avro.avsc", exact],
    ["string.json", { type: "STRING", schema: "", properties: { owner: "é" } }],
    ["pair.json", { type: "KEY_VALUE", schema: `{"key":"","value":${exact}}`, properties: parts }],
    ["native.proto", 'syntax = "proto3"; package shop; message Line {} message Order { Line line = 1; }'],
  ])("prints %s so that an upload of the output is the same version", async (name, content) => {
    const topic = `again-${name.replace(".", "-")}`;
    await admin.topics.create(topic);
    expect(await schema("upload", topic, files.write(name, content))).toEqual([
      0,
      `${name} is now version 0 of ${topic}.${name === "native.proto" ? " Its root message is shop.Order." : ""}`,
    ]);
    const printed = files.write("printed.json", (await schema("get", topic))[1]);
    expect(await schema("upload", topic, printed)).toEqual([0, `printed.json is already version 0 of ${topic}.`]);
    await schema("upload", `${topic}-copy`, printed);
    const [original, copy] = await Promise.all([topic, `${topic}-copy`].map((own) => admin.schemas.get(own)));
    expect({ ...copy, timestamp: 0 }).toEqual({ ...original, timestamp: 0 });
  });

  it("lists a partitioned topic once, and prints each of its versions", async () => {
    const topic = `${await namespaceWith("FULL")}/orders`;
    await admin.request("PUT", `/admin/v2/persistent/${topic}/partitions`, { body: 2 });
    await admin.request("PUT", "/admin/v2/persistent/public/full/untyped");
    await schema("upload", topic, order("v0.avsc", ID));
    await schema("upload", `${topic}-partition-1`, order("v1.avsc", ID, { name: "n", type: "int", default: 0 }));
    expect((await schema("list", "public/full"))[1]).toMatch(
      /^TOPIC +VERSION +TYPE +NAME +REGISTERED\npersistent:\/\/public\/full\/orders +1 +AVRO +Order +20\S+\nA schema whose/,
    );
    expect(JSON.parse((await schema("list", topic, "--json"))[1])).toMatchObject([{ version: 0 }, { version: 1 }]);
    expect(JSON.parse((await schema("get", topic, "--version", "0", "--definition"))[1])).toEqual(
      record("Order", [ID]),
    );
    expect(await schema("get", topic, "--version", "2")).toEqual([1, expect.stringContaining("Its versions are 0, 1")]);
  });

  it("says that the list of a namespace lacks a schema without a topic", async () => {
    const namespace = await namespaceWith("FORWARD");
    expect(await schema("upload", `${namespace}/early`, order("v0.avsc", ID))).toEqual([
      0,
      expect.stringMatching(
        /is now version 0 .*\nThe topic .* does not exist yet\. .*topics create public\/forward\/early --/,
      ),
    ]);
    expect((await schema("list", namespace))[1]).toMatch(/^No existing topic .*\n.*not created yet.*schema list TOPIC/);
    expect((await schema("list", `${namespace}/early`))[1]).toMatch(/\n0 +AVRO +Order/);
  });

  it.each([
    ["null.avsc", record("R", [{ name: "n", type: "string", default: null }])],
    ["inner.avsc", record("R", [{ name: "in", type: record("In", [{ name: "n", type: "int", default: "1" }]) }])],
    ["whole.json", { type: "JSON", schema: record("R", [{ name: "n", type: "int", default: 1.5 }]) }],
    [
      "part.json",
      {
        type: "KEY_VALUE",
        schema: { key: "", value: record("R", [{ ...ID, name: "n", default: 1 }]) },
        properties: parts,
      },
    ],
  ])("rejects the default in %s, which does not fit its field", async (name, content) => {
    const message = expect.stringContaining(`${name}: invalid default for field n: `);
    expect(await schema("check", "unfit", files.write(name, content))).toEqual([2, message]);
    expect(await schema("upload", "unfit", files.path(name))).toEqual([1, message]);
    expect(await admin.schemas.list("unfit")).toEqual([]);
  });

  it("names the remedy for a topic that a default blocks", async () => {
    const unfit = JSON.stringify(record("Order", [{ ...ID, default: null }]));
    await admin.schemas.post("blocked", { type: "AVRO", schema: unfit });
    const message = expect.stringMatching(
      /^Version 0 blocks .* field id: .*`pulsewire admin --.+ schemas delete blocked`/,
    );
    expect(await schema("check", "blocked", order("v0.avsc", ID))).toEqual([2, message]);
    expect(await schema("upload", "blocked", files.path("v0.avsc"))).toEqual([1, message]);
    await runCli("admin", "--admin-url", cluster.adminUrl, "schemas", "delete", "blocked");
    expect(await schema("upload", "blocked", files.path("v0.avsc"))).toEqual([0, expect.stringContaining("is now")]);
  });

  it("fails for a topic without a schema if --require-existing is set", async () => {
    const args = ["required", order("v0.avsc", ID), "--require-existing"];
    const message = "--require-existing: required has no schema, or does not exist";
    expect(await schema("check", ...args)).toEqual([2, message]);
    expect(await schema("upload", ...args)).toEqual([1, message]);
    await schema("upload", ...args.slice(0, 2));
    expect(await schema("check", ...args)).toEqual([0, "v0.avsc is already version 0 of required."]);
  });

  it("keeps the type of a JSON topic for an .avsc file", async () => {
    await schema("upload", "json", order("v0.avsc", ID), "--type", "json");
    await schema("upload", "json", order("v1.avsc", ID, { name: "n", type: "int", default: 0 }));
    expect(await admin.schemas.get("json")).toMatchObject({ type: "JSON", version: 1 });
  });

  it("prints no character of a schema that controls the terminal", async () => {
    const text = "\u001b[2J\u009b\u202e";
    await schema("upload", "controls", files.write("controls.avsc", record("R", [], { doc: text })));
    const [, output] = await schema("get", "controls");
    expect(output).toMatch(/^[ -~\n]+$/);
    expect(JSON.parse(output).schema.doc).toBe(text);
  });

  it("prints the version and the verdict as JSON", async () => {
    await admin.topics.create("as-json");
    const json = async (action: string): Promise<unknown> =>
      JSON.parse((await schema(action, "as-json", order("v0.avsc", ID), "--json"))[1]);
    expect(await json("upload")).toEqual({ topic: "as-json", version: 0, isNew: true });
    expect(await json("check")).toMatchObject({ compatible: true, strategy: "FULL", report: expect.any(Array) });
  });

  it("authenticates with a token", async () => {
    const key = files.path("secret.key");
    await runCli("token", "create-secret-key", "--output", key);
    const [, token] = await runCli("token", "create", "--secret-key", key, "--subject", "app");
    await using secured = await startCluster({
      settings: {
        authenticationEnabled: true,
        authenticationProviders: ["org.apache.pulsar.broker.authentication.AuthenticationProviderToken"],
        tokenSecretKey: `file://${key}`,
      },
    });
    const check = (...more: string[]) => schemaAt(secured.adminUrl, "check", "orders", order("v0.avsc", ID), ...more);
    expect(await check()).toEqual([2, expect.stringMatching(/^The cluster needs credentials. Add --token/)]);
    expect(await check("--token", `${token}x`)).toEqual([
      2,
      expect.stringMatching(/^The cluster rejects the credentials: .* Check --token$/),
    ]);
    for (const given of [token, `file:${files.write("app.token", `${token}\r\n`)}`]) {
      expect(await check("--token", given)).toEqual([0, "v0.avsc would be the first schema of orders."]);
    }
  });
});

describe("schema check", () => {
  it("names the fields, the versions, and the subscriptions that a change breaks", async () => {
    const first = record("Order", [ID, { name: "total", type: "int" }]);
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    const common = { topic: "broken", schema: avroSchema(first) };
    await client.subscribe({ ...common, subscription: "billing", consumerName: "worker-1" });
    await (await client.createProducer(common)).send({ value: { id: "a", total: 1 } });
    const next = order("next.avsc", { name: "total", type: "long" }, { name: "note", type: "string" });
    const report = `next.avsc is incompatible with broken (strategy FULL).

Consumers with the new schema cannot read old messages of version 0:
  note: the writer does not have this field, and the reader has no default for it
  Subscriptions with a backlog: billing (1)

Old consumers with version 0 cannot read new messages:
  id: the writer does not have this field, and the reader has no default for it
  total: long cannot be read as int
  Connected consumers: worker-1 (subscription billing)`;
    expect(await schema("check", "broken", next)).toEqual([1, report]);
    expect(await schema("upload", "broken", next)).toEqual([1, report]);
    expect(await admin.schemas.list("broken")).toHaveLength(1);
  });

  it("compares all versions for a transitive strategy, and accepts an earlier version", async () => {
    const topic = `${await namespaceWith("BACKWARD_TRANSITIVE")}/orders`;
    await schema("upload", topic, order("v0.avsc", ID));
    await schema("upload", topic, order("v1.avsc", ID, { name: "n", type: "int", default: 0 }));
    const [code, output] = await schema("check", topic, order("v2.avsc", ID, { name: "n", type: "int" }));
    expect([code, output]).toEqual([1, expect.stringMatching(/old messages of version 0:\n {2}n: /)]);
    expect(output).not.toContain("version 1");
    expect(await schema("check", topic, files.path("v0.avsc"))).toEqual([
      0,
      expect.stringContaining("already version 0"),
    ]);
  });

  it("rejects an earlier version exactly if a consumer with it cannot subscribe", async () => {
    const history = [[ID, { name: "a", type: "int" }], [ID, { name: "a", type: "int", default: 0 }], [ID]];
    await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
    const lenient = `${await namespaceWith("ALWAYS_COMPATIBLE")}/old`;
    for (const [topic, expected] of [
      ["old", [1, 0, 0]],
      [lenient, [0, 0, 0]],
    ] as const) {
      for (const [n, fields] of history.entries()) await schema("upload", topic, order(`v${n}.avsc`, ...fields));
      for (const [n, fields] of history.entries()) {
        const consumer = client.subscribe({
          topic,
          subscription: `s${n}`,
          schema: avroSchema(record("Order", fields)),
        });
        const refused = await consumer.then(
          () => 0,
          () => 1,
        );
        expect([(await schema("check", topic, files.path(`v${n}.avsc`)))[0], refused]).toEqual([
          expected[n],
          expected[n],
        ]);
      }
    }
    const documented = files.write("doc.avsc", record("Order", history[0] ?? [], { doc: "The same version." }));
    expect((await schema("check", "old", documented))[1]).toBe(
      `doc.avsc is already version 0 of old, but a consumer with it cannot subscribe (strategy FULL).

It cannot read messages of version 2:
  a: the writer does not have this field, and the reader has no default for it`,
    );
  });

  it("mentions the readers that break although the cluster accepts the change", async () => {
    const topic = `${await namespaceWith("BACKWARD")}/orders`;
    const state = (...symbols: string[]): object => ({ name: "state", type: { type: "enum", name: "State", symbols } });
    await schema("upload", topic, order("v0.avsc", ID, state("NEW")));
    const [code, output] = await schema("check", topic, order("v1.avsc", state("NEW", "PAID")));
    expect(code).toBe(0);
    expect(output).toMatch(/does not object.*Old consumers with version 0.*id: .*state: .* lacks PAID$/s);

    const proto = (fields: string): string =>
      files.write("order.proto", `syntax = "proto3"; message Order { ${fields} }`);
    await schema("upload", "native", proto("string id = 1; int32 count = 2; bool paid = 3;"));
    const [, native] = await schema("check", "native", proto("int64 id = 1; int64 count = 2; bool paid = 4;"));
    expect(native).toContain("  id: int64 cannot be read as string\n");
    expect(native).toContain("  paid: the field has the number 4, but the reader expects 3");
    expect(native.match(/count: .*/g)).toEqual(["count: int64 is read as int32, which changes values that do not fit"]);
  });

  it("lists the wrong values in its JSON, and still uploads such a schema", async () => {
    const proto = (fields: string): string => files.write("m.proto", `syntax = "proto3"; message M { ${fields} }`);
    await schema("upload", "renamed", proto("string a = 1;"));
    const [code, output] = await schema("check", "renamed", proto("string b = 1;"), "--json");
    const wrongValues = [
      { version: 0, direction: "backward", path: "b" },
      { version: 0, direction: "forward", path: "a" },
    ];
    expect([code, JSON.parse(output)]).toMatchObject([1, { compatible: false, wrongValues }]);
    expect((await schema("upload", "renamed", files.path("m.proto")))[0]).toBe(0);
    expect((await schema("check", "renamed", files.path("m.proto")))[0]).toBe(0);
  });

  let changes = 0;
  /** Returns the first wrong value of each reader in the report on an accepted change, new readers first. */
  async function listed(before: string, after: string, ...flags: string[]): Promise<string[]> {
    const topic = `misread-${changes++}`;
    await admin.request("PUT", `/admin/v2/persistent/public/default/${topic}`);
    await schema("upload", topic, before, ...flags);
    await admin.request("PUT", `/admin/v2/persistent/public/default/${topic}/schemaCompatibilityStrategy`, {
      body: "BACKWARD",
    });
    const [code, output] = await schema("check", topic, after);
    const lines = output.match(/(?<=without an error:\n {2}).*/g) ?? [];
    const verdict =
      lines.length > 0
        ? [1, expect.stringMatching(/^\S+ would give readers of \S+ wrong values/)]
        : [0, expect.stringContaining("is compatible")];
    expect([code, output]).toEqual(verdict);
    return lines;
  }
  const time = (unit: string): object => ({ type: "long", logicalType: `timestamp-${unit}` });
  const decimal = (scale: number, precision = 9): object => ({
    type: "bytes",
    logicalType: "decimal",
    precision,
    scale,
  });

  it.each([
    ["AVRO", time("millis"), time("micros"), "timestamp-millis is read as timestamp-micros, without a conversion"],
    [
      "AVRO",
      ["null", { type: "int", logicalType: "date" }],
      ["null", time("millis")],
      "date is read as timestamp-millis, without a conversion",
    ],
    ["AVRO", decimal(2), decimal(4), "decimal with scale 2 is read as decimal with scale 4, without a conversion"],
    ["AVRO", "long", "double", "long is read as double, which rounds large values"],
    ["JSON", "string", "bytes", "string is read as bytes, but JSON has bytes in base64"],
    ["AVRO", "string", "bytes", undefined],
    ["AVRO", decimal(2), decimal(2, 12), undefined],
  ])("lists the wrong values of %s from %j to %j", async (type, before, after, expected) => {
    const paths = [order("a.avsc", { name: "f", type: before }), order("b.avsc", { name: "f", type: after })] as const;
    expect((await listed(...paths, "--type", type))[0]).toBe(expected && `f: ${expected}`);
  });

  it.each([
    ["map<string, int32> f = 1;", "map<int32, int32> f = 1;", "map<string, int32> cannot be read as map<int32, int32>"],
    [
      "enum S { U = 0; A = 1; B = 2; } S f = 1;",
      "enum S { U = 0; B = 1; A = 2; } S f = 1;",
      "A is read as B, B is read as A",
    ],
    ["string id = 1;", "string f = 1;", "the number 1 is the writer's field id"],
    ["int32 f = 1;", "uint64 f = 1;", "int32 is read as uint64, which changes values that do not fit"],
    ["enum S { U = 0; } S f = 1;", "enum S { U = 0; A = 1; } S f = 1; string g = 2;", undefined],
    ["string order_id = 1;", "string orderId = 1; bool g = 2;", undefined],
  ])("lists the wrong values of Protobuf from %s to %s", async (before, after, expected) => {
    const proto = (name: string, body: string): string => files.write(name, `syntax = "proto3"; message M { ${body} }`);
    expect((await listed(proto("a.proto", before), proto("b.proto", after)))[0]).toBe(expected && `f: ${expected}`);
  });

  it("names the part of a KEY_VALUE schema, and a change of the type", async () => {
    const pair = (...fields: object[]): string =>
      files.write("pair.json", {
        type: "KEY_VALUE",
        schema: { key: "", value: record("Order", fields) },
        properties: { "key.schema.type": "STRING", "value.schema.type": "AVRO" },
      });
    await schema("upload", "pairs", pair(ID));
    expect(await schema("check", "pairs", pair())).toEqual([1, expect.stringContaining("  value.id: ")]);
    expect(await schema("check", "pairs", order("v0.avsc", ID))).toEqual([
      1,
      expect.stringContaining("exists schema type KEY_VALUE, new schema type AVRO"),
    ]);
  });

  it.each([
    [1, "Error during schema compatibility check with strategy FORWARD: Unable to read schema", "(strategy FORWARD)"],
    [2, "Bookie handle is not available", "status 500: Bookie handle is not available"],
  ])("exits with %i for Pulsar's status 500 with the message %s", async (code, message, expected) => {
    const reason = `\n --- An unexpected error occurred in the server ---\n\nMessage: ${message}\n\nStacktrace:\n\n\tat x`;
    const getSchemaResponses = [{ version: 0, type: "AVRO", data: JSON.stringify(record("Order", [ID])) }];
    const server = createServer(({ url = "" }, response) => {
      const isList = url.endsWith("/schemas");
      response.writeHead(isList ? 200 : 500).end(JSON.stringify(isList ? { getSchemaResponses } : { reason }));
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => void server.close());
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    expect(await schemaAt(url, "check", "orders", order("next.avsc"))).toEqual([
      code,
      expect.stringContaining(expected),
    ]);
  });

  it.each([
    [["orders", "missing.avsc"], "cannot read missing.avsc"],
    [["a/b", "missing.avsc"], "a/b"],
    [["orders"], "missing required argument"],
    [["orders", "order.avsc", "--tipe"], "unknown option"],
  ])("exits with 2 for %j", async (args, message) => {
    expect(await schema("check", ...args)).toEqual([2, expect.stringContaining(message)]);
  });
});
