import { CommandType, TopicName } from "@pulsewire/protocol";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type RunningCluster, startRunningCluster } from "../../cluster/running-cluster.ts";
import type { Broker } from "../broker.ts";
import { createTestRuntime, ProtocolClient, type TestRuntime } from "../connection/protocol-client-fixture.ts";
import { EXTENSIBLE } from "../settings/load-settings.ts";

let runtime: TestRuntime;
let cluster: RunningCluster;
let a: Broker;
let b: Broker;
beforeEach(async () => {
  runtime = createTestRuntime();
  const settings = { loadManagerClassName: EXTENSIBLE, keepAliveIntervalSeconds: 1_000_000 } as const;
  cluster = await startRunningCluster({ runtime, brokers: 2, settings });
  [a, b] = cluster.brokers as [Broker, Broker];
});
afterEach(() => cluster.close());

/** Returns a loaded topic of a broker, and its bundle. */
async function topicOf(broker: Broker) {
  for (let i = 0; ; i++) {
    const topic = TopicName.parse(`t${i}`);
    if ((await cluster.admin.ownerOf(topic)) !== broker) continue;
    await broker.topics.load(topic, "always");
    return { topic, bundle: await broker.bundles.bundleOf(topic) };
  }
}

/** Returns a function that returns how a promise has settled so far. */
function outcomeOf(promise: Promise<unknown>): () => string {
  let outcome = "pending";
  promise.then(
    () => (outcome = "resolved"),
    (error: Error) => (outcome = error.message),
  );
  return () => outcome;
}

const never = () => new Promise<never>(() => undefined);

it("lets two brokers swap bundles while clients already wait for their topics", async () => {
  const [ofA, ofB] = [await topicOf(a), await topicOf(b)];
  const moves = [a.unloadBundle(ofA.bundle, b), b.unloadBundle(ofB.bundle, a)];
  await Promise.all([...moves, b.topics.load(ofA.topic, "never"), a.topics.load(ofB.topic, "never")]);
  expect([a.topics.names(), b.topics.names()].map(String)).toEqual([String(ofB.topic), String(ofA.topic)]);
});

it("keeps a bundle that is moved to its owner", async () => {
  const { topic, bundle } = await topicOf(a);
  const loaded = a.topics.get(topic.toString());
  await a.unloadBundle(bundle, a);
  expect(a.topics.get(topic.toString())).toBe(loaded);
});

it("answers lookups again if the old owner crashes during the move", async () => {
  const { topic, bundle } = await topicOf(a);
  vi.spyOn(a.topics, "unloadAll").mockImplementationOnce(never);
  const move = outcomeOf(a.unloadBundle(bundle, b));
  const lookup = outcomeOf(b.lookup.lookup(topic));
  await runtime.clock.advance(100);
  expect(lookup()).toBe("pending");
  await cluster.faults.broker(0).kill();
  await runtime.clock.advance(100);
  expect([move(), lookup()]).toEqual([expect.stringContaining("crashed"), expect.stringContaining("being unloaded")]);
  await runtime.clock.advance(60_000);
  expect(await cluster.admin.ownerOf(topic)).toBe(b);
});

it.each([
  ["acquires the bundle", () => vi.spyOn(b.ownership, "acquire").mockImplementationOnce(never)],
  ["loads the topic", () => vi.spyOn(b.topics, "load").mockImplementationOnce(never)],
])("sends the clients to a lookup after 30 s if the next owner freezes while it %s", async (_step, freeze) => {
  const { topic, bundle } = await topicOf(a);
  const client = await ProtocolClient.connect(runtime, a.urls.serviceUrl);
  await client.producer(topic.toString(), 1);
  freeze();
  const move = outcomeOf(a.unloadBundle(bundle, b));
  await runtime.clock.advance(29_000);
  expect(client.pendingTypes).not.toContain(CommandType.CLOSE_PRODUCER);
  await runtime.clock.advance(2_000);
  expect(client.pendingTypes).toContain(CommandType.CLOSE_PRODUCER);
  const close = (await client.next(CommandType.CLOSE_PRODUCER)) as { assignedBrokerServiceUrl?: string };
  expect(close.assignedBrokerServiceUrl).toBeUndefined();
  expect(move()).not.toBe("pending");
});

it("keeps a bundle that it has acquired again while an unload of an expired session was still running", async () => {
  const { topic, bundle } = await topicOf(a);
  const closed = Promise.withResolvers<void>();
  vi.spyOn(a.topics, "unloadAll").mockImplementationOnce(() => closed.promise);
  const unloading = a.unloadBundle(bundle);
  await runtime.clock.advance(100);
  cluster.faults.metadata.expireSession("broker-0");
  await runtime.clock.advance(10_000);
  await a.lookup.lookup(topic, true);
  await a.topics.load(topic, "never");
  closed.resolve();
  await unloading;
  expect(await b.lookup.lookup(topic, true)).toMatchObject({ kind: "redirect", broker: { brokerId: a.urls.brokerId } });
});
