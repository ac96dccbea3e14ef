import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { AckSet, hasBit } from "./ack-set.ts";

describe("an ack set", () => {
  it("has one bit for each unacknowledged message, lowest index first", () => {
    const set = new AckSet(1, 2, 70);
    set.acknowledge(0);
    set.acknowledge(33);
    set.acknowledge(69);
    expect(set.toBits()).toEqual([
      { low: 0xfffffffe, high: 0xfffffffd },
      { low: 0b011111, high: 0 },
    ]);
    expect([0, 1, 33, 68, 69, 70, 700].map((i) => hasBit(set.toBits(), i))).toEqual([
      false,
      true,
      false,
      true,
      false,
      false,
      false,
    ]);
  });

  it("has the bits of the messages that a list of the unacknowledged ones has", async () => {
    const sizes = fc.constantFrom(1, 2, 31, 32, 33, 63, 64, 65, 96, 128, 129);
    const property = fc.property(
      sizes,
      fc.array(fc.tuple(fc.integer({ min: -3, max: 130 }), fc.nat(3))),
      (size, acks) => {
        const set = new AckSet(1, 2, size);
        let open = [...Array(size).keys()];
        for (const [number, kind] of acks) {
          const index = (number + 3 * size) % size;
          if (kind === 0) set.acknowledgeUpTo(index);
          else set.acknowledge(index);
          open = open.filter((i) => (kind === 0 ? i > index : i !== index));
        }
        const [all, bits] = [[...Array(size + 70).keys()], set.toBits()];
        const whole = bits.reduceRight((sum, { low, high }) => (sum << 64n) + (BigInt(high) << 32n) + BigInt(low), 0n);
        expect(whole).toBe(open.reduce((sum, i) => sum + 2n ** BigInt(i), 0n));
        expect([bits.length, set.complete]).toEqual([Math.ceil(size / 64), open.length === 0]);
        expect(`${all.filter((i) => hasBit(bits, i))} ${all.filter((i) => !set.isAcknowledged(i))}`).toBe(
          `${open} ${open}`,
        );
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 50 });
  });
});
