import { CommandAckAckType, CommandSubscribeSubType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { delayIgnored } from "./delay-ignored.ts";

const { Exclusive, Failover, Shared } = CommandSubscribeSubType;
const { Individual, Cumulative } = CommandAckAckType;
const LETTER = [{ key: "REAL_TOPIC", value: "persistent://public/default/t" }];
const at = (entryId: number) => ({ ledgerId: 1, entryId });

/** Delivers the entry 5 at the time 1000. */
function deliver({ deliverAtTime = 61_000, properties = [], ...facts } = {}) {
  const time = { nowMs: 1000 };
  const reports = [];
  const rule = delayIgnored({ clock: { now: () => time.nowMs }, report: (pitfall) => reports.push(pitfall) });
  const subscribe = (subscription: string) => {
    const consumer = {
      topic: { name: "t" },
      subscription,
      type: Exclusive,
      isDurable: true,
      isOurClient: true,
      ...facts,
    };
    const watch = rule.consumer(consumer, { topic: { name: "t-partition-1" } });
    const receive = (entryId) =>
      watch?.delivered([{ entry: { ...at(entryId), metadata: { deliverAtTime, publishTime: 900, properties } } }]);
    return { receive, acknowledge: (ackType, entryId) => watch.answered({ ackType, messageId: [at(entryId)] }) };
  };
  const first = subscribe("s");
  first.receive(5);
  return { ...first, rule, time, reports, subscribe };
}

it.each([
  [{ type: Failover }, "Failover"],
  [{ isOurClient: false }, "Exclusive"],
  [{ isOurClient: false, properties: LETTER }, "Exclusive"],
  [{ type: Failover, properties: LETTER }, undefined],
  [{ type: Failover, deliverAtTime: 1000 }, undefined],
  [{ type: Failover, isDurable: false }, undefined],
  [{ type: Shared }, undefined],
  [{}, undefined],
])("the delivery of a delayed message with %j is reported at once for the type %s", (facts, type) => {
  expect(deliver(facts).reports.map(({ harm }) => /the (\w+) subscription/.exec(harm)[1])).toEqual([type ?? []].flat());
});

describe("a delayed message that our client holds on Exclusive", () => {
  it.each([
    [Individual, 5, 60_999, 1],
    [Individual, 5, 61_000, 0],
    [Individual, 6, 1000, 0],
    [Cumulative, 4, 1000, 0],
    [Cumulative, 5, 1000, 1],
    [Cumulative, 6, 1000, 1],
    [Cumulative, 6, 61_000, 0],
  ])(
    "has, after an acknowledgement of type %d for the entry %d at %d ms, %d reports",
    (type, entryId, nowMs, count) => {
      const { acknowledge, time, reports } = deliver();
      time.nowMs = nowMs;
      acknowledge(type, entryId);
      expect(reports).toHaveLength(count);
    },
  );

  it("is not reported for the acknowledgements of another subscription", () => {
    const { subscribe, reports } = deliver();
    const other = subscribe("other");
    other.receive(9);
    for (const type of [Individual, Cumulative]) other.acknowledge(type, 5);
    expect(reports).toEqual([]);
  });

  it("is reported at the end only if the application has taken it before it was due", () => {
    const { rule, time } = deliver();
    const reported = (...taken) => rule.pending(() => taken).length;
    const [own, earlier] = [5, 4].map((entryId) => ({ topic: "t-partition-1", ...at(entryId) }));
    expect([reported(earlier, own), reported(earlier), reported({ ...own, topic: "t-partition-0" })]).toEqual([
      1, 0, 0,
    ]);
    expect([rule.pending(), rule.pending(() => undefined)]).toEqual([[], []]);
    time.nowMs = 61_000;
    expect(reported(own)).toBe(0);
  });
});
