import { type Command, type CommandAck, CommandType } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import type { Connection } from "../../../connection/connection.ts";
import { acks, start, take } from "../../../testing/consumer-fixture.ts";
import { startFixture } from "../../../testing/fixture.ts";
import { AckTracker } from "./ack-tracker.ts";

describe("acknowledgements in incomplete batches", () => {
  it("count towards the maximum size of a group", async () => {
    const fixture = await start({ type: "Shared", maxAcknowledgmentGroupSize: 3, acknowledgmentGroupTimeMs: 60_000 });
    for (let entryId = 0; entryId < 4; entryId++) fixture.broker.deliver({ entryId, texts: ["a", "b"] });
    const messages = await take(fixture.consumer, 8);
    for (const message of messages.filter((m) => m.messageId.batchIndex === 0)) {
      await fixture.consumer.acknowledge(message);
    }
    await fixture.settle();
    expect(acks(fixture)).toEqual([["individual", "0/2", "1/2", "2/2"]]);
  });

  it("complete their batches however many are open, because a broker may ignore partial acknowledgements", async () => {
    const { tracker, sent } = withOpenBatches();
    await tracker.acknowledge(place(0, 1));
    expect(sent).toEqual([[{ ledgerId: 1, entryId: 0 }]]);
  });

  it("are forgotten beyond a limit once their batches have returned to the broker", async () => {
    const { tracker, sent } = withOpenBatches();
    tracker.onReturned();
    await tracker.acknowledge(place(0, 1));
    await tracker.acknowledge(place(10_099, 1));
    expect(sent).toEqual([
      [{ ledgerId: 1, entryId: 0, ackSet: [{ low: 1, high: 0 }] }],
      [{ ledgerId: 1, entryId: 10_099 }],
    ]);
  });

  it.each([
    ["survive an orderly unload once their batch is complete", [0, 1], false],
    ["are dropped in an orderly unload while their batch is incomplete", [0], true],
  ])("%s", (_, indexes, isDropped) => {
    const tracker = trackerOn(undefined);
    for (const index of indexes) void tracker.acknowledge(place(0, index));
    expect([tracker.dropAfterLoss(true), tracker.pending]).toEqual([isDropped, !isDropped]);
  });

  it("are not delivered again by a broker that ignores them", async () => {
    const fixture = await start({ type: "Shared", negativeAckRedeliveryDelayMs: 10 });
    const { broker, consumer, clock, drain } = fixture;
    broker.deliver({ entryId: 0, texts: ["a", "b"] });
    await consumer.acknowledge(await consumer.receive());
    consumer.negativeAcknowledge(await consumer.receive());
    await clock.advance(10);
    broker.deliver({ entryId: 0, texts: ["a", "b"], redeliveryCount: 1 });
    expect(await drain()).toEqual(["b"]);
  });

  it.each([true, false])("never include a message that the broker has left out, with indexes %s", async (enabled) => {
    const fixture = await start({ type: "Shared", batchIndexAckEnabled: enabled });
    // An open transaction of another consumer holds "a".
    fixture.broker.deliver({ entryId: 0, texts: ["a", "b"], ackSet: [{ low: 2, high: 0 }] });
    await fixture.consumer.acknowledge(await fixture.consumer.receive());
    await fixture.clock.advance(100);
    expect(acks(fixture)).toEqual([["individual", "0/1"]]);
  });
});

describe("acknowledgements of several topics", () => {
  /** Acknowledges one message every 30 ms, on the topics with these indexes. */
  async function acknowledgeOn(indexes: readonly number[]) {
    const fixture = await startFixture();
    const { broker, client, clock } = fixture;
    const consumer = await client.subscribe({ topics: ["a", "b"], subscription: "s", maxAcknowledgmentGroupSize: 2 });
    const ids = broker.of(CommandType.SUBSCRIBE).map(({ consumerId }) => consumerId);
    for (const [entryId, index] of indexes.entries()) {
      broker.deliver({ consumerId: ids[index] as number, entryId, texts: ["x"] });
      await consumer.acknowledge(await consumer.receive());
      await clock.advance(30);
    }
    return fixture;
  }

  it("leave together when the first one is due", async () => {
    const fixture = await acknowledgeOn([0, 1]);
    await fixture.clock.advance(39);
    expect(acks(fixture)).toEqual([]);
    await fixture.clock.advance(1);
    expect(acks(fixture)).toEqual([
      ["individual", "0"],
      ["individual", "1"],
    ]);
  });

  it("leave in time after another topic has sent a full group", async () => {
    const fixture = await acknowledgeOn([0, 1, 0]);
    expect(acks(fixture)).toEqual([["individual", "0", "2"]]);
    await fixture.clock.advance(10);
    expect(acks(fixture).at(-1)).toEqual(["individual", "1"]);
  });
});

const place = (entryId: number, batchIndex: number) => ({ ledgerId: 1, entryId, batchIndex, batchSize: 2 });

/** Acknowledges the first message of 10,100 batches. `sent` has the ids of later commands. */
function withOpenBatches() {
  const sent: unknown[] = [];
  const send = ({ body }: Command) => void sent.push((body as CommandAck).messageId);
  const tracker = trackerOn({ send } as unknown as Connection);
  for (let entryId = 0; entryId < 10_100; entryId++) void tracker.acknowledge(place(entryId, 0));
  sent.length = 0;
  return { tracker, sent };
}

function trackerOn(connection: Connection | undefined): AckTracker {
  return new AckTracker({
    clock: new ManualClock(),
    consumerId: 1,
    topic: "t",
    timer: undefined,
    groupSize: 1000,
    batchIndexAckEnabled: true,
    receiptEnabled: false,
    connection: () => connection,
  });
}
