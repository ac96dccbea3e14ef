import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { messageIdFrom, messageIdJson } from "../admin/resources/message-id-json.ts";
import { coreId, MessageId as OfficialId, wrapId } from "../compat/message-id.ts";
import { MessageId } from "./message-id.ts";

describe("a message id", () => {
  it("keeps the parts that each of its forms has", async () => {
    const long = fc.oneof(fc.constantFrom(-1, 0, 127, 128, 2 ** 32, 2 ** 53 - 1), fc.nat());
    const place = fc.record({ ledgerId: long, entryId: long });
    const batch = fc.constantFrom([-1, 0], [0, 0], [0, 1], [127, 128], [151, 200]);
    const first = fc.option(place, { nil: undefined, freq: 2 });
    const property = fc.property(place, fc.constantFrom(-1, 0, 3), batch, first, (last, partition, batch, first) => {
      const [batchIndex, batchSize] = batch;
      const fields = { ...last, partition, batchIndex, batchSize };
      const chunks = first && [first, { ledgerId: 1, entryId: 2 }, last];
      const id = new MessageId(last.ledgerId, last.entryId, partition, batchIndex, batchSize, "orders", chunks);
      for (const copy of [MessageId.fromBytes(id.toBytes()), coreId(OfficialId.deserialize(wrapId(id).serialize()))])
        expect([copy.toJSON(), copy.chunks]).toEqual([fields, first && [first, last]]);
      expect(MessageId.of(JSON.parse(JSON.stringify(id))).toJSON()).toEqual({ ...fields, topic: "orders" });

      const json = { ...last, partitionIndex: partition, batchIndex };
      expect([messageIdJson(id), messageIdFrom({ ...json, batchSize }).toJSON()]).toEqual([json, fields]);
      const numbers = ({ ledgerId, entryId }) => [ledgerId, entryId, partition, batchIndex];
      const places = first ? [first, last] : [last];
      expect(`${id}`).toBe(
        numbers(last)
          .slice(0, batchIndex < 0 ? 3 : 4)
          .join(":"),
      );
      expect(`${wrapId(id)}`).toBe(places.map((part) => `(${numbers(part)})`).join(";"));
    });
    await fc.assert(property, { seed: 1, numRuns: 40 });
  });

  it("is deeply equal to an id of the same message without a topic, but not to that of another message", () => {
    const fields = { ledgerId: 11, entryId: 0, batchIndex: 1 };
    const id = MessageId.of({ ...fields, batchSize: 2, topic: "persistent://public/default/orders" });
    expect(id).toStrictEqual(MessageId.of(fields));
    for (const other of [{ ledgerId: 12 }, { entryId: 1 }, { partition: 0 }, { batchIndex: 0 }])
      expect(id).not.toEqual(MessageId.of({ ...fields, ...other }));
  });

  it("can be `earliest` or `latest`, even after it has been serialized", () => {
    for (const id of [MessageId.earliest, MessageId.latest]) expect(MessageId.fromBytes(id.toBytes())).toEqual(id);
  });

  it("is ordered by ledger, entry, partition and index", () => {
    const ids = [
      MessageId.earliest,
      MessageId.of({ ledgerId: 1, entryId: 9, batchIndex: 5 }),
      MessageId.of({ ledgerId: 2, entryId: 0 }),
      MessageId.of({ ledgerId: 2, entryId: 0, batchIndex: 1 }),
      MessageId.of({ ledgerId: 2, entryId: 1 }),
      MessageId.latest,
    ];
    for (let i = 1; i < ids.length; i++) {
      expect(ids[i - 1]?.compareTo(ids[i] as MessageId)).toBeLessThan(0);
      expect(ids[i]?.compareTo(ids[i - 1] as MessageId)).toBeGreaterThan(0);
    }
  });

  it("is rejected for numbers that no message can have", () => {
    const bad: unknown[] = [
      { ledgerId: 10n, entryId: 1 },
      { ledgerId: "1", entryId: 1 },
      { ledgerId: 1, entryId: Number.NaN },
      { ledgerId: 1.5, entryId: 1 },
      { ledgerId: -2, entryId: 1 },
      { ledgerId: 1, entryId: 1, batchIndex: 1e9, batchSize: 3 },
      { ledgerId: 1, entryId: 1, batchIndex: 0, batchSize: 1e12 },
      { ledgerId: 1, entryId: 1, topic: 5 },
      undefined,
      null,
    ];
    for (const fields of bad) {
      expect(() => MessageId.of(fields as { ledgerId: number; entryId: number })).toThrow(/^InvalidConfiguration/);
    }
  });

  it("is rejected for invalid bytes", () => {
    expect(() => MessageId.fromBytes(Uint8Array.of(8, 255))).toThrow(/^ProtocolViolation/);
  });
});
