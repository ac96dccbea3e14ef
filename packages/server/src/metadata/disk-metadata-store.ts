import { LevelDigest } from "./level-digest.ts";
import {
  DIGEST_KEY,
  decodeNumber,
  decodeStored,
  encodeNumber,
  MetadataChangeLog,
  type MetadataLevel,
  REVISION_KEY,
  SEQUENCE_PREFIX,
  VALUE_PREFIX,
} from "./metadata-change-log.ts";
import { type MetadataService, metadataOver } from "./metadata-service.ts";
import { type MetadataOptions, MetadataState } from "./metadata-state.ts";
import { MetadataError } from "./metadata-store.ts";

export interface DiskMetadataOptions extends MetadataOptions {
  /** An open database. The store owns the database, closes it, and reopens it after a failed write. */
  level: MetadataLevel;
  /** Checks the stored metadata before the first write. If the function rejects, `openDiskMetadata` rejects too. */
  check?: (restored: RestoredMetadata) => Promise<void>;
  /** Called after each write with the new revision. */
  onWritten?: (revision: number) => void;
  /**
   * Called with the reason when a write fails, and with `undefined` when a retry succeeds. Until then, all calls to the
   * store reject with `Unavailable`.
   */
  onHealthChange?: (failure: Error | undefined) => void;
}

/** The metadata that an earlier process stored. */
export interface RestoredMetadata {
  /** Number of writes. If the number is lower than expected, the latest changes are missing. */
  readonly revision: number;
  value(key: string): Uint8Array | undefined;
}

/** The stored records at one moment. */
export interface MetadataRecords extends AsyncIterable<[key: string, value: Uint8Array]> {
  close(): Promise<void>;
}

/** A metadata store on disk. Ephemeral keys are not stored. */
export interface DiskMetadata extends MetadataService {
  /** Returns the reason the metadata cannot be written, or `undefined` if it can. */
  failure(): Error | undefined;
  /** Returns whether changes are on their way to a disk that works. */
  isWriting(): boolean;
  /** Returns all stored records as they are now. Later changes do not affect the result. */
  records(): MetadataRecords;
  /** Makes a sequence continue above `last`. The change is durable with the next write. */
  skipSequence(key: string, last: number): void;
  /** Waits for pending writes and closes the database. All sessions must already be closed. */
  close(): Promise<void>;
}

const FORMAT_KEY = "format";
const FORMAT = "pulsewire-metadata 1";
/** The key of the number of times the store has been opened. This number makes the ids of sessions unique. */
const EPOCH_KEY = "epoch";
const SESSIONS_PER_EPOCH = 2 ** 20;
/** Makes LevelDB return more than 16 KiB for each task of the thread pool. */
const LARGE_READS: object = { highWaterMarkBytes: 1024 * 1024 };

/**
 * Opens a metadata store on disk. All keys are kept in memory. A call resolves once the changes that it made or read
 * are durable. Checks all stored data before the first write.
 * @throws MetadataError `Unavailable` if the database contains other data, `Corrupt` if data is missing or damaged.
 */
export async function openDiskMetadata(options: DiskMetadataOptions): Promise<DiskMetadata> {
  try {
    return await openWhole(options);
  } catch (error) {
    await options.level.close();
    throw error;
  }
}

async function openWhole(options: DiskMetadataOptions): Promise<DiskMetadata> {
  const { level, clock, check, onWritten = () => undefined, onHealthChange = () => undefined } = options;
  const digest = new LevelDigest();
  const log = new MetadataChangeLog({ level, digest, clock, onWritten, onHealthChange });
  const state = new MetadataState(options, log);
  let epoch = 0;
  await readRecords(level, digest, (key, bytes) => {
    const name = key.slice(1);
    if (key === EPOCH_KEY) epoch = decodeNumber(bytes) + 1;
    else if (key === REVISION_KEY) log.revision = decodeNumber(bytes);
    else if (key.startsWith(VALUE_PREFIX)) state.restore(name, decodeStored(bytes));
    else if (key.startsWith(SEQUENCE_PREFIX)) {
      state.restoreSequence(name, decodeNumber(bytes));
      log.restoreSequence(name, decodeNumber(bytes));
    }
  });
  await check?.({ revision: log.revision, value: (key) => state.get(key)?.value });
  await log.write([
    [FORMAT_KEY, new TextEncoder().encode(FORMAT)],
    [EPOCH_KEY, encodeNumber(epoch)],
  ]);
  const metadata = metadataOver(state, epoch * SESSIONS_PER_EPOCH + 1);
  const close = async (): Promise<void> => {
    await log.close();
    await level.close();
  };
  const skipSequence = (key: string, last: number): void => state.skipSequence(key, last);
  return Object.assign(metadata, {
    close,
    skipSequence,
    failure: () => log.failure,
    isWriting: () => log.isWriting,
    records: () => level.iterator(),
  });
}

/** Checks a database as `openDiskMetadata` does, but builds no store. The result has only the value of one key. */
export async function inspectMetadata(level: MetadataLevel, key: string): Promise<RestoredMetadata> {
  await readRecords(level, new LevelDigest());
  const [revision, stored] = await level.getMany([REVISION_KEY, VALUE_PREFIX + key]);
  return {
    revision: revision === undefined ? 0 : decodeNumber(revision),
    value: (wanted) => (wanted === key ? stored && decodeStored(stored).value : undefined),
  };
}

/** Reads all records into an empty digest, and rejects if they are foreign or damaged. */
async function readRecords(
  level: MetadataLevel,
  digest: LevelDigest,
  onRecord?: (key: string, bytes: Uint8Array) => void,
): Promise<void> {
  await checkFormat(level);
  for await (const [key, bytes] of level.iterator(LARGE_READS)) {
    if (key === DIGEST_KEY) continue;
    digest.set(key, bytes);
    onRecord?.(key, bytes);
  }
  if (digest.matches(await level.get(DIGEST_KEY))) return;
  throw new MetadataError(
    "Corrupt",
    "the metadata is damaged or incomplete. Restore the whole data directory from a backup",
  );
}

async function checkFormat(level: MetadataLevel): Promise<void> {
  const format = await level.get(FORMAT_KEY);
  if (format === undefined) {
    const [foreign] = await level.keys({ limit: 1 }).all();
    if (foreign !== undefined)
      throw new MetadataError(
        "Unavailable",
        "the database does not contain the metadata of a cluster. Use an empty data directory",
      );
  } else if (new TextDecoder().decode(format) !== FORMAT) {
    throw new MetadataError("Unavailable", `the metadata has an unknown format: ${new TextDecoder().decode(format)}`);
  }
}
