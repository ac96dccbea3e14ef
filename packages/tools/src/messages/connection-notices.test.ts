import { ManualClock } from "@pulsewire/runtime";
import { expect, it, vi } from "vitest";
import { reportDisconnections } from "./connection-notices.ts";

it("reports a lasting loss of the connection once, and its end, while a reader opens", async () => {
  using printed = vi.spyOn(console, "error").mockImplementation(() => undefined);
  const clock = new ManualClock();
  const states = [false, true, false, false, false, true, true];
  using _ = reportDisconnections(
    { health: () => ({ ready: false, disconnected: states.shift() ? [] : [{}] }) as never },
    clock,
  );
  await clock.advance(14_000);
  expect(printed.mock.calls.flat()).toEqual(["Lost the connection to the cluster. Trying again.", "Connected again."]);
});
