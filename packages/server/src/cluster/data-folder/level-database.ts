import { createReadOnlyDisk, type TemporaryFolder } from "@pulsewire/runtime/node";
import type { AbstractLevel } from "abstract-level";
import type { ClassicLevel } from "classic-level";
import { guardOf } from "./existing-folder.ts";
import { withPath } from "./path-errors.ts";

type LevelOf<K> = AbstractLevel<string | Uint8Array, K, Uint8Array>;

/** The files with the content of a database. Reading `LOCK` would release the lock. */
const CONTENT = /^(CURRENT|MANIFEST-\d+|\d+\.(log|ldb|sst))$/;

/** Copies a closed database for reading, because opening one rewrites its files. Returns false if it has none. */
export async function copyLevel(location: string, to: TemporaryFolder, subfolder?: string): Promise<boolean> {
  const names = (await createReadOnlyDisk(location).list("")).filter((name) => CONTENT.test(name));
  for (const name of names) await to.copy(`${location}/${name}`, subfolder);
  return names.length > 0;
}

/** Opens or creates a LevelDB database. Rejects with a `StorageError` if the database cannot be opened. */
export async function openLevel<K>(location: string, keyEncoding: "utf8" | "view"): Promise<LevelOf<K>> {
  // Load the only native dependency on demand, so that clusters without a data directory do not need it.
  const { ClassicLevel: Level } = await import("classic-level");
  const level: ClassicLevel<K, Uint8Array> = new Level(location, { keyEncoding, valueEncoding: "view" });
  await withPath(location, () => level.open());
  // A database is opened again after a failed write. That must not create a deleted one again.
  const guard = guardOf(location);
  await guard();
  const open = level.open.bind(level);
  level.open = (): Promise<void> => guard().then(() => open());
  return level as unknown as LevelOf<K>;
}
