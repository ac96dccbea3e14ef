// Sends Protobuf messages to the official Java and Python clients, which know their types only from the registry, and back.
import { join } from "node:path";
import { autoConsumeSchema, MessageId, PulsarClient } from "@pulsewire/client";
import { protobufFormat, protobufNativeSchema } from "@pulsewire/client/protobuf";
import protobuf from "protobufjs";
import { beforeAll, describe, expect, it } from "vitest";
import { OrderSchema } from "../../scenario/protobuf/gen/order_pb.ts";
import { must, type ServerAddress } from "../../support/process.ts";
import { java, javaLibraries, python, pythonCommand } from "../programs.ts";

interface Sample {
  name: string;
  /** The .proto files. One of them defines `shop.Order`. Default: the generated message. */
  files?: string[];
  value: object;
  /** Lines that the other client must print for the value. */
  lines: string[];
}

const proto3 = (text: string, name = "shop"): string => `syntax = "proto3"; package ${name}; ${text}`;

const TAG = { name: "", level: "LOW", all: [1, 2], max: 2n ** 64n - 1n, raw: Buffer.from([255, 97]), low: -Infinity };

const SAMPLES: Sample[] = [
  {
    name: "scalars",
    files: [
      proto3(`message Order { int32 a = 1; uint32 b = 2; sint32 c = 3; fixed32 d = 4; sfixed32 e = 5; int64 f = 6;
        uint64 g = 7; sint64 h = 8; fixed64 i = 9; sfixed64 j = 10; float k = 11; double l = 12; bool m = 13;
        string order_id = 14; bytes o = 15; repeated sint64 p = 16; }`),
    ],
    value: {
      ...{ a: -(2 ** 31), b: 2 ** 32 - 1, c: -1, d: 2 ** 32 - 1, e: -5, f: 2n ** 63n - 1n, g: 2n ** 64n - 1n },
      ...{ h: -(2n ** 63n), i: 2n ** 63n + 1n, j: -(2n ** 53n) - 1n, k: 1.5, l: -Infinity, m: true, orderId: "é😀" },
      ...{ o: Buffer.from([0, 255]), p: [0n, 2n ** 60n + 1n] },
    },
    lines: ["f: 9223372036854775807", "g: 18446744073709551615", "j: -9007199254740993", "order_id: "],
  },
  {
    name: "optional",
    files: [
      proto3(`message Order { optional int32 rank = 1; optional string note = 2;
        oneof pay { string card = 3; int32 coins = 4; } }`),
    ],
    value: { rank: 0, coins: 0 },
    lines: ["rank: 0", "coins: 0"],
  },
  {
    name: "maps",
    files: [
      proto3(`message Line { int64 n = 1; } enum Kind { SMALL = 0; LARGE = 1; }
        message Order { map<string, Line> line = 1; map<int64, Kind> by_id = 2; map<bool, string> flags = 3; Line first = 4; }`),
    ],
    value: { line: { a: { n: 1n } }, byId: { "-9007199254740993": "LARGE" }, flags: { false: "no" }, first: { n: 2n } },
    lines: ["key: -9007199254740993", "value: LARGE", "n: 2"],
  },
  {
    name: "well-known",
    files: [
      proto3(`message Order { google.protobuf.Timestamp at = 1; google.protobuf.Duration took = 2;
        google.protobuf.Int64Value limit = 3; google.protobuf.Struct extra = 4; google.protobuf.Any any = 5;
        google.protobuf.FieldMask mask = 6; google.protobuf.Empty none = 7; }`),
    ],
    value: {
      ...{ at: { seconds: -1n, nanos: 5 }, took: { seconds: 3n, nanos: 0 }, limit: { value: 2n ** 62n } },
      ...{ extra: { fields: { a: { listValue: { values: [{ nullValue: "NULL_VALUE" }, { stringValue: "x" }] } } } } },
      ...{ any: null, mask: { paths: ["a.b"] }, none: {} },
    },
    lines: ["seconds: -1", "value: 4611686018427387904", "null_value: NULL_VALUE"],
  },
  {
    name: "imports",
    files: [
      proto3("message Currency { string code = 1; }"),
      proto3("message Money { shop.Currency currency = 1; google.protobuf.Timestamp at = 2; }", "bank.v1"),
      `syntax = "proto2"; package old; enum Level { LOW = 1; HIGH = 2; }
        message Tag { required string name = 1; optional Level level = 2 [default = HIGH]; repeated int32 all = 3;
          optional uint64 max = 4 [default = 18446744073709551615]; optional bytes raw = 5 [default = "\\377a"];
          optional double low = 6 [default = -inf]; extensions 100 to 199; }
        extend Tag { optional int32 more = 100; }`,
      proto3(`message Order { message Currency { int32 id = 1; } bank.v1.Money price = 1; old.Tag tag = 2;
          .shop.Currency outer = 3; Currency inner = 4; repeated Order parts = 5; }
        service Orders { rpc Get (Order) returns (google.protobuf.Empty); }`),
    ],
    value: {
      ...{ price: { currency: { code: "EUR" }, at: null }, tag: TAG },
      ...{ outer: { code: "USD" }, inner: { id: 4 }, parts: [] },
    },
    lines: ['code: "EUR"', 'name: ""', "level: LOW", 'code: "USD"', "id: 4"],
  },
  {
    name: "edition",
    files: ['edition = "2023"; package shop; message Order { int32 n = 1; repeated int32 all = 2; int32 unset = 3; }'],
    value: { n: 0, all: [1, 2] },
    lines: ["n: 0", "all: 2"],
  },
  {
    name: "generated",
    value: { orderId: "é", cents: 2n ** 60n + 1n, prices: { 1: 1.5 }, at: { seconds: 7n, nanos: 5 } },
    lines: ["cents: 1152921504606846977", "seconds: 7"],
  },
];

