import { ServerError } from "@pulsewire/protocol";
import { beforeEach, describe, expect, it } from "vitest";
import { StorageFixture, type StorageNode } from "../../../managed-ledger/storage-fixture.ts";
import { TransactionCoordinator } from "./coordinator.ts";
import type { Participants } from "./participants.ts";

const topic = "persistent://public/default/t";
const member = { topic, subscription: "s" };

let storage: StorageFixture;
let node: StorageNode;
let events: string[];
let answer: () => Promise<void>;
let activeMax: number;
beforeEach(async () => {
  storage = await StorageFixture.start();
  node = storage.node();
  events = [];
  answer = () => Promise.resolve();
  activeMax = 0;
});

const participants: Participants = {
  prepare: async (name) => void events.push(`prepare ${name}`),
  endMessages: async (_topic, { leastSigBits }, action) => {
    events.push(`${action} messages of ${leastSigBits}`);
    await answer();
  },
  endAcknowledgements: async (_member, { leastSigBits }, action) => {
    events.push(`${action} acknowledgements of ${leastSigBits}`);
  },
};

async function open(from: StorageNode = node): Promise<TransactionCoordinator> {
  const ledger = await from.factory.open("pulsar/system/persistent/__transaction_log_0", { minRolloverMs: 0 });
  return TransactionCoordinator.open(ledger, {
    id: 0,
    clock: storage.clock,
    participants,
    activeMax: () => activeMax,
    onError: (error) => events.push((error as Error).message),
    onLost: () => events.push("lost"),
  });
}

const notFound = { code: ServerError.TransactionNotFound };

describe("a transaction coordinator", () => {
  it("notifies the topics and subscriptions of a transaction before it answers", async () => {
    const coordinator = await open();
    const id = await coordinator.begin(1000, undefined);
    await coordinator.addTopics(id, [topic]);
    await coordinator.addSubscriptions(id, [member]);
    await coordinator.end(id, "commit");
    expect(events).toEqual([`prepare ${topic}`, "commit messages of 0", "commit acknowledgements of 0"]);
    await expect(coordinator.end(id, "commit")).rejects.toMatchObject(notFound);
    await expect(coordinator.addTopics(id, [topic])).rejects.toMatchObject(notFound);
    expect(coordinator.counters).toMatchObject({ created: 1, committed: 1, aborted: 0, timedOut: 0 });
  });

  it("continues to end a transaction while a topic is unavailable, and reports the reason", async () => {
    const coordinator = await open();
    const id = await coordinator.begin(1000, undefined);
    await coordinator.addTopics(id, [topic]);
    answer = () => Promise.reject(new Error("no owner"));
    const ended = coordinator.end(id, "commit");
    await storage.clock.advance(60_000);
    expect(events.filter((event) => event.startsWith("Cannot"))).toEqual([
      `Cannot commit transaction (0,0) in ${topic}: no owner. Trying again.`,
    ]);
    answer = () => Promise.resolve();
    await storage.clock.advance(30_000);
    await ended;
  });

  it("does not claim that a transaction has ended if another broker has taken over", async () => {
    const old = await open();
    const next = await open(storage.node());
    const id = await next.begin(1000, undefined);
    await expect(old.join(id, topic)).rejects.toMatchObject({ code: ServerError.TransactionCoordinatorNotFound });
    expect(events).toEqual(["lost"]);
    await next.join(id, topic);
    await expect(next.join({ ...id, leastSigBits: 7 }, topic)).rejects.toMatchObject(notFound);
  });

  it("aborts a transaction after its timeout", async () => {
    const coordinator = await open();
    await coordinator.addTopics(await coordinator.begin(1000, undefined), [topic]);
    await storage.clock.advance(999);
    expect(coordinator.active.size).toBe(1);
    await storage.clock.advance(1);
    expect(events).toContain("abort messages of 0");
    expect(coordinator.active.size).toBe(0);
    expect(coordinator.counters).toMatchObject({ aborted: 1, timedOut: 1 });
  });

  it("rejects the opposite result while a transaction ends, and accepts the same one", async () => {
    const coordinator = await open();
    const id = await coordinator.begin(1000, undefined);
    await coordinator.addTopics(id, [topic]);
    const { promise, resolve } = Promise.withResolvers<void>();
    answer = () => promise;
    const ends = [coordinator.end(id, "commit"), coordinator.end(id, "commit")];
    await expect(coordinator.end(id, "abort")).rejects.toMatchObject({ code: ServerError.InvalidTxnStatus });
    resolve();
    await Promise.all(ends);
    expect(events.filter((event) => event.startsWith("commit"))).toHaveLength(1);
  });

  it("notifies a topic again if the topic is not available", async () => {
    const coordinator = await open();
    const id = await coordinator.begin(60_000, undefined);
    await coordinator.addTopics(id, [topic]);
    answer = () => Promise.reject(new Error("unavailable"));
    const ended = coordinator.end(id, "commit");
    await storage.clock.settle();
    answer = () => Promise.resolve();
    await storage.clock.advance(500);
    await ended;
    expect(events.filter((event) => event.startsWith("commit"))).toHaveLength(2);
  });

  it("continues on another broker with all open transactions, their timeouts and new ids", async () => {
    const first = await open();
    await first.end(await first.begin(1000, undefined), "commit");
    const id = await first.begin(1000, "role");
    await first.addTopics(id, [topic]);
    await storage.clock.advance(400);
    await first.close();
    const second = await open(storage.node());
    expect(second.get(id)).toMatchObject({ status: "OPEN", owner: "role", topics: new Set([topic]) });
    expect(await second.begin(5000, undefined)).toEqual({ mostSigBits: 0, leastSigBits: 2 });
    await storage.clock.advance(600);
    expect(events).toContain("abort messages of 1");
  });

  it("completes a commit that its previous broker has started", async () => {
    const first = await open();
    const id = await first.begin(60_000, undefined);
    await first.addTopics(id, [topic]);
    answer = () => Promise.reject(new Error("unavailable"));
    const ended = first.end(id, "commit");
    await storage.clock.settle();
    const second = open(storage.node());
    answer = () => Promise.resolve();
    await storage.clock.advance(500);
    expect((await second).active.size).toBe(0);
    // The first broker has lost the log, so the client asks the second one.
    await expect(ended).rejects.toMatchObject({ code: ServerError.TransactionCoordinatorNotFound });
    expect(events).toContain("lost");
  });

  it("never reuses an id, even if the log only contains finished transactions", async () => {
    const first = await open();
    for (let i = 0; i < 5; i++) await first.end(await first.begin(1000, undefined), "abort");
    await first.close();
    const second = await open(storage.node());
    expect(await second.begin(1000, undefined)).toMatchObject({ leastSigBits: 5 });
  });

  it("limits the number of open transactions", async () => {
    activeMax = 1;
    const coordinator = await open();
    const id = await coordinator.begin(1000, undefined);
    await expect(coordinator.begin(1000, undefined)).rejects.toMatchObject({ code: ServerError.TooManyRequests });
    await coordinator.end(id, "abort");
    await coordinator.begin(1000, undefined);
  });
});

it("ends a transaction although the broker of a topic has crashed during the first attempt", async () => {
  const coordinator = await open();
  const id = await coordinator.begin(60_000, undefined);
  await coordinator.addTopics(id, [topic]);
  answer = () => {
    answer = () => Promise.resolve();
    return new Promise(() => undefined);
  };
  const ending = coordinator.end(id, "abort");
  await storage.clock.advance(31_000);
  await ending;
  expect(events.filter((event) => event.startsWith("abort messages"))).toHaveLength(2);
});
