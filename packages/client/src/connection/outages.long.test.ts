import { describe, expect, it } from "vitest";
import { type Outage, startOutageFixture } from "../testing/outage-fixture.ts";

const OUTAGES: Outage[] = ["refused", "reset", "silent", "dropped", "hanging up"];
/** They end before, at and after each time limit of the client. */
const LENGTHS_MS = [
  1600, 2000, 3300, 5000, 9900, 10_900, 11_100, 12_000, 26_500, 31_000, 59_900, 61_000, 70_200, 130_000,
];

describe.each([
  ["one address", {}],
  ["several hosts and connections", { serviceUrl: "pulsar://a:1,b:1,c:1", connectionsPerBroker: 3 }],
  ["lookups over HTTP", { serviceUrl: "http://web:1" }],
])("a client with %s", (_, options) => {
  it.each(OUTAGES)("stores a waiting send within 3 s after an outage of any length: %s", async (outage) => {
    for (const lengthMs of LENGTHS_MS) {
      const { client, fail, heal, after } = await startOutageFixture(options);
      const producer = await client.createProducer({ topic: "t", sendTimeoutMs: 0 });
      fail(outage);
      const sending = producer.send("m");
      expect(await after(lengthMs, sending)).toBe("pending");
      heal();
      expect(await after(3000, sending), `after ${lengthMs} ms`).toBe("resolved");
    }
  });

  it.each(OUTAGES)("dials each address at most once a second for all its topics: %s", async (outage) => {
    const { client, dials, fail, heal, after } = await startOutageFixture({ keepAliveIntervalMs: 2000, ...options });
    const topics = Array.from(
      { length: "serviceUrl" in options || outage !== "refused" ? 50 : 1000 },
      (_, index) => `t${index}`,
    );
    const producers = await Promise.all(topics.map((topic) => client.createProducer({ topic })));
    fail(outage);
    const sending = Promise.all(producers.map((producer) => producer.send("m")));
    expect(await after(12_000, sending)).toBe("pending");
    expect(Math.max(...dials.values())).toBeLessThanOrEqual(12);
    heal();
    expect(await after(3000, sending)).toBe("resolved");
  });
});

it("does not count the time of a frozen process against a send", async () => {
  const { client, clock, fail, heal, after } = await startOutageFixture();
  const producer = await client.createProducer({ topic: "t", sendTimeoutMs: 10_000 });
  fail("refused");
  const sending = producer.send("m");
  await clock.settle();
  // A minute passes in which no timer runs.
  const monotonicMs = clock.monotonicMs.bind(clock);
  clock.monotonicMs = () => monotonicMs() + 60_000;
  expect(await after(5000, sending)).toBe("pending");
  heal();
  expect(await after(3000, sending)).toBe("resolved");
});
