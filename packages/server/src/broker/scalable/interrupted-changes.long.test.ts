import { CommandType, ServerError, TopicName } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import type { Broker } from "../broker.ts";
import type { ScalableTopic } from "../resources/scalable-topics.ts";
import { deleteDrainedSegments } from "./controller/drained-segments.ts";
import { ScalableFixture } from "./scalable-topic-fixture.ts";

const topic = TopicName.parse("t");
const WHOLE = "segment://public/default/t/0000-ffff-0";

/** Kills a broker instead of the step with this number of a layout change. Returns whether the change had so many steps. */
async function splitWithCrash(fixture: ScalableFixture, controlling: Broker, step: number): Promise<boolean> {
  const { cluster } = fixture;
  let steps = 0;
  const died = new Promise<boolean>((resolve) => {
    const orDie = (object: object, method: string): void => {
      const methods = object as Record<string, (...args: unknown[]) => Promise<unknown>>;
      const original = methods[method]?.bind(object);
      methods[method] = async (...args) => {
        if (steps++ !== step) return original?.(...args);
        void cluster.faults.broker(cluster.brokers.indexOf(controlling)).kill();
        resolve(true);
        // A killed broker does nothing more.
        return new Promise(() => undefined);
      };
    };
    const { segments } = controlling.scalable;
    orDie(segments, "create");
    orDie(controlling.resources.scalableTopics, "update");
    const controller = controlling.scalable.controllers.running.get(topic.toString());
    void controller?.change({ operation: "split", segmentIds: [0] }).then(() => resolve(false));
  });
  return died;
}

it("another broker completes a split or it never happens, whenever the first one crashes", async () => {
  for (let step = 0; ; step++) {
    await using fixture = await ScalableFixture.start({}, 2);
    const { cluster, runtime } = fixture;
    await fixture.topic("PUT", "", {});
    await fixture.topic("PUT", "/subscriptions/s");
    const controlling = cluster.brokers.find((broker) => broker.scalable.controllers.running.size > 0) as Broker;
    const other = cluster.brokers.find((broker) => broker !== controlling) as Broker;
    if (!(await splitWithCrash(fixture, controlling, step))) {
      // Opens three segments twice, and updates the record twice.
      expect(step).toBe(8);
      return;
    }
    // The session of the killed broker expires.
    await runtime.clock.advance(60_000);
    const client = await fixture.connectTo(other);
    await fixture.lookUp({}, client);
    await runtime.clock.advance(10_000);
    const after = (await other.resources.scalableTopics.get(topic)) as ScalableTopic;
    expect(after.pendingChange).toBeUndefined();
    const active = Object.values(after.segments).filter(({ state }) => state === "ACTIVE");
    expect([step, active.length]).toEqual([step, step < 4 ? 1 : 2]);
    // Without its controller, another broker deletes the segments of a change that was not made.
    const controller = await other.scalable.controllers.of(topic);
    await controller.createSubscription("s", "QUEUE");
    await runtime.clock.advance(10_000);
    const used = Object.values(after.segments).map(({ segmentId }) => segmentId);
    const stored = await other.resources.topics.segments(topic);
    expect(stored.map((name) => Number(name.split("-").at(-1))).sort()).toEqual(used);
    for (const [i, name] of (active.length === 1
      ? [WHOLE]
      : ["segment://public/default/t/0000-7fff-1", "segment://public/default/t/8000-ffff-2"]
    ).entries()) {
      await client.producer(name, i);
      await client.consumer(name, i, { subscription: "s" });
      await fixture.publish(i, 0, 1, client);
      await client.next(CommandType.MESSAGE);
    }
  }
});

it("a controller deletes the segments that its predecessor creates too late", async () => {
  await using fixture = await ScalableFixture.start();
  await fixture.topic("PUT", "", {});
  const { scalable, resources } = fixture.cluster.brokers[0] as Broker;
  const controller = await scalable.controllers.of(topic);
  await controller.createSubscription("s", "QUEUE");
  await scalable.segments.create("segment://public/default/t/0000-7fff-1");
  await fixture.runtime.clock.advance(60_000);
  expect(await resources.topics.segments(topic)).toEqual([WHOLE]);
  // The next change does not use the name again.
  await controller.change({ operation: "split", segmentIds: [0] });
  expect(Object.keys(controller.current.segments)).toEqual(["0", "2", "3"]);
});

