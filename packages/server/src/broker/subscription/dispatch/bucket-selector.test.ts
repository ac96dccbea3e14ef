import { type IntRange, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { AttachedConsumer } from "../attached-consumer.ts";
import { BucketSelector } from "./bucket-selector.ts";

const FOUR = [0, 16384, 32768, 49152].map((start) => ({ start, end: start + 16383 }));

function consumer(consumerName: string, hashRanges: readonly IntRange[] = FOUR): AttachedConsumer {
  return { options: { consumerName, consumerId: 1, keySharedMeta: { hashRanges } } } as unknown as AttachedConsumer;
}

describe("the entry buckets of a segment", () => {
  it("are distributed among its consumers by their names", () => {
    const selector = new BucketSelector<AttachedConsumer>();
    const [a, b, c] = ["a", "b", "c"].map((name) => consumer(name)) as [
      AttachedConsumer,
      AttachedConsumer,
      AttachedConsumer,
    ];
    for (const one of [c, a, b]) selector.add(one);
    expect([0, 1, 2, 3].map((bucket) => selector.select(bucket))).toEqual([a, b, c, c]);
    selector.remove(c);
    expect([0, 1, 2, 3].map((bucket) => selector.select(bucket))).toEqual([a, a, b, b]);
    expect(selector.rangesOf(b)).toEqual([
      [32768, 49151],
      [49152, 65535],
    ]);
    expect([0, 16383, 16384, 65535, 65536].map((hash) => selector.hashOf(hash))).toEqual([0, 0, 1, 3, 0]);
  });

  it.each([
    ["missing", []],
    ["incomplete", FOUR.slice(1)],
    ["overlapping", [...FOUR, { start: 5, end: 9 }]],
    ["different", [{ start: 0, end: 65535 }]],
  ])("are rejected if they are %s", (_, ranges) => {
    const selector = new BucketSelector<AttachedConsumer>();
    selector.add(consumer("a"));
    const code = ServerError.ConsumerAssignError;
    expect(() => selector.add(consumer("b", ranges))).toThrow(expect.objectContaining({ code }));
    expect(selector.select(3)?.options.consumerName).toBe("a");
  });
});

describe("a bucket selector", () => {
  it("accepts buckets in any order and of a single hash, and finds the bucket of each hash", () => {
    const selector = new BucketSelector();
    const buckets = [
      { start: 10, end: 65535 },
      { start: 0, end: 8 },
      { start: 9, end: 9 },
    ];
    for (const ranges of [buckets, buckets.toReversed()]) selector.add(consumer("a", ranges));
    expect([0, 8, 9, 10, 65535, 65536 + 9].map((hash) => selector.hashOf(hash))).toEqual([0, 0, 1, 2, 2, 1]);
  });

  it.each([
    ["no buckets", undefined],
    ["a gap", { hashRanges: [FOUR[0], ...FOUR.slice(2)] }],
    ["a missing end", { hashRanges: FOUR.slice(0, 3) }],
    ["an empty bucket", { hashRanges: [{ start: 0, end: -1 }, ...FOUR] }],
  ])("rejects a first consumer with %s", (_, keySharedMeta) => {
    expect(() => new BucketSelector().add({ options: { keySharedMeta } })).toThrow("must cover 0-65535 without gaps");
  });

  it("rejects the same number of other buckets until all consumers have left", () => {
    const selector = new BucketSelector();
    const first = consumer("a");
    const other = consumer("b", [{ start: 0, end: 9 }, { start: 10, end: 32767 }, ...FOUR.slice(2)]);
    selector.add(first);
    expect(() => selector.add(other)).toThrow("must have the same entry buckets");
    selector.remove(first);
    selector.add(other);
    expect(selector.rangesOf(other)[0]).toEqual([0, 9]);
  });

  it("orders consumers by name, and those with the same name by id", () => {
    const sorted = [
      ["a", 9],
      ["b", 1],
      ["b", 2],
      ["c", 0],
    ].map(([consumerName, consumerId]) => ({ options: { ...consumer(consumerName).options, consumerId } }));
    for (const order of [sorted, sorted.toReversed()]) {
      const selector = new BucketSelector();
      for (const one of order) selector.add(one);
      expect([0, 1, 2, 3].map((bucket) => selector.select(bucket))).toEqual(sorted);
    }
  });
});
