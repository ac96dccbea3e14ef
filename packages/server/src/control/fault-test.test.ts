import { describe, expect, it } from "vitest";
import { type FaultStep, faultTest, STEPS_MAX } from "./fault-test.ts";

const END_FIRST = "// End the remaining faults, because they can prevent a send.";
const lasting = (type, fields = {}, id = 1): FaultStep => ({ type, fields, id });
const event = (type, fields = {}): FaultStep => ({ type, fields });

/** Returns the lines of a test between its set-up and its final checks. */
function linesOf(steps: FaultStep[], { brokers = 2, bookies = 4 } = {}): string[] {
  const ids = Array.from({ length: bookies }, (_, index) => `host:${3181 + index}`);
  const lines = faultTest(steps, brokers, ids).split("\n");
  return lines.slice(7, -5).map((line) => line.trim());
}

it("a test starts with the nodes that the cluster had before some were added", () => {
  const steps = [event("addBroker"), event("addBookie", { zone: 1 }), event("addBookie")];
  expect(faultTest(steps, 2, [..."abcde"])).toBe(`import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

it("survives these faults", { timeout: 60_000 }, async () => {
  await using t = await startTestCluster({ brokers: 1, bookies: 3, clock: "virtual" });
  const { faults } = t.cluster;
  const producer = await t.client.createProducer({ topic: "orders" });
  await t.cluster.addBroker();
  await t.cluster.addBookie({"zone":1});
  await t.cluster.addBookie();
  // Let the sessions of silent nodes expire, and the client reconnect.
  await t.time.advance(120_000);
  expect(await producer.send("still stored")).toBeDefined();
});
`);
});

it.each([
  [lasting("failNextSend", { count: 2 }), 'using fault1 = faults.failNextSend({"count":2});'],
  [lasting("holdReceipt"), "using fault1 = faults.holdReceipt();"],
  [lasting("drop", { command: "ACK", topic: "a" }), 'using fault1 = faults.commands.drop("ACK", {"topic":"a"});'],
  [lasting("delay", { command: "ACK", delayMs: 5 }), 'using fault1 = faults.commands.delay("ACK", 5);'],
  [lasting("reorder", { command: "ACK", count: 3 }), 'using fault1 = faults.commands.reorder("ACK", 3);'],
  [lasting("hold", { command: "ACK" }), 'using fault1 = faults.commands.hold("ACK");'],
  [lasting("partition", { a: "x", b: ["y"] }), 'using fault1 = faults.partition("x", ["y"]);'],
  [lasting("pauseBroker"), "using fault1 = faults.broker(0).pause();"],
  [event("killBroker", { broker: "broker-1" }), "await faults.broker(1).kill();"],
  [event("disconnectClients", { broker: 1 }), "faults.broker(1).disconnectClients();"],
  [lasting("pauseBookie"), "using fault1 = faults.bookie(0).pause();"],
  [lasting("slowBookie", { bookie: "host:3183", delayMs: 5 }), "using fault1 = faults.bookie(2).slow(5);"],
  [lasting("fillBookie", { bookie: 1 }), "await using fault1 = await faults.bookie(1).fill();"],
  [event("killBookie", { bookie: 3 }), "faults.bookie(3).kill();"],
  [event("restartBookie", { wipe: true }), 'await faults.bookie(0).restart({"wipe":true});'],
  [lasting("slowMetadata", { delayMs: 5 }), "using fault1 = faults.metadata.slow(5);"],
  [lasting("metadataUnavailable"), "using fault1 = faults.metadata.unavailable();"],
  [event("expireSession", { node: "broker-1" }), 'faults.metadata.expireSession("broker-1");'],
])("a test repeats %j with a call of the test kit", (step, line) => {
  expect(linesOf([step])[0]).toBe(line);
});

describe("the faults that remain", () => {
  const killed = (node, index) => event(`kill${node}`, { [node.toLowerCase()]: index });
  const restarted = (node, index) => event(`restart${node}`, { [node.toLowerCase()]: index });
  const slow = (delayMs) => [lasting("slowBookie", { delayMs: 400 }), lasting("slowMetadata", { delayMs }, 2)];

  it.each([
    ["one of two brokers is down", [killed("Broker", 0), lasting("pauseBroker")], {}],
    ["only an added broker is down", [event("addBroker"), killed("Broker", 1)], {}],
    ["a spare bookie is down", [killed("Bookie", 2), lasting("fillBookie", { bookie: 2 })], {}],
    ["the delays add up to a second", slow(600), { bookies: 3 }],
    ["the only broker has restarted", [killed("Broker", 0), restarted("Broker", 0)], { brokers: 1 }],
    ["the bookie has restarted", [killed("Bookie", 1), restarted("Bookie", 1)], { bookies: 3 }],
    ["the outage has ended", [lasting("metadataUnavailable"), { type: "end", id: 1 }], {}],
    ["an event has restarted no node", [killed("Broker", 0), event("disconnectClients")], {}],
  ])("stay if %s", (_, steps, size) => {
    expect(linesOf(steps, size)).toHaveLength(steps.length);
  });

  it.each([
    ["both brokers are down", [killed("Broker", 0), lasting("pauseBroker", { broker: 1 })], {}],
    ["only an added broker runs", [event("addBroker"), killed("Broker", 0)], {}],
    ["another broker has restarted", [event("addBroker"), killed("Broker", 0), restarted("Broker", 1)], {}],
    ["two of five bookies are down", [killed("Bookie", 0), killed("Bookie", 4)], { bookies: 5 }],
    ["no bookie is spare", [killed("Bookie", 0), event("disconnectClients"), restarted("Bookie", 1)], { bookies: 3 }],
    ["the delays add up to more than a second", slow(601), {}],
    ["commands are held", [lasting("hold", { command: "SEND" })], {}],
  ])("end before the send if %s", (_, steps, size) => {
    expect(linesOf(steps, size)[steps.length]).toBe(END_FIRST);
  });

  it("end in an order in which none blocks another", () => {
    const steps = [killed("Broker", 1), killed("Bookie", 2), lasting("fillBookie"), lasting("pauseBookie", {}, 2)];
    expect(linesOf(steps).slice(steps.length)).toEqual([
      END_FIRST,
      "fault2[Symbol.dispose]();",
      "await fault1[Symbol.asyncDispose]();",
      "await faults.bookie(2).restart();",
      "await faults.broker(1).restart();",
    ]);
  });
});

it("a test says that it lacks the steps beyond the limit", () => {
  const lastLine = (count: number) => linesOf(Array(count).fill(event("disconnectClients"))).at(-1);
  expect(lastLine(STEPS_MAX - 1)).toContain("disconnectClients");
  expect(lastLine(STEPS_MAX)).toContain("only these first 1000 steps");
});
