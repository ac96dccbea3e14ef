import { expect, it, vi } from "vitest";
import { onDemand } from "./on-demand.ts";

const reversed = (bytes) => bytes.toReversed();

it("loads the code once, and is synchronous afterwards", async () => {
  const load = vi.fn(async () => reversed);
  const use = onDemand(load, () => new Error("unexpected"));
  const results = await Promise.all([use(Uint8Array.of(1, 2)), use(Uint8Array.of(3, 4))]);
  expect(results).toEqual([Uint8Array.of(2, 1), Uint8Array.of(4, 3)]);
  expect(use(Uint8Array.of(5, 6))).toEqual(Uint8Array.of(6, 5));
  expect(load).toHaveBeenCalledTimes(1);
});

it("reports a failed load with its cause, and loads again for the next call", async () => {
  const load = vi.fn(async () => reversed).mockRejectedValueOnce("offline");
  const use = onDemand(load, (cause) => new Error(`cannot load: ${cause}`));
  await expect(use(Uint8Array.of(1, 2))).rejects.toThrow("cannot load: offline");
  expect(await use(Uint8Array.of(1, 2))).toEqual(Uint8Array.of(2, 1));
});

it("does not report an error of the loaded code as a failed load", async () => {
  const corrupt = new RangeError("corrupt");
  const code = () => {
    throw corrupt;
  };
  await expect(
    onDemand(
      async () => code,
      () => new Error("cannot load"),
    )(),
  ).rejects.toBe(corrupt);
});
