import { CommandType } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { ClusterSnapshot } from "../../../cluster/snapshot/cluster-snapshot.ts";
import { ProtocolClient } from "../../connection/protocol-client-fixture.ts";
import { TransactionFixture } from "./transaction-fixture.ts";

const step = (weight, kind) => ({ weight, arbitrary: fc.record({ kind: fc.constant(kind), slot: fc.nat(2) }) });
const steps = fc.array(
  fc.oneof(
    step(2, "plain"),
    step(5, "send"),
    step(3, "ack"),
    step(2, "commit"),
    step(2, "abort"),
    step(1, "unload"),
    step(1, "crash"),
  ),
  { minLength: 12, maxLength: 24, size: "max" },
);

const INPUT = [..."uvwxyz"];

it("keeps the messages and acknowledgements of open, committed and aborted transactions over unloads and crashes", async () => {
  const property = fc.property(fc.constantFrom(1, 2, 1000), steps, async (snapshotEvery, sequence) => {
    await using fixture = await TransactionFixture.start({
      transactionBufferSnapshotMaxTransactionCount: snapshotEvery,
      defaultRetentionTimeInMinutes: -1,
      defaultRetentionSizeInMB: -1,
    });
    let id = 0;
    const attach = async () => {
      await fixture.client.producer("out", ++id);
      await fixture.client.consumer("in", id, {}, 0);
    };
    await fixture.client.producer("in", 1000);
    for (const letter of INPUT) await fixture.publish(1000, letter);
    await attach();

    /** The messages and acknowledgements so far, each with its transaction. */
    const [sent, acks] = [[], []];
    const slots = [];
    const hasAborted = ({ transaction }) => transaction?.end === "abort";
    const expectRead = async (topic, subscription, letters) => {
      await fixture.client.consumer(topic, 1000, { subscription });
      expect(await fixture.received(), topic).toBe(letters.join(""));
      await fixture.client.request(CommandType.CLOSE_CONSUMER, { consumerId: 1000 });
    };
    const ends = [0, 1, 2].map((slot) => ({ kind: slot === 1 ? "abort" : "commit", slot }));
    for (const [i, { kind, slot }] of [...sequence, { kind: "crash" }, ...ends, { kind: "unload" }].entries()) {
      const letter = String.fromCharCode(65 + i);
      if (kind === "send" || kind === "ack")
        slots[slot] ??= { id: await fixture.begin({ topics: ["out"], acks: ["in"] }) };
      const transaction = kind === "plain" ? undefined : slots[slot];
      if (kind === "plain" || kind === "send") {
        await fixture.publish(id, letter, transaction?.id);
        sent.push({ letter, transaction });
      } else if (kind === "ack") {
        const entryId = i % INPUT.length;
        if (acks.some((ack) => ack.entryId === entryId && !hasAborted(ack))) continue;
        expect(await fixture.acknowledge("in", id, [{ entryId }], transaction.id)).toBe("ok");
        acks.push({ entryId, transaction });
      } else if (kind === "commit" || kind === "abort") {
        if (transaction === undefined) continue;
        expect(await fixture[kind](transaction.id)).toBe("ok");
        transaction.end = kind;
        slots[slot] = undefined;
      } else {
        if (kind === "unload") for (const topic of ["in", "out"]) await fixture.unload(topic);
        else {
          await fixture.cluster.restore(ClusterSnapshot.fromBytes((await fixture.cluster.snapshot()).toBytes()));
          fixture.client = await ProtocolClient.connect(fixture.runtime, fixture.cluster.serviceUrl);
          await fixture.connect();
        }
        await attach();
        // A reader stops at the first message of an open transaction.
        const firstOpen = sent.findIndex((message) => message.transaction && !message.transaction.end);
        const visible = sent.slice(0, firstOpen < 0 ? undefined : firstOpen).filter((message) => !hasAborted(message));
        await expectRead(
          "out",
          `reader-${i}`,
          visible.map((message) => message.letter),
        );
        await expectRead(
          "in",
          "s",
          INPUT.filter((_, entryId) => acks.every((ack) => ack.entryId !== entryId || hasAborted(ack))),
        );
      }
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 2 });
});
