import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ClassicLevel } from "classic-level";
import { expect, it, onTestFinished } from "vitest";
import { damageIn } from "./level-log-check.ts";

/** Returns the log that LevelDB writes for changes of these sizes, and where each of them starts. */
async function logOf(sizes) {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-log-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  await using level = new ClassicLevel(folder);
  await level.open();
  const read = () =>
    new Uint8Array(
      readFileSync(
        join(
          folder,
          readdirSync(folder).find((name) => name.endsWith(".log")),
        ),
      ),
    );
  const starts = [];
  for (const size of sizes) {
    starts.push(read().length);
    await level.put("key", "x".repeat(size));
  }
  return { log: read(), starts };
}

// A block has 32,768 bytes, so the large changes have two or three parts.
it.each([[[100, 0, 100]], [[100, 40_000]], [[40_000, 100]], [[70_000, 40_000]]])(
  "reports damage in each of the changes %j, except in the last one",
  async (sizes) => {
    const { log, starts } = await logOf(sizes);
    expect([damageIn(log), damageIn(log.subarray(0, -1))]).toEqual([undefined, undefined]);
    const found = starts.map((start) => damageIn(log.with(start + 10, log[start + 10] ^ 1)));
    expect(found).toEqual(starts.with(-1, undefined));
  },
);
