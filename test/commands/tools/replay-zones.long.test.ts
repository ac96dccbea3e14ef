// Only a process of its own can change its time zone.
import { expect, it, onTestFinished, vi } from "vitest";
import { inWorld } from "../../oracles/world.ts";

it.each([
  ["2999-01-02", "2999-01-02T00:00"],
  ["2999-01-02 06:00", "2999-01-02T00:30"],
])("reads --since %s in India as %s in UTC", (since, time) => {
  vi.stubEnv("TZ", "Asia/Kolkata");
  onTestFinished(() => void vi.unstubAllEnvs());
  return inWorld({}, async ({ admin, command }) => {
    await admin.subscriptions.create("orders", "billing");
    const { text } = await command(["replay", "orders", "-s", "billing", "--since", since]);
    expect(text).toContain(`${time}:00.000Z is in the future`);
  });
});
