import { type Command, CommandType } from "@pulsewire/protocol";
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

  it("stay correct if more batches are open than the client remembers", async () => {
    const sent: Command[] = [];
    const connection = { send: (command: Command) => void sent.push(command) } as unknown as Connection;
    const tracker = new AckTracker({
      clock: new ManualClock(),
      consumerId: 1,
      topic: "t",
      groupTimeMs: 0,
      groupSize: 1000,
      batchIndexAckEnabled: true,
      receiptEnabled: false,
      connection: () => connection,
    });
    const place = (entryId: number, batchIndex: number) => ({ ledgerId: 1, entryId, batchIndex, batchSize: 3 });
    // Acknowledge only the first message of each batch. The others belong to another consumer.
    for (let entryId = 0; entryId < 10_100; entryId++) await tracker.acknowledge(place(entryId, 0));
    sent.length = 0;
    await tracker.acknowledge(place(0, 1));
    await tracker.acknowledge(place(10_099, 1));
    // The tracker no longer remembers entry 0, so it sends only the new index, and the broker merges it.
    expect(sent).toMatchObject([
      { type: CommandType.ACK, body: { messageId: [{ ledgerId: 1, entryId: 0, ackSet: [{ low: 5, high: 0 }] }] } },
      { type: CommandType.ACK, body: { messageId: [{ ledgerId: 1, entryId: 10_099, ackSet: [{ low: 4, high: 0 }] }] } },
    ]);
  });
});
