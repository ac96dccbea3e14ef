import { KeySharedMode, murmur3Hash, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { AttachedConsumer } from "../attached-consumer.ts";
import { HeldError } from "../held-error.ts";
import { createKeySelector, isSameKeySharing, NameIndexes } from "./key-selector.ts";
import { keyHash } from "./sticky-key.ts";

const named = (consumerName: string): AttachedConsumer => ({ options: { consumerName } }) as AttachedConsumer;

// The expected values come from a Pulsar 4.2 broker.
describe("the hash ranges of Key_Shared consumers", () => {
  it("are the same as in Pulsar and cover all hashes", () => {
    const selector = createKeySelector(undefined);
    const [alpha, beta] = [named("alpha"), named("beta")];
    selector.add(alpha);
    expect(selector.rangesOf(alpha)).toEqual([[1, 65535]]);
    selector.add(beta);
    const [ofAlpha, ofBeta] = [selector.rangesOf(alpha), selector.rangesOf(beta)];
    expect([ofAlpha.length, ofBeta.length]).toEqual([49, 48]);
    expect(ofAlpha.slice(0, 3)).toEqual([
      [1, 1121],
      [1128, 1584],
      [5338, 6078],
    ]);
    expect(ofAlpha.at(-1)).toEqual([63761, 65535]);
    const hashes = [...ofAlpha, ...ofBeta].reduce((sum, [start, end]) => sum + end - start + 1, 0);
    expect(hashes).toBe(65535);
  });

  it("differ for consumers with the same name, and pass to the next consumer that joins after one has left", () => {
    const selector = createKeySelector(undefined);
    const [first, second, third] = [named("alpha"), named("alpha"), named("alpha")];
    selector.add(first);
    selector.add(second);
    expect(selector.rangesOf(first).slice(0, 2)).toEqual([
      [1, 1065],
      [1107, 1121],
    ]);
    const before = selector.rangesOf(second);
    selector.remove(second);
    selector.add(third);
    expect(selector.rangesOf(third)).toEqual(before);
  });

  it("move a shared point to the second consumer when the first one leaves", () => {
    const [zero, one, two] = [named("c0"), named("c1"), named("c2")];
    const selector = createKeySelector(undefined);
    for (const consumer of [two, zero, one]) selector.add(consumer);
    selector.remove(zero);
    expect(selector.rangesOf(one)).toContainEqual([45810, 46822]);
  });

  it("determine the consumer of a key", () => {
    const selector = createKeySelector(undefined);
    const consumers = [named("x"), named("y"), named("z")];
    for (const consumer of consumers) selector.add(consumer);
    for (let i = 0; i < 300; i++) {
      const hash = selector.hashOf(keyHash({ partitionKey: `key${i}` } as never));
      expect(hash).toBe((murmur3Hash(`key${i}`) % 65535) + 1);
      const owner = consumers.find((c) => selector.rangesOf(c).some(([start, end]) => start <= hash && hash <= end));
      expect(selector.select(hash)).toBe(owner);
    }
  });
});

describe("the ring of an auto-split subscription", () => {
  const pointsOf = (name) => Array.from({ length: 100 }, (_, i) => (murmur3Hash(`${name}\0${0}\0${i}`) % 65535) + 1);

  /** Checks the ranges, and the hashes at their bounds, against a ring in which the oldest consumer has a shared point. */
  function expectRing(selector, consumers) {
    const owners = new Map();
    for (const one of consumers.toReversed())
      for (const point of pointsOf(one.options.consumerName)) owners.set(point, one);
    const points = [...owners.keys()].sort((a, b) => a - b);
    if (!owners.has(65535)) points.push(65535);
    const ranges = [];
    for (const end of points) {
      const owner = owners.get(end) ?? owners.get(points[0]);
      const last = ranges.at(-1);
      if (last?.owner === owner) last.end = end;
      else ranges.push({ owner, start: (last?.end ?? 0) + 1, end });
    }
    const expected = consumers.map((one) => ranges.filter(({ owner }) => owner === one).map((r) => [r.start, r.end]));
    expect(JSON.stringify(consumers.map((one) => selector.rangesOf(one)))).toBe(JSON.stringify(expected));
    expect(ranges.filter((r) => selector.select(r.start) !== r.owner || selector.select(r.end) !== r.owner)).toEqual(
      [],
    );
  }

  const nameWhere = (matches) => {
    for (let i = 0; ; i++) if (matches(pointsOf(`n${i}`))) return `n${i}`;
  };

  it("follows consumers that join and leave, also if they share a point or have one twice", () => {
    const twice = named(nameWhere((points) => new Set(points).size < 100));
    const ofTwice = new Set(pointsOf(twice.options.consumerName));
    const sharing = named(nameWhere((points) => points.filter((point) => ofTwice.has(point)).length === 1));
    const selector = createKeySelector(undefined);
    for (const one of [twice, sharing]) selector.add(one);
    expectRing(selector, [twice, sharing]);
    selector.remove(twice);
    selector.remove(twice);
    expect([selector.rangesOf(twice), selector.rangesOf(sharing)]).toEqual([[], [[1, 65535]]]);
    const other = named("other");
    for (const one of [twice, other]) selector.add(one);
    expectRing(selector, [sharing, twice, other]);
    selector.remove(twice);
    expectRing(selector, [sharing, other]);
    for (const one of [sharing, other]) selector.remove(one);
    expect([selector.select(7), selector.rangesOf(other)]).toEqual([undefined, []]);
  });

  it("gives each consumer the lowest number that is free for its name", () => {
    const names = new NameIndexes();
    const take = (...all) => all.map((name) => names.take(named(name)));
    expect(take("a", "a", "b", "a", "a")).toEqual([0, 1, 0, 2, 3]);
    for (const index of [0, 3]) names.release(named("a"), index);
    names.release(named("b"), 0);
    expect(take("a", "a", "a", "b")).toEqual([0, 3, 4, 0]);
    names.release(named("a"), 1);
    expect(take("a", "a")).toEqual([1, 5]);
  });
});

describe("the ranges of sticky consumers", () => {
  const STICKY = { keySharedMode: KeySharedMode.STICKY };
  const asking = (consumerName, ...ranges) => ({
    options: { consumerName, keySharedMeta: { ...STICKY, hashRanges: ranges.map(([start, end]) => ({ start, end })) } },
  });

  it("include both bounds, and are free again once their consumer leaves", () => {
    const selector = createKeySelector(STICKY);
    const a = asking("a", [30, 65535], [0, 9]);
    const b = asking("b", [10, 10], [20, 28]);
    for (const one of [a, b]) selector.add(one);
    const owners = () =>
      [0, 9, 10, 11, 19, 20, 28, 29, 30, 65535].map((hash) => selector.select(hash)?.options.consumerName ?? "-");
    expect([owners().join(""), selector.rangesOf(a).join(" ")]).toEqual(["aab--bb-aa", "0,9 30,65535"]);
    selector.remove(a);
    expect([owners().join(""), selector.hashOf(65536 + 20)]).toEqual(["--b--bb---", 20]);
  });

  it.each([
    ["must name its hash ranges", { options: {} }, false],
    ["-1-5 is not within 0-65535", asking("b", [-1, 5]), false],
    ["30-65536 is not within 0-65535", asking("b", [30, 65536]), false],
    ["6-5 is not within 0-65535", asking("b", [6, 5]), false],
    ["3-5 overlaps 1-3 of consumer b", asking("b", [1, 3], [3, 5]), false],
    ["5-10 overlaps 10-20 of consumer a", asking("b", [5, 10]), true],
    ["20-25 overlaps 10-20 of consumer a", asking("b", [1, 5], [20, 25]), true],
  ])("are rejected as a whole: %s", (text, consumer, isHeld) => {
    const selector = createKeySelector(STICKY);
    const holder = asking("a", [10, 20]);
    selector.add(holder);
    const error = { code: ServerError.ConsumerAssignError, message: expect.stringContaining(text) };
    expect(() => selector.add(consumer)).toThrow(expect.objectContaining(isHeld ? { ...error, holder } : error));
    expect(() => selector.add(consumer)).toThrow(
      isHeld ? HeldError : expect.not.objectContaining({ name: "HeldError" }),
    );
    expect(selector.rangesOf(consumer)).toEqual([]);
  });
});

it.each([
  [{ keySharedMode: KeySharedMode.AUTO_SPLIT, allowOutOfOrderDelivery: false, entryBucketDispatch: false }, true],
  [{ keySharedMode: KeySharedMode.STICKY }, false],
  [{ allowOutOfOrderDelivery: true }, false],
  [{ entryBucketDispatch: true }, false],
])("a consumer with %j can join one without options: %s", (meta, isSame) => {
  expect([isSameKeySharing(undefined, meta), isSameKeySharing(meta, meta)]).toEqual([isSame, true]);
});
