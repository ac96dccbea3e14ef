import { expect, it } from "vitest";
import { Serial } from "./serial.ts";

it("starts a task after the previous one has failed, and reports each result to its caller", async () => {
  const serial = new Serial();
  const events: string[] = [];
  const gate = Promise.withResolvers<void>();
  const first = serial.run(() => gate.promise.finally(() => events.push("first ends")));
  const second = serial.run(async () => events.push("second starts"));
  const idle = serial.idle.then(() => events.push("idle"));
  gate.reject(new Error("failed"));
  await expect(first).rejects.toThrow("failed");
  await idle;
  expect(await second).toBe(2);
  expect(events).toEqual(["first ends", "second starts", "idle"]);
});
