import { describe, expect, it } from "vitest";
import {
  compareMessageIds,
  crc32c,
  decodeBatch,
  decodeCommandSuccess,
  decodeMessageIdData,
  deserializeMessageId,
  EARLIEST,
  encodeBatch,
  encodeCommandSuccess,
  encodeEntry,
  javaStringHash,
  LATEST,
  murmur3,
  murmur3Hash,
  parseEntry,
  partitionIndexOf,
  SERVER_ERRORS,
  ServerError,
  serializeMessageId,
  serverErrorName,
  TopicName,
  verifyChecksum,
  withoutPartition,
} from "./index.ts";
import { writeInt64 } from "./protobuf-runtime.ts";
import { Reader, Writer } from "./protobufjs.ts";

const ascii = (text: string): Uint8Array => new TextEncoder().encode(text);
const hex = (bytes: Uint8Array): string => Array.from(bytes, (b) => b.toString(16).padStart(2, "0")).join("");

describe("crc32c", () => {
  it("matches the standard's check value", () => {
    expect(crc32c(ascii("123456789"))).toBe(0xe3069283);
  });

  it("continues the checksum of preceding bytes", () => {
    const bytes = ascii("the quick brown fox jumps over the lazy dog");
    expect(crc32c(bytes, 11, bytes.length, crc32c(bytes, 0, 11))).toBe(crc32c(bytes));
  });
});

describe("the hash functions for keys", () => {
  it("include Java's String.hashCode, with the sign bit cleared", () => {
    expect(javaStringHash("")).toBe(0);
    expect(javaStringHash("hello")).toBe(99162322);
    expect(javaStringHash("polygenelubricants")).toBe(0);
    expect(javaStringHash("key-12")).toBe(-1134722993 & 0x7fffffff);
    expect(javaStringHash("grüß€")).toBe(98776286);
  });

  it("include MurmurHash3, which matches the published examples", () => {
    expect(murmur3(ascii(""))).toBe(0);
    expect(murmur3(ascii(""), 1)).toBe(0x514e28b7);
    expect(murmur3(ascii("hello"))).toBe(0x248bfa47);
    expect(murmur3(ascii("hello, world"))).toBe(0x149bbb7f);
    expect(murmur3(ascii("The quick brown fox jumps over the lazy dog"))).toBe(0x2e4ff723);
    expect(murmur3Hash("test")).toBe(0xba6bd213 & 0x7fffffff);
  });
});

describe("64-bit numbers", () => {
  it("writes the same bytes as protobufjs for each bit of a large number", () => {
    const bits = Array.from({ length: 52 }, (_, bit) => 2 ** bit);
    for (const value of bits.flatMap((bit) => [2 ** 32 + bit, 2 ** 53 - 1 - bit, 2 * bit, 2 * bit - 1])) {
      expect(writeInt64(Writer.create(), value).finish()).toEqual(Writer.create().uint64(value).finish());
    }
  });

  it("encode the earliest and the latest id like official clients", () => {
    expect(hex(serializeMessageId(EARLIEST))).toBe(
      "08ffffffffffffffffff0110ffffffffffffffffff0118ffffffffffffffffff01",
    );
    expect(hex(serializeMessageId(LATEST))).toBe("08ffffffffffffffff7f10ffffffffffffffff7f18ffffffffffffffffff01");
    expect(deserializeMessageId(serializeMessageId(LATEST))).toMatchObject({ ledgerId: LATEST.ledgerId });
  });

  it("can be decoded from a packed repeated field", () => {
    const packed = Uint8Array.of(8, 1, 16, 2, 42, 2, 3, 4);
    expect(decodeMessageIdData(Reader.create(packed)).ackSet).toEqual([
      { low: 3, high: 0 },
      { low: 4, high: 0 },
    ]);
  });

  it.each([5n, 2n ** 53n + 1n, 4094720183412512639n, 2n ** 63n - 1n, -(2n ** 63n), -9007199254740993n])(
    "keep the exact value of the request id %d",
    (requestId) => {
      const success = { requestId: BigInt.asIntN(64, requestId) };
      const decoded = decodeCommandSuccess(Reader.create(encodeCommandSuccess(success, Writer.create()).finish()));
      expect(BigInt(decoded.requestId)).toBe(requestId);
      expect(typeof decoded.requestId).toBe(Number.isSafeInteger(Number(requestId)) ? "number" : "bigint");
    },
  );

  it("are rejected if they have more than ten bytes", () => {
    const bytes = Uint8Array.of(8, ...new Array(11).fill(0xff), 1);
    expect(() => deserializeMessageId(bytes)).toThrow(expect.objectContaining({ name: "ProtocolError" }));
  });
});

