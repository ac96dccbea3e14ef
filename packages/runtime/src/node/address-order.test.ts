import { expect, it } from "vitest";
import { AddressOrder } from "./address-order.ts";

it.each([
  [10_000, 2000],
  [60_001, 12_001],
  [100, 250],
  [Number.POSITIVE_INFINITY, 2 ** 31 - 1],
])("of a time limit of %d ms, each address gets %d ms to accept a connection", (timeoutMs, attemptMs) => {
  expect(new AddressOrder().optionsFor(6650, timeoutMs)).toEqual({ autoSelectFamilyAttemptTimeout: attemptMs });
});
