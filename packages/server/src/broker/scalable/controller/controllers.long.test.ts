import { TopicName } from "@pulsewire/protocol";
import { expect, it, vi } from "vitest";
import { MetadataSession } from "../../../metadata/metadata-session.ts";
import type { Broker } from "../../broker.ts";
import type { ScalableTopic } from "../../resources/scalable-topics.ts";
import { ScalableFixture } from "../scalable-topic-fixture.ts";

const topic = TopicName.parse("t");

/** Starts a controller that cannot read its topic yet, and another one after the session has expired. */
async function startTwice(fixture: ScalableFixture) {
  const [broker] = fixture.cluster.brokers as [Broker];
  await fixture.topic("PUT", "", {});
  const { controllers } = broker.scalable;
  const { scalableTopics } = broker.resources;
  const read = scalableTopics.stored.bind(scalableTopics);
  const stored: PromiseWithResolvers<ScalableTopic | undefined> = Promise.withResolvers();
  scalableTopics.stored = () => stored.promise;
  const earlier = controllers.serve(topic);
  scalableTopics.stored = read;
  controllers.sessionExpired();
  const current = await controllers.serve(topic);
  return { controllers, stored, earlier, current, read: () => read(topic) };
}

it("a broker keeps its controller when an earlier one fails to start", async () => {
  await using fixture = await ScalableFixture.start();
  const { controllers, stored, earlier, current } = await startTwice(fixture);
  stored.reject(new Error("the session has expired"));
  await expect(earlier).rejects.toThrow("expired");
  expect(await controllers.serve(topic)).toBe(current);
});

it("a broker keeps its controller when an earlier one starts late", async () => {
  await using fixture = await ScalableFixture.start();
  const { controllers, stored, earlier, current, read } = await startTwice(fixture);
  stored.resolve(await read());
  expect(await earlier).not.toBe(current);
  expect(controllers.running.get(topic.toString())).toBe(current);
});

it("a stopped broker names the scalable topic whose controller is moving", async () => {
  await using fixture = await ScalableFixture.start();
  const [broker] = fixture.cluster.brokers as [Broker];
  await fixture.topic("PUT", "", {});
  const { controllers } = broker.scalable;
  controllers.stop();
  await expect(controllers.serve(topic)).rejects.toThrow("The controller of topic://public/default/t is moving");
});

/** Elects a broker whose controller cannot start, because it cannot complete a split. */
async function failToStart(fixture: ScalableFixture) {
  const [{ scalable, resources }] = fixture.cluster.brokers as [Broker];
  await fixture.topic("PUT", "", {});
  const pendingChange = { operation: "split", segmentIds: [0] } as const;
  await resources.scalableTopics.update(topic, (stored) => ({ ...stored, pendingChange }));
  const create = vi.spyOn(scalable.segments, "create").mockRejectedValue(new Error("not enough bookies"));
  await expect(scalable.controllers.of(topic)).rejects.toThrow("bookies");
  return { controllers: scalable.controllers, resources, create };
}

it("a broker repeats the start of a controller without a further request", async () => {
  await using fixture = await ScalableFixture.start();
  const { controllers, resources, create } = await failToStart(fixture);
  await fixture.runtime.clock.advance(5000);
  create.mockRestore();
  const attempts = vi.spyOn(controllers, "of");
  await fixture.runtime.clock.advance(2000);
  await attempts.mock.results[0]?.value;
  expect(controllers.running.size).toBe(1);
  expect((await resources.scalableTopics.get(topic))?.epoch).toBe(1);
});

it("a closing broker resigns although its controller has not started", async () => {
  await using fixture = await ScalableFixture.start();
  const { controllers } = await failToStart(fixture);
  await controllers.close();
  await fixture.runtime.clock.advance(5000);
  expect(await controllers.locate(topic)).toBeUndefined();
});

it("a broker stops repeating the start when the topic is deleted", async () => {
  await using fixture = await ScalableFixture.start();
  const { controllers, resources } = await failToStart(fixture);
  await resources.scalableTopics.update(topic, (stored) => ({ ...stored, deleted: true }));
  const attempts = vi.spyOn(controllers, "of");
  await fixture.runtime.clock.advance(10_000);
  expect(attempts).toHaveBeenCalledTimes(1);
});

it("a broker that closes during its election resigns", async () => {
  await using fixture = await ScalableFixture.start();
  const [{ scalable }] = fixture.cluster.brokers as [Broker];
  await fixture.topic("PUT", "", {});
  using put = vi.spyOn(MetadataSession.prototype, "put");
  put.mockImplementationOnce(async function (this: MetadataSession, ...args) {
    await scalable.controllers.close();
    return this.put(...args);
  });
  await expect(scalable.controllers.of(topic)).rejects.toThrow("is moving");
  expect(await scalable.controllers.locate(topic)).toBeUndefined();
});

it("a broker that closes during a retry resigns", async () => {
  await using fixture = await ScalableFixture.start();
  const { controllers, resources } = await failToStart(fixture);
  const stored = await resources.scalableTopics.stored(topic);
  const reading = Promise.withResolvers();
  vi.spyOn(resources.scalableTopics, "stored").mockReturnValue(reading.promise);
  await fixture.runtime.clock.advance(2000);
  await controllers.close();
  reading.resolve(stored);
  await fixture.runtime.clock.settle();
  expect(await controllers.locate(topic)).toBeUndefined();
});

it.each([
  { isNotified: true, withinMs: 2000 },
  { isNotified: false, withinMs: 61_000 },
])("a controller completes a change that the previous one stores late: %o", async ({ isNotified, withinMs }) => {
  await using fixture = await ScalableFixture.start();
  const [{ scalable, resources }] = fixture.cluster.brokers as [Broker];
  await fixture.topic("PUT", "", {});
  const controller = await scalable.controllers.of(topic);
  if (!isNotified) vi.spyOn(controller, "reload").mockResolvedValue(true);
  const pendingChange = { operation: "split", segmentIds: [0] } as const;
  await resources.scalableTopics.update(topic, (stored) => ({ ...stored, pendingChange }));
  await fixture.runtime.clock.advance(withinMs);
  // Waits for the controller's earlier work, and deletes the sealed segment.
  await controller.prune();
  const after = await resources.scalableTopics.get(topic);
  expect([after?.pendingChange, Object.keys(after?.segments ?? {})]).toEqual([undefined, ["1", "2"]]);
});