function schemaOf({ files }: Sample): ReturnType<typeof protobufNativeSchema<object>> {
  if (files === undefined) return protobufNativeSchema<object>(OrderSchema);
  const names = ["any", "duration", "empty", "field_mask", "struct", "timestamp", "wrappers"];
  const root = protobuf.loadSync(names.map((name) => `google/protobuf/${name}.proto`));
  for (const file of files) protobuf.parse(file, root);
  return protobufNativeSchema<object>(root.lookupType("shop.Order"));
}

const here = import.meta.dirname;
const JAVA_FLAGS = ["-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "-cp", javaLibraries];
const MIRRORS = [
  { language: "python", program: python, command: pythonCommand, args: [join(here, "protobuf_mirror.py")] },
  { language: "java", program: java, command: "java", args: [...JAVA_FLAGS, join(here, "ProtobufMirror.java")] },
];

/** Declares the exchanges of Protobuf messages as tests on a server. */
export function testProtobuf(server: () => ServerAddress): void {
  describe.each(MIRRORS)("$language protobuf", ({ language, program, command, args }) => {
    const run = Date.now();
    const topicOf = ({ name }: Sample): string => `protobuf-${language}-${name}-${run}`;

    beforeAll(async () => {
      await program.prepare();
      const { serviceUrl, adminUrl } = server();
      await using client = new PulsarClient({ serviceUrl });
      for (const sample of SAMPLES) {
        const producer = await client.createProducer({ topic: topicOf(sample), schema: schemaOf(sample) });
        await producer.send({ value: sample.value });
      }
      const env = { PULSAR_URL: serviceUrl, PULSAR_ADMIN_URL: adminUrl };
      await must(command, [...args, ...SAMPLES.map(topicOf)], { env, timeoutMs: 240_000 });
    });

    it.each(SAMPLES)("$name", async (sample) => {
      await using client = new PulsarClient({ serviceUrl: server().serviceUrl });
      const back = { topic: `${topicOf(sample)}-back`, startMessageId: MessageId.earliest };
      const typed = await client.createReader({ ...back, schema: schemaOf(sample) });
      const { value, properties } = await typed.readNext(20_000);
      expect(value).toMatchObject(sample.value);
      for (const line of sample.lines) expect(properties.text).toContain(line);
      const generic = await client.createReader({ ...back, schema: autoConsumeSchema(protobufFormat()) });
      const { nativeValue } = (await generic.readNext(20_000)).value;
      if (sample.files === undefined) expect(nativeValue).toMatchObject(sample.value);
      else expect(nativeValue).toEqual(sample.value);
    });
  });
}
