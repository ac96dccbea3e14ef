import { link, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createNodeDisk } from "@pulsewire/runtime/node";
import { expect, it, onTestFinished } from "vitest";
import { FIRST_CHECKPOINT, readCheckpoint, writeCheckpoint } from "./checkpoint.ts";

it("does not overwrite a checkpoint that a crash has left under both names", async () => {
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const disk = createNodeDisk(folder);
  await writeCheckpoint(disk, FIRST_CHECKPOINT);
  for (const name of ["checkpoint.new", "old"]) await link(join(folder, "checkpoint"), join(folder, name));
  const before = await readFile(join(folder, "old"), "utf8");
  await writeCheckpoint(disk, { ...FIRST_CHECKPOINT, sequence: 1 });
  expect(await readFile(join(folder, "old"), "utf8")).toBe(before);
  expect(await readCheckpoint(disk)).toMatchObject({ sequence: 1 });
});
