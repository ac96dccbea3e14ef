import { CommandType } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { startAdminFixture } from "../../../admin/admin-fixture.ts";
import { entryOf, ProtocolClient } from "../../connection/protocol-client-fixture.ts";

/** Names that look like the properties of replicators, or like those of each object. */
const NAMES = ["p", "p_LID", "__proto__"];

const sends = fc.array(
  fc.record({
    producerId: fc.nat(NAMES.length - 1),
    /** The distance from the producer's last sequence id. The message is a duplicate unless it is positive. */
    distance: fc.constantFrom(1n, 1n, 0n, -1n, 2n ** 32n, 2n ** 53n),
    batchSize: fc.constantFrom(1n, 1n, 3n),
  }),
  { minLength: 1, maxLength: 8 },
);
const rounds = fc.array(fc.tuple(sends, fc.constantFrom("unload", "crash")), { minLength: 2, maxLength: 3 });

it("remembers the last sequence id of each producer over unloads and crashes, wherever the snapshot is", async () => {
  const property = fc.property(fc.constantFrom(1, 3, 1000), rounds, async (interval, sequence) => {
    const settings = { brokerDeduplicationEnabled: true, brokerDeduplicationEntriesInterval: interval };
    await using fixture = await startAdminFixture(settings);
    const last = NAMES.map(() => -1n);
    for (const [messages, end] of [...sequence, [[]]]) {
      const client = await ProtocolClient.connect(fixture.runtime, fixture.cluster.serviceUrl);
      for (const [id, producerName] of NAMES.entries()) {
        const { lastSequenceId = -1 } = await client.producer("t", id, { producerName });
        expect(BigInt(lastSequenceId), producerName).toBe(last[id]);
      }
      for (const { producerId, distance, batchSize } of messages) {
        const sequenceId = last[producerId] + distance;
        if (sequenceId < 0n) continue;
        const highestSequenceId = distance > 0n && batchSize > 1n ? sequenceId + batchSize - 1n : undefined;
        const entry = entryOf(sequenceId, "x", { producerName: NAMES[producerId], highestSequenceId });
        client.send(CommandType.SEND, { producerId, sequenceId, highestSequenceId }, entry);
        const { messageId } = await client.next(CommandType.SEND_RECEIPT);
        expect(messageId.entryId >= 0).toBe(distance > 0n);
        if (distance > 0n) last[producerId] = highestSequenceId ?? sequenceId;
      }
      if (end === "unload") await fixture.ask("PUT", "~/t/unload");
      else if (end === "crash") await fixture.cluster.restore(await fixture.cluster.snapshot());
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 3 });
});
