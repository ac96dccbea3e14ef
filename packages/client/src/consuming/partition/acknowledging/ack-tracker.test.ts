import type { Command, CommandAck } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import type { Connection } from "../../../connection/connection.ts";
import { acks, start, take } from "../../../testing/consumer-fixture.ts";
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

const place = (entryId: number, batchIndex: number) => ({ ledgerId: 1, entryId, batchIndex, batchSize: 2 });

/** Acknowledges the first message of 10,100 batches. `sent` has the ids of later commands. */
function withOpenBatches() {
  const sent: unknown[] = [];
  const send = ({ body }: Command) => void sent.push((body as CommandAck).messageId);
  const tracker = new AckTracker({
    clock: new ManualClock(),
    consumerId: 1,
    topic: "t",
    groupTimeMs: 0,
    groupSize: 1000,
    batchIndexAckEnabled: true,
    receiptEnabled: false,
    connection: () => ({ send }) as unknown as Connection,
  });
  for (let entryId = 0; entryId < 10_100; entryId++) void tracker.acknowledge(place(entryId, 0));
  sent.length = 0;
  return { tracker, sent };
}
