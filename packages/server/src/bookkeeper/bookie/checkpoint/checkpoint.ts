import { crc32c } from "@pulsewire/protocol";
import type { Disk } from "@pulsewire/runtime";
import type { EntryLogSnapshot } from "../entry-log/entry-log.ts";
import type { JournalMark } from "../journal/journal-file.ts";
import type { LedgerSnapshot } from "../ledgers/ledger-table.ts";
import { replaceFile } from "../replace-file.ts";
import { StorageError } from "../storage-error.ts";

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
}

/** A checkpoint as stored in its file. The property names are part of the file format. */
interface StoredCheckpoint extends Pick<Checkpoint, "sequence" | "mark" | "logs" | "ledgers"> {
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
}

/**
 * Returns the checkpoint, or `undefined` if the disk has none.
 * @throws StorageError `Corrupt` if the file is damaged, `Foreign` if its format is unknown.
 */
export async function readCheckpoint(disk: Disk): Promise<Checkpoint | undefined> {
  if (!(await disk.list("")).includes(CHECKPOINT_PATH)) return undefined;
  const file = await disk.open(CHECKPOINT_PATH);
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
