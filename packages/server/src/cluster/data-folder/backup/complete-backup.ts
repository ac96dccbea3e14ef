import type { Clock, Disk } from "@pulsewire/runtime";
import { createNodeDisk, removeAll } from "@pulsewire/runtime/node";
import {
  CHECKPOINT_COPY_PATH,
  readCheckpoint,
  writeCheckpoint,
} from "../../../bookkeeper/bookie/checkpoint/checkpoint.ts";
import { ENTRY_LOG_FOLDER } from "../../../bookkeeper/bookie/entry-log/entry-log.ts";
import { JOURNAL_FOLDER } from "../../../bookkeeper/bookie/journal/journal-file.ts";
import { INDEX_FOLDER } from "../bookie-index.ts";
import type { CheckReport } from "../damage/check-report.ts";
import { EndMark, type Place } from "../end-mark.ts";
import { DATA_FOLDER, filesIn, type Manifest, writeManifest } from "./manifest.ts";

/** Removes what healing has added to the data of a backup, which has neither journals nor an owner in its checkpoints. */
export async function tidyHealed(root: string, places: readonly number[], clock: Clock): Promise<void> {
  for (const place of places) {
    const disk = createNodeDisk(`${root}/bookies/${place}`);
    const checkpoint = await readCheckpoint(disk);
    if (checkpoint === undefined) continue;
    const mark = { fileId: checkpoint.mark.fileId + 1, offset: 0 };
    await disk.remove(CHECKPOINT_COPY_PATH);
    await writeCheckpoint(disk, { ...checkpoint, mark, owner: undefined, awaited: undefined });
    await writeEnd(createNodeDisk(root), clock, `bookies/${place}.end`, [mark.fileId, mark.offset]);
    for (const path of [`bookies/${place}/${JOURNAL_FOLDER}`, `bookie-${place}.end`])
      await removeAll(`${root}/${path}`);
  }
}

/** Writes the list of a backup's files, with the topics for which a check has found losses. */
export async function completeBackup(
  folder: string,
  places: readonly number[],
  { server, cluster, timeMs }: Pick<Manifest, "server" | "cluster" | "timeMs">,
  { topics }: CheckReport,
): Promise<Manifest> {
  const files = await filesIn(createNodeDisk(`${folder}/${DATA_FOLDER}`), foldersOf(places));
  const damagedTopics = topics.filter(({ status }) => status === "lost").map(({ topic }) => topic);
  const manifest = { server, cluster, timeMs, files, ...(damagedTopics.length > 0 && { damagedTopics }) };
  const disk = createNodeDisk(folder);
  await disk.syncFolder("");
  await writeManifest(disk, manifest);
  return manifest;
}

/** Returns all folders in the data of a backup. */
export function foldersOf(places: readonly number[]): string[] {
  const parts = ["", `/${ENTRY_LOG_FOLDER}`, `/${INDEX_FOLDER}`];
  return ["", "metadata", "bookies", ...places.flatMap((place) => parts.map((part) => `bookies/${place}${part}`))];
}

export async function writeEnd(disk: Disk, clock: Clock, path: string, place: Place): Promise<void> {
  const mark = new EndMark({ disk, path, clock });
  await mark.begin(place);
  await mark.close();
}