describe("an entry", () => {
  const entry = encodeEntry({ producerName: "p", sequenceId: 1, publishTime: 2, partitionKey: "k" }, ascii("payload"));

  it("has a checksum that detects every flipped bit after it", () => {
    for (let i = 2; i < entry.length; i++) {
      const broken = entry.slice();
      broken[i] = (broken[i] as number) ^ 1;
      expect(verifyChecksum(broken)).toBe(false);
    }
  });

  it.each([
    [[]],
    [[0x0e, 1, 0, 0, 0, 0]],
    [[0x0e, 1, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff]],
    [[0x0e, 2, 0xff, 0xff, 0xff, 0xff, 1]],
  ])("is rejected if it consists of the bytes %j", (bytes) => {
    expect(() => parseEntry(Uint8Array.from(bytes))).toThrow(expect.objectContaining({ name: "ProtocolError" }));
  });
});

describe("a batch", () => {
  const messages = [
    { metadata: { payloadSize: 3, partitionKey: "a" }, payload: ascii("one") },
    { metadata: { payloadSize: 0, nullValue: true }, payload: ascii("") },
    { metadata: { payloadSize: 5, properties: [{ key: "k", value: "v" }] }, payload: ascii("three") },
  ];

  it("is rejected if it is truncated at any position", () => {
    const batch = encodeBatch(messages);
    for (let end = 0; end < batch.length; end++) {
      expect(() => decodeBatch(batch.subarray(0, end), 3)).toThrow(expect.objectContaining({ name: "ProtocolError" }));
    }
  });
});

describe("a topic name", () => {
  it("gets the default tenant and namespace if it is short", () => {
    expect(TopicName.parse("t").toString()).toBe("persistent://public/default/t");
    expect(TopicName.parse("a/b/t").toString()).toBe("persistent://a/b/t");
    expect(TopicName.parse("non-persistent://a/b/t").persistent).toBe(false);
  });

  it("contains the number of its partition, if any", () => {
    const name = TopicName.parse("persistent://a/b/t-partition-12");
    expect([name.partitionIndex, name.partitionedTopicName]).toEqual([12, "persistent://a/b/t"]);
    expect(TopicName.parse("t").partition(3)).toBe("persistent://public/default/t-partition-3");
    expect(["t", "t-partition-", "t-partition-x", "t-partition-01", "t-partition--1"].map(partitionIndexOf)).toEqual([
      -1, -1, -1, -1, -1,
    ]);
  });

  it("loses only a valid number of a partition", () => {
    const names = ["t-partition-0", "t-partition-1-partition-2", "t-partition-01", "t"];
    expect(names.map(withoutPartition)).toEqual(["t", "t-partition-1", "t-partition-01", "t"]);
  });

  it("can have the V1 format with a cluster, and slashes in its local part", () => {
    const name = TopicName.parse("persistent://t/c/ns/a/b");
    expect([name.namespace, name.localName]).toEqual(["t/c/ns", "a/b"]);
  });

  it("can be that of a segment, which belongs to a whole topic", () => {
    const name = TopicName.parse("segment://a/b/t/0000-7fff-12");
    expect([name.namespace, name.localName, name.persistent]).toEqual(["a/b", "t/0000-7fff-12", true]);
    expect(name.toString()).toBe("segment://a/b/t/0000-7fff-12");
    expect(name.whole.toString()).toBe("persistent://a/b/t");
    expect(TopicName.parse("t-partition-3").whole.toString()).toBe("persistent://public/default/t");
    expect(TopicName.parse("non-persistent://a/b/t").whole.toString()).toBe("non-persistent://a/b/t");
  });

  it.each([
    "segment://a/b/t",
    "segment://a/b/t/0-7fff-1",
    "segment://a/b/t/0000-7fff-01",
    "segment://a/b/t/0000-7fff-1/x",
    "segment://a/b//0000-7fff-1",
    "tenant/cluster",
    "a/b/c/d",
    "kafka://a/b/c",
    "persistent://a/b",
    "persistent:///b/c",
    "persistent://a/b/",
    "persistent://a b/c/d",
  ])("cannot be %s", (text) => {
    expect(() => TopicName.parse(text)).toThrow(/InvalidName/);
  });
});

describe("server errors", () => {
  it("have a name for every code of the schema", () => {
    for (const [name, code] of Object.entries(ServerError)) expect(SERVER_ERRORS.get(code)?.name).toBe(name);
    expect(serverErrorName(5)).toBe("ConsumerBusy");
    expect(serverErrorName(999)).toBe("ServerError 999");
  });
});

describe("message ids", () => {
  it("are ordered by ledger, entry, partition and batch index", () => {
    const a = { ledgerId: 1, entryId: 2 };
    expect(compareMessageIds(a, { ledgerId: 1, entryId: 3 })).toBeLessThan(0);
    expect(compareMessageIds(a, { ...a, batchIndex: 0 })).toBeLessThan(0);
    expect(compareMessageIds(a, { ...a })).toBe(0);
    expect(compareMessageIds(LATEST, EARLIEST)).toBeGreaterThan(0);
  });
});
