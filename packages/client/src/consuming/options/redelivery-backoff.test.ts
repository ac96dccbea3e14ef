import { describe, expect, it } from "vitest";
import { ackTimeoutMsOf, multiplierRedeliveryBackoff, negativeAckDelayMs } from "./redelivery-backoff.ts";

const delayOf = (backoff) =>
  negativeAckDelayMs({ negativeAckRedeliveryBackoff: backoff, negativeAckRedeliveryDelayMs: 7 }, 1);

describe("the redelivery backoff", () => {
  it("doubles from one second to ten minutes", () => {
    const backoff = multiplierRedeliveryBackoff();
    expect([0, 1, 2, 9, 10].map(backoff)).toEqual([1000, 2000, 4000, 512_000, 600_000]);
  });

  it("can stay the same, or have no delay", () => {
    expect(multiplierRedeliveryBackoff({ minDelayMs: 5, multiplier: 1 })(9)).toBe(5);
    expect(delayOf(() => 0)).toBe(0);
  });

  it("stays within its limits for any number of redeliveries", () => {
    const backoff = multiplierRedeliveryBackoff();
    for (const n of [11, 31, 32, 63, 64, 1023, 1024, 1_000_000, 2 ** 31 - 1]) expect(backoff(n)).toBe(600_000);
    expect(multiplierRedeliveryBackoff({ minDelayMs: 0 })(2 ** 31 - 1)).toBe(0);
  });

  it.each([
    [{ minDelayMs: Number.NaN }],
    [{ minDelayMs: 10, maxDelayMs: 5 }],
    [{ multiplier: 0.5 }],
    [{ multiplier: Number.NaN }],
  ])("rejects invalid limits: %j", (options) => {
    expect(() => multiplierRedeliveryBackoff(options)).toThrow("InvalidConfiguration");
  });

  it("rounds fractions up, and takes a negative delay for none", () => {
    expect([0.2, 246.9, -20].map((delayMs) => delayOf(() => delayMs))).toEqual([1, 247, 0]);
    expect([0, 9].map(multiplierRedeliveryBackoff({ minDelayMs: 0.5, maxDelayMs: 9.5 }))).toEqual([1, 10]);
    expect(multiplierRedeliveryBackoff({ minDelayMs: -1 })(3)).toBe(0);
  });

  it("is replaced with the fixed delay if it throws or returns an invalid delay", () => {
    const wrong = [() => Number.NaN, () => undefined, () => "5" as never, () => Number.POSITIVE_INFINITY];
    expect(wrong.map((backoff) => delayOf(backoff))).toEqual([7, 7, 7, 7]);
    const throws = (): never => {
      throw new Error("on purpose");
    };
    expect([delayOf(throws), delayOf(() => 3)]).toEqual([7, 3]);
  });
});

it.each([
  [0, undefined, [undefined, undefined]],
  [500, undefined, [500, 500]],
  [500, (count) => 1000 + count, [500, 1001]],
  [0, (count) => 1000 + count, [1000, 1001]],
  [500, () => -1, [500, 500]],
  [0, () => -1, [60_000, 60_000]],
])("an ack timeout of %d with the backoff %s gives two attempts %j", (ackTimeoutMs, backoff, limits) => {
  const options = { ackTimeoutMs, ackTimeoutRedeliveryBackoff: backoff };
  expect([0, 1].map((count) => ackTimeoutMsOf(options, count))).toEqual(limits);
});
