import { setImmediate } from "node:timers/promises";
import { createMemoryDisk } from "@pulsewire/runtime";
import { expect, test, vi } from "vitest";
import { entriesOf } from "../disk/storage-fixture.ts";
import { parseBookieSettings } from "../storage-settings.ts";
import { EntryLogs } from "./entry-logs.ts";

test("removes a write that is still running when an early sync fails", async () => {
  const logs = new EntryLogs(createMemoryDisk(), parseBookieSettings());
  await logs.write(entriesOf(1, 0, 0));
  const [{ file }] = logs.all();
  const { sizeBytes } = file;
  const append = file.append.bind(file);
  const slowAppend = vi.spyOn(file, "append").mockImplementation((bytes) => setImmediate().then(() => append(bytes)));
  vi.spyOn(file, "sync").mockRejectedValueOnce(new Error("EIO"));
  await expect(logs.write(entriesOf(1, 1, 17, "x".repeat(2 ** 20)))).rejects.toThrow("EIO");
  await slowAppend.mock.results[0].value;
  expect(file.sizeBytes).toBe(sizeBytes);
});

test("still offers the other logs for deletion after one deletion has failed", async () => {
  const disk = createMemoryDisk();
  const logs = new EntryLogs(disk, { ...parseBookieSettings(), logSizeLimit: 100 });
  for (const ledgerId of [1, 2, 3]) await logs.write(entriesOf(ledgerId, 0, 0, "x".repeat(100)));
  logs.forgetLedgers([1, 2]);
  logs.unlistDead();
  vi.spyOn(disk, "remove").mockRejectedValueOnce(new Error("EIO"));
  await expect(logs.removeUnlisted()).rejects.toThrow("EIO");
  expect(logs.hasRemovable).toBe(true);
  await logs.removeUnlisted();
  expect(logs.hasRemovable).toBe(false);
  expect(await disk.list("entry-logs")).toHaveLength(2);
});
