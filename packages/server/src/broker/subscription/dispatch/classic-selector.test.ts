import { murmur3Hash } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { ClassicSelector } from "./classic-selector.ts";

const HASH_MAX = 2 ** 31 - 2;
const named = (consumerName) => ({ options: { consumerName } });
const pointsOf = (prefix) => Array.from({ length: 100 }, (_, i) => murmur3Hash(prefix + i)).sort((a, b) => a - b);
const endsOf = (ranges) => ranges.map(([, end]) => end).join();

function ring(kind, ...consumers) {
  const selector = new ClassicSelector(kind);
  for (const consumer of consumers) selector.add(consumer);
  return selector;
}

describe.each([
  ["name and point", "", []],
  ["name, separator and point", "\0", []],
  ["name, number of the name and point", `\0${0}\0`, [HASH_MAX]],
])("the classic ring with points of %s", (kind, infix, beyond) => {
  const a = named("a");
  const b = named("b");

  it("gives each hash to the next point, and those after the last point to the first", () => {
    const selector = ring(kind, a, b);
    const points = [a, b].flatMap((owner) =>
      pointsOf(owner.options.consumerName + infix).map((end) => ({ owner, end })),
    );
    points.sort((x, y) => x.end - y.end);
    const ranges = points.map((point, i) => ({ ...point, start: (points[i - 1]?.end ?? -1) + 1 }));
    const last = { owner: points[0].owner, start: points.at(-1).end + 1, end: HASH_MAX };
    const misses = (r) => [r.start, r.end].some((hash) => selector.select(selector.hashOf(hash)) !== r.owner);
    expect([...ranges, last].filter(misses)).toEqual([]);
    const reported = beyond.length > 0 ? [...ranges, last] : ranges;
    for (const one of [a, b]) {
      const own = reported.filter(({ owner }) => owner === one).map(({ start, end }) => [start, end]);
      expect(selector.rangesOf(one).join(" ")).toBe(own.join(" "));
    }
  });

  it("follows the consumers that join and leave", () => {
    const selector = ring(kind, a);
    const [point] = pointsOf(`b${infix}`);
    expect([selector.select(point), selector.rangesOf(b)]).toEqual([a, []]);
    selector.add(b);
    expect(selector.select(point)).toBe(b);
    for (let i = 0; i < 2; i++) selector.remove(a);
    expect(endsOf(selector.rangesOf(b))).toBe([...pointsOf(`b${infix}`), ...beyond].join());
    selector.remove(b);
    expect([selector.select(point), selector.rangesOf(b)]).toEqual([undefined, []]);
  });
});

describe("consumers with the same name", () => {
  const [first, second, third] = ["a", "a", "a"].map(named);

  it("divide the hashes of their points if names are not numbered", () => {
    const selector = ring("name and point", first, second);
    expect([0, 1, 2].map((hash) => [first, second].indexOf(selector.select(hash)))).toEqual([0, 1, 0]);
    expect(endsOf(selector.rangesOf(second))).toBe(pointsOf("a").join());
  });

  it("have their own points if names are numbered, and reuse the number of one that has left", () => {
    const selector = ring("name, number of the name and point", first, second);
    const [point] = pointsOf(`a\0${1}\0`);
    expect(selector.select(point)).toBe(second);
    selector.remove(second);
    selector.add(third);
    expect(pointsOf(`a\0${1}\0`).every((hash) => selector.select(hash) === third)).toBe(true);
  });
});
