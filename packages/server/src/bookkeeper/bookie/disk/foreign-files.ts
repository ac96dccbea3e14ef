import type { Disk, DiskFile } from "@pulsewire/runtime";
import { entryLogPath, isForeignLog, listEntryLogs } from "../entry-log/entry-log.ts";
import { isOtherOwner, ownerTag } from "../file-owner.ts";
import { journalPath, listJournalFiles } from "../journal/journal-file.ts";
import { readGroupOrigin } from "../journal/journal-group.ts";
import { fileDamage } from "../storage-error.ts";
import type { DiskLedgerStorageOptions } from "./disk-storage-options.ts";

/**
 * Renames the journals and entry logs that name another owner, and reports them. The bookie then neither serves nor
 * deletes them, and misses its own files as usual.
 */
export async function setForeignFilesAside(options: DiskLedgerStorageOptions): Promise<void> {
  const { disk, owner, logOwner, onDamage } = options;
  if (owner === undefined) return;
  const examine = async (path: string, isForeign: (file: DiskFile) => Promise<boolean>): Promise<void> => {
    const file = await disk.open(path);
    if (!(await isForeign(file).finally(() => file.close()))) return;
    await disk.rename(path, await unusedPath(disk, `${path}.foreign`));
    onDamage?.(fileDamage(path, "the file belongs to another bookie or cluster, and is not used"));
  };
  for (const id of await listJournalFiles(disk)) {
    await examine(journalPath(id), async (file) =>
      isOtherOwner((await readGroupOrigin(file, id))?.owner, ownerTag(owner)),
    );
  }
  for (const id of await listEntryLogs(disk)) {
    await examine(entryLogPath(id), (file) => isForeignLog(file, ownerTag(logOwner)));
  }
}

async function unusedPath(disk: Disk, path: string): Promise<string> {
  const [folder = "", name = ""] = path.split("/");
  const names = await disk.list(folder);
  for (let n = 1; ; n++) if (!names.includes(`${name}-${n}`)) return `${path}-${n}`;
}