it("a controller that has been replaced changes nothing", async () => {
  await using fixture = await ScalableFixture.start();
  await fixture.topic("PUT", "", {});
  const { scalable, resources } = fixture.cluster.brokers[0] as Broker;
  const controller = await scalable.controllers.of(topic);
  scalable.controllers.sessionExpired();
  await fixture.runtime.clock.settle();
  const split = controller.change({ operation: "split", segmentIds: [0] });
  await expect(split).rejects.toMatchObject({ code: ServerError.ServiceNotReady });
  // A segment is created when it is used for the first time.
  expect(await resources.topics.segments(topic)).toEqual([]);
});

it("a split copies the subscriptions of a segment that is unloaded meanwhile", async () => {
  await using fixture = await ScalableFixture.start();
  await fixture.topic("PUT", "", {});
  await fixture.topic("PUT", "/subscriptions/s");
  const { scalable, topics } = fixture.cluster.brokers[0] as Broker;
  const controller = await scalable.controllers.of(topic);
  const segment = await scalable.segments.create(WHOLE);
  const terminate = segment.terminate.bind(segment);
  segment.terminate = async () => {
    const last = await terminate();
    await topics.unload(WHOLE);
    return last;
  };
  const split = controller.change({ operation: "split", segmentIds: [0] });
  await expect(split).rejects.toMatchObject({ code: ServerError.ServiceNotReady });
  await fixture.runtime.clock.advance(10_000);
  const segments = await scalable.segments.all(topic, Object.values(controller.current.segments));
  expect([...segments.values()].map(({ subscriptions }) => [...subscriptions.keys()])).toEqual([["s"], ["s"], ["s"]]);
});

it("a split does not keep a subscription that is deleted meanwhile", async () => {
  await using fixture = await ScalableFixture.start();
  await fixture.topic("PUT", "", {});
  await fixture.topic("PUT", "/subscriptions/s");
  await fixture.topic("PUT", "/subscriptions/deleted");
  const { scalable } = fixture.cluster.brokers[0] as Broker;
  const controller = await scalable.controllers.of(topic);
  const segment = await scalable.segments.create(WHOLE);
  const terminate = segment.terminate.bind(segment);
  segment.terminate = async () => {
    await segment.unsubscribe("deleted", undefined, true);
    return terminate();
  };
  await controller.change({ operation: "split", segmentIds: [0] });
  const segments = await scalable.segments.all(topic, Object.values(controller.current.segments));
  expect([...segments.values()].map(({ subscriptions }) => [...subscriptions.keys()])).toEqual([["s"], ["s"], ["s"]]);
});

it("completes a split although an earlier controller deletes a consumed segment in the meantime", async () => {
  await using fixture = await ScalableFixture.start({}, 2);
  const { cluster, runtime } = fixture;
  const [earlier, current] = cluster.brokers as [Broker, Broker];
  await fixture.topic("PUT", "", {});
  const controller = await current.scalable.controllers.of(topic);
  await controller.change({ operation: "split", segmentIds: [0] });
  const prune = (): ReturnType<typeof deleteDrainedSegments> => {
    const { resources, scalable } = earlier;
    const retention = { retentionTimeInMinutes: 0, retentionSizeInMB: 0 };
    return deleteDrainedSegments({
      topic,
      resources,
      segments: scalable.segments,
      retention,
      nowMs: runtime.clock.now(),
    });
  };
  const { scalableTopics } = earlier.resources;
  const update = scalableTopics.update.bind(scalableTopics);
  const [reached, continued] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  scalableTopics.update = async (...args) => {
    reached.resolve();
    await continued.promise;
    return update(...args);
  };
  const pruned = prune();
  await reached.promise;
  const { segments } = current.scalable;
  const result = segments.result.bind(segments);
  segments.result = async (segment, operation) => {
    continued.resolve();
    await pruned;
    return result(segment, operation);
  };
  await controller.change({ operation: "split", segmentIds: [1] });
  const after = await scalableTopics.get(topic);
  expect((await pruned).deleted).toEqual([]);
  expect(after?.pendingChange).toBeUndefined();
  expect(Object.values(after?.segments ?? {}).filter(({ state }) => state === "ACTIVE")).toHaveLength(3);
});

it("completes a change although the layout has changed while it was being made", async () => {
  await using fixture = await ScalableFixture.start();
  await fixture.topic("PUT", "", {});
  const [broker] = fixture.cluster.brokers as [Broker];
  const { segments, controllers } = broker.scalable;
  const result = segments.result.bind(segments);
  segments.result = async (segment, operation) => {
    segments.result = result;
    await broker.resources.scalableTopics.update(topic, (stored) => ({ ...stored, epoch: stored.epoch + 1 }));
    return result(segment, operation);
  };
  const controller = await controllers.of(topic);
  await controller.change({ operation: "split", segmentIds: [0] });
  expect(controller.current.epoch).toBe(2);
  expect(controller.current.pendingChange).toBeUndefined();
});
