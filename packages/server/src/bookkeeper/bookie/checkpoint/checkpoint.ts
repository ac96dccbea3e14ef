import { crc32c } from "@pulsewire/protocol";
import type { Disk } from "@pulsewire/runtime";
import type { EntryRanges } from "../../wire/entry-ranges.ts";
import type { EntryLogSnapshot } from "../entry-log/entry-log.ts";
import { isOtherOwner, NO_OWNER } from "../file-owner.ts";
import type { JournalMark } from "../journal/journal-file.ts";
import type { JournalPart } from "../journal/journal-replay.ts";
import type { LedgerSnapshot } from "../ledgers/ledger-table.ts";
import { replaceFile } from "../replace-file.ts";
import { type Damage, fileDamage, StorageError } from "../storage-error.ts";

/**
 * Records which part of the journal has been written to the entry logs and the index. Also contains state that is
 * stored nowhere else.
 */
export interface Checkpoint {
  /** Number of the checkpoint. Each checkpoint increments it. */
  readonly sequence: number;
  /** The position from which the journal is replayed. All earlier entries are in the entry logs. */
  readonly mark: JournalMark;
  readonly logs: readonly EntryLogSnapshot[];
  readonly ledgers: readonly LedgerSnapshot[];
  /** See `LedgerTable`. */
  readonly limboByDefault: boolean;
  /** See `LedgerTable`. Omitted if the replay starts in that journal file or a later one. */
  readonly limboEndsFrom?: number;
  readonly awaited?: AwaitedFiles | undefined;
  /** The bookie and its cluster. Missing in backups, and in the checkpoints of releases up to 0.2.0. */
  readonly owner?: number | undefined;
}

/**
 * The missing and damaged files that have put ledgers in limbo. An operator can put them back, so the bookie neither
 * appends to them nor reuses their names. The property names are part of the checkpoint's format.
 */
export interface AwaitedFiles {
  readonly journals: readonly JournalPart[];
  /** The logs as they were before their damage. */
  readonly logs: readonly EntryLogSnapshot[];
  /** Whether nothing else is lost, so that the limbo ends when all of them are back. */
  readonly isAll: boolean;
  /**
   * The entries that some of the logs have lost, while a start salvages them. A start that continues the salvage cannot ask
   * the index, which may have been rebuilt without them.
   */
  readonly lostEntries?: readonly (readonly [logId: number, entries: EntriesByLedger])[];
}

export type EntriesByLedger = readonly (readonly [ledgerId: number, ids: EntryRanges])[];

/** A checkpoint as stored in its file. The property names are part of the file format. */
interface StoredCheckpoint extends Pick<Checkpoint, "sequence" | "mark" | "logs" | "ledgers" | "awaited" | "owner"> {
  readonly damaged: boolean;
  readonly doubtsFrom?: number;
}

export const FIRST_CHECKPOINT: Checkpoint = {
  sequence: 0,
  mark: { fileId: 1, offset: 0 },
  logs: [],
  ledgers: [],
  limboByDefault: false,
};

export const CHECKPOINT_PATH = "checkpoint";
/** Without a checkpoint, a bookie cannot tell whether its other files are complete. It therefore keeps two. */
export const CHECKPOINT_COPY_PATH = "checkpoint.copy";
const FORMAT = "pulsewire-checkpoint";
const TITLE = `${FORMAT} 1`;

function crcOf(body: Uint8Array): string {
  return crc32c(body).toString(16).padStart(8, "0");
}

/** Replaces the checkpoint atomically. After a crash, the disk contains either the old checkpoint or the new one. */
export async function writeCheckpoint(disk: Disk, checkpoint: Checkpoint): Promise<void> {
  const { limboByDefault: damaged, limboEndsFrom: doubtsFrom, ...rest } = checkpoint;
  const stored: StoredCheckpoint = doubtsFrom === undefined ? { ...rest, damaged } : { ...rest, damaged, doubtsFrom };
  const body = new TextEncoder().encode(JSON.stringify(stored));
  const title = new TextEncoder().encode(`${TITLE} ${crcOf(body)}\n`);
  await replaceFile(disk, CHECKPOINT_PATH, [title, body]);
  if (checkpoint.owner !== undefined) await replaceFile(disk, CHECKPOINT_COPY_PATH, [title, body]);
}

/**
 * Returns the later of a bookie's two checkpoints, and what is wrong with the first file. The copy can be missing or
 * behind without any damage, because it is written second, and not by earlier releases.
 * @throws StorageError `Foreign` if the only checkpoint has an unknown format.
 */
export async function readOwnCheckpoint(
  disk: Disk,
  owner: number,
): Promise<{ checkpoint: Checkpoint | undefined; damage: Damage | undefined }> {
  const read = async (path: string, isSpare: boolean): Promise<Checkpoint | string> => {
    try {
      const found = await readCheckpoint(disk, path);
      if (isOtherOwner(found?.owner, owner)) return "the file belongs to another bookie or cluster";
      return found ?? "the file is missing";
    } catch (error) {
      if (error instanceof StorageError && (isSpare || error.code === "Corrupt")) return "the file is damaged";
      throw error;
    }
  };
  const second = owner === NO_OWNER ? undefined : await read(CHECKPOINT_COPY_PATH, true);
  const copy = typeof second === "object" ? second : undefined;
  const first = await read(CHECKPOINT_PATH, copy !== undefined);
  if (typeof first === "string") return { checkpoint: copy, damage: checkpointDamage(first) };
  if (copy === undefined || copy.sequence < first.sequence) return { checkpoint: first, damage: undefined };
  return { checkpoint: copy, damage: copy.sequence > first.sequence ? OUTDATED_CHECKPOINT : undefined };
}

export const OUTDATED_CHECKPOINT: Damage = checkpointDamage("the file is older than the other files");

function checkpointDamage(reason: string): Damage {
  return fileDamage(CHECKPOINT_PATH, `${reason}; the entry logs and the journal are not affected`);
}

/**
 * Returns the checkpoint, or `undefined` if the disk has none.
 * @throws StorageError `Corrupt` if the file is damaged, `Foreign` if its format is unknown.
 */
export async function readCheckpoint(disk: Disk, path: string = CHECKPOINT_PATH): Promise<Checkpoint | undefined> {
  if (!(await disk.list("")).includes(path)) return undefined;
  const file = await disk.open(path);
  try {
    const bytes = await file.read(0, file.sizeBytes);
    const end = bytes.indexOf(10);
    const title = new TextDecoder().decode(bytes.subarray(0, Math.max(0, end)));
    const [format, version = ""] = title.split(" ");
    if (format === FORMAT && version !== "1" && /^\d+$/.test(version)) {
      throw new StorageError(
        "Foreign",
        `${CHECKPOINT_PATH} has format version ${version}, but this server supports only version 1`,
      );
    }
    const body = bytes.subarray(end + 1);
    if (title !== `${TITLE} ${crcOf(body)}`) throw new StorageError("Corrupt", `${CHECKPOINT_PATH} is damaged`);
    return decoded(JSON.parse(new TextDecoder().decode(body)) as StoredCheckpoint);
  } finally {
    await file.close();
  }
}

function decoded({ damaged: limboByDefault, doubtsFrom, ...rest }: StoredCheckpoint): Checkpoint {
  const checkpoint = { ...rest, limboByDefault };
  return doubtsFrom === undefined ? checkpoint : { ...checkpoint, limboEndsFrom: doubtsFrom };
}
