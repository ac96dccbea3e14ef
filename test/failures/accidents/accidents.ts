// What can happen to a file or a folder of a data directory.
import { cpSync, existsSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Random } from "@pulsewire/runtime";
import { filesBelow } from "./files.ts";

export const KINDS = ["deleted", "cut", "changed", "zeroed", "older", "foreign", "backup over"] as const;

/** Most accidents hit the files with messages. */
const TARGETS = [/\.journal$/, /\.journal$/, /entry-logs/, /entry-logs/, /checkpoint|VERSION/, /^bookies/, /./];

/**
 * Damages a directory, and returns the relative path of the damage.
 * @param source The directory that has the older, foreign or backed-up files.
 */
export function befall(kind: (typeof KINDS)[number], folder: string, source: string, random: Random): string {
  if (kind === "backup over") return copyOver(folder, source, random);
  const isReplaced = kind === "older" || kind === "foreign";
  const all = filesBelow(folder).filter(
    (name) =>
      !/LO(CK|G)/.test(name) &&
      statSync(join(folder, name)).size > 0 &&
      (!isReplaced || existsSync(join(source, name))),
  );
  const target = TARGETS[random.integer(TARGETS.length)];
  const names = all.some((name) => target.test(name)) ? all.filter((name) => target.test(name)) : all;
  let name = names[random.integer(names.length)];
  if (isReplaced || kind === "deleted") {
    while (name.includes("/") && random.integer(4) === 0) name = dirname(name);
    rmSync(join(folder, name), { recursive: true });
    if (isReplaced) cpSync(join(source, name), join(folder, name), { recursive: true });
    return name;
  }
  const path = join(folder, name);
  const bytes = readFileSync(path);
  const usedBytes = Math.max(1, bytes.findLastIndex((byte) => byte !== 0) + 1);
  const near = random.integer(Math.min(usedBytes, 100));
  const at = [near, usedBytes - 1 - near][random.integer(6)] ?? random.integer(usedBytes);
  if (kind === "cut") truncateSync(path, at);
  else if (kind === "zeroed") writeFileSync(path, bytes.fill(0, at, Math.min(bytes.length, at + 4096)));
  else writeFileSync(path, bytes.with(at, bytes[at] ^ (1 << random.integer(8))));
  return name;
}

/** Copies the files of a backup over a directory, as `cp -r` does. The files that the backup lacks stay. */
function copyOver(folder: string, backup: string, random: Random): string {
  const parts = ["", "", "bookies", "bookies", "bookies/0", "bookies/0/index", "bookies/0/entry-logs"];
  const names = parts.filter((name) => existsSync(join(backup, name)));
  const name = names[random.integer(names.length)];
  cpSync(join(backup, name), join(folder, name), { recursive: true });
  return name || "metadata and all else";
}
