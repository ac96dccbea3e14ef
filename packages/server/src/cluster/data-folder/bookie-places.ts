import type { Disk } from "@pulsewire/runtime";
import { createReadOnlyDisk } from "@pulsewire/runtime/node";
import { CHECKPOINT_PATH } from "../../bookkeeper/bookie/checkpoint/checkpoint.ts";
import { readCookie, writeCookie } from "../../bookkeeper/bookie/disk/cookie.ts";
import { ENTRY_LOG_FOLDER } from "../../bookkeeper/bookie/entry-log/entry-log.ts";
import { JOURNAL_FOLDER } from "../../bookkeeper/bookie/journal/journal-file.ts";
import { isContent } from "../../folder-content.ts";

/** Lists the bookies of the cluster, so that a bookie whose folder is lost or unfinished starts again. */
const MEMBERS_FILE = "MEMBERS";

/** The numbers of the bookie folders in a data directory. */
export interface StoredPlaces {
  readonly withData: readonly number[];
  /** All bookies of the cluster, those with data first. */
  readonly members: readonly number[];
  /** The lowest number above all that were ever used. */
  readonly next: number;
}

/** @param journals The disk that contains the journals. Default: the data directory. */
export async function readPlaces(disk: Disk, journals: Disk = disk): Promise<StoredPlaces> {
  const names = [...(await disk.list("bookies")), ...(await journals.list("bookies"))];
  const known = new Set(names.filter((name) => /^\d+(\.end)?$/.test(name)).map((name) => Number.parseInt(name, 10)));
  const withData: number[] = [];
  const lost: number[] = [];
  for (const place of known) {
    const folder = `bookies/${place}`;
    if (await hasData(disk, journals, folder)) withData.push(place);
    // The folder of a decommissioned bookie keeps its cookie.
    else if (!(await disk.list(folder)).some(isContent)) lost.push(place);
  }
  const members = [...new Set([...withData, ...((await listedMembers(disk)) ?? lost)])];
  return { withData, members, next: Math.max(-1, ...known, ...members) + 1 };
}

/** Returns the number of bookies in a data directory. Returns 0 for an unreadable one, whose error the start reports. */
export function countBookies(path: string): Promise<number> {
  return readPlaces(createReadOnlyDisk(path)).then(
    ({ members }) => members.length,
    () => 0,
  );
}

/** Stores the list of bookies if it has changed. The data directory must be locked. */
export async function writeMembers(disk: Disk, places: readonly number[]): Promise<void> {
  const bookies = places.join();
  if ((await listedMembers(disk))?.join() !== bookies) await writeCookie(disk, MEMBERS_FILE, { bookies });
}

/** Returns undefined if the list is damaged or missing, as in backups and in the directories of earlier versions. */
async function listedMembers(disk: Disk): Promise<number[] | undefined> {
  const listed = String((await readCookie(disk, MEMBERS_FILE, "").catch(() => undefined))?.bookies);
  return /^\d+(,\d+)*$/.test(listed) ? listed.split(",").map(Number) : undefined;
}

/** Returns true also for an unreadable folder, so that no other bookie uses that folder. */
async function hasData(disk: Disk, journals: Disk, folder: string): Promise<boolean> {
  try {
    if ((await disk.list(folder)).includes(CHECKPOINT_PATH)) return true;
    if ((await disk.list(`${folder}/${ENTRY_LOG_FOLDER}`)).some(isContent)) return true;
    return (await journals.list(`${folder}/${JOURNAL_FOLDER}`)).some(isContent);
  } catch {
    // Ignore the error here. The bookie reports it when it starts.
    return true;
  }
}
