import { join } from "node:path";
import { expect, it } from "vitest";
import { runSync } from "./program.ts";

const home = join(import.meta.dirname, "../interop/real-pulsar");

it.skipIf(process.platform === "win32")("gives a real bookie only the last value of each setting", () => {
  const input = "journalSyncData=true\n# journalSyncData=false\n\njournalMaxSizeMB = 8\ntoken=a==\nempty=1\nempty=";
  const script = '. "$0/env.sh"; cat "$0/conf/base.conf" - | last_values';
  const lines = runSync("bash", ["-c", script, home], { input }).split("\n");
  expect(lines.filter((line) => /bindAddress|journalSyncData|journalMaxSizeMB|token|empty/.test(line))).toEqual([
    "bindAddress=127.0.0.1",
    "journalSyncData=true",
    "journalMaxSizeMB = 8",
    "token=a==",
    "empty=",
  ]);
});
