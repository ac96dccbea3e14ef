import { murmur3Hash } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { chooseActive } from "./active-consumer.ts";

const candidate = (consumerName: string, priorityLevel = 0) => ({ options: { consumerName, priorityLevel } });
const active = (topic: string, candidates: ReturnType<typeof candidate>[]) =>
  chooseActive(candidates, `persistent://public/default/${topic}`)?.options.consumerName;

// The expected values come from a Pulsar 4.2 broker.
describe("the active consumer", () => {
  it.each([
    ["orders", "alpha"],
    ["payments", "b"],
    ["a", "gamma"],
    ["b", "zeta"],
    ["c", "zeta"],
    ["d", "b"],
  ])("of topic %s is %s, regardless of the order in which they joined", (topic, expected) => {
    const candidates = ["zeta", "gamma", "b", "alpha"].map((name) => candidate(name));
    expect(active(topic, candidates)).toBe(expected);
    expect(active(topic, candidates.reverse())).toBe(expected);
  });

  it.each([
    ["pa", "gamma"],
    ["pb", "gamma"],
    ["pc", "zeta"],
    ["parts-partition-0", "alpha"],
    ["parts-partition-1", "gamma"],
    ["parts-partition-2", "zeta"],
  ])("of topic %s is %s, chosen among the consumers with the best priority", (topic, expected) => {
    const candidates = [candidate("zeta", 1), candidate("gamma", 1), candidate("b", 2), candidate("alpha", 1)];
    expect(active(topic, candidates)).toBe(expected);
  });

  it("is the only consumer, or undefined without consumers", () => {
    expect(active("t", [candidate("a", 7)])).toBe("a");
    expect(active("t", [])).toBeUndefined();
  });
});

describe("the rule of a Failover subscription", () => {
  const names = ["zeta", "gamma", "b", "alpha"];
  const choose = (topic, rule, among = names) =>
    chooseActive(
      among.map((name) => candidate(name)),
      topic,
      rule,
    ).options.consumerName;

  it("can prefer the oldest consumer, except for partitions", () => {
    const topics = ["orders", "t-partition-0", "t-partition-1", "t-partition-6"];
    const chosen = topics.map((topic) => choose(`persistent://public/default/${topic}`, "oldest unless partitioned"));
    expect(chosen).toEqual(["zeta", "alpha", "b", "gamma"]);
  });

  it.each(["a", "c", "z"])("can choose the next point on a circular ring for partitions too: b and %s", (other) => {
    const names = ["b", other];
    const ring = names
      .flatMap((name) => Array.from({ length: 100 }, (_, i) => ({ name, point: murmur3Hash(name + i) })))
      .sort((a, b) => a.point - b.point);
    const partition = (index) => `persistent://public/default/t-partition-${index}`;
    let beyond = 0;
    while (murmur3Hash(partition(beyond)) <= ring.at(-1).point) beyond++;
    for (const topic of [0, 1, 2, 3, 4, 5, beyond].map(partition)) {
      const { name } = ring.find(({ point }) => point >= murmur3Hash(topic)) ?? ring[0];
      expect([choose(topic, "always by hash", names), choose(topic, "always by hash", names.toReversed())]).toEqual([
        name,
        name,
      ]);
    }
  });

  it("gives a hash that is a point to the consumer of that point", () => {
    const topics = names.flatMap((name) => [`${name}0`, `${name}99`]);
    expect(topics.map((topic) => choose(topic))).toEqual(names.flatMap((name) => [name, name]));
  });

  it("keeps consumers with the same name in the order in which they joined, and the newest has their points", () => {
    const same = [candidate("a"), candidate("a"), candidate("a")];
    expect([0, 1, 2].map((i) => same.indexOf(chooseActive(same, `t-partition-${i}`)))).toEqual([0, 1, 2]);
    expect(chooseActive(same, "t")).toBe(same[2]);
  });
});
