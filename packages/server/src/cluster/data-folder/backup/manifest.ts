import { crc32c } from "@pulsewire/protocol";
import type { Disk } from "@pulsewire/runtime";
import { copyBytes } from "../../../bookkeeper/bookie/copy-bytes.ts";
import { StorageError } from "../../../bookkeeper/bookie/storage-error.ts";

/** The file that lists the content of a backup. It is written last, so a backup without this file is incomplete. */
export const MANIFEST_FILE = "BACKUP";
/** Exists while a backup is being written. Becomes the list of files at the end. */
export const UNFINISHED_FILE = "BACKUP.new";
/** The folder of a backup that contains the data directory. */
export const DATA_FOLDER = "data";
const FORMAT = "pulsewire-backup";
const FORMAT_VERSION = 1;

const TOPICS_NAMED = 10;

const DATABASE_FILES = String.raw`(CURRENT|MANIFEST-\d+|\d+\.(log|ldb))`;
const BOOKIE_FILES = String.raw`(VERSION|checkpoint|entry-logs/\d+\.log|index/${DATABASE_FILES})`;
/** Matches the path of each file that a backup can contain. Other paths could lead out of the restored folder. */
const PATHS: RegExp = new RegExp(
  String.raw`^(FORMAT|metadata\.end|metadata/${DATABASE_FILES}|bookies/\d+(\.end|/${BOOKIE_FILES}))$`,
);

export interface BackedUpFile {
  /** The path below the data directory. */
  readonly path: string;
  readonly sizeBytes: number;
  readonly crc32c: number;
}

export interface Manifest {
  /** The version of the server that wrote the backup. */
  readonly server: string;
  readonly cluster: string;
  /** When the backup began, in ms since 1970. */
  readonly timeMs: number;
  readonly files: readonly BackedUpFile[];
  /** The topics that had lost data. Missing if none had. */
  readonly damagedTopics?: readonly string[];
}

/** Thrown for a list with a wrong checksum. The backup was complete, so a repair can write the list again. */
export class DamagedManifest extends StorageError {}

/** Writes the list that completes a backup. */
export async function writeManifest(disk: Disk, manifest: Manifest): Promise<void> {
  const body = new TextEncoder().encode(JSON.stringify(manifest));
  const title = new TextEncoder().encode(`${FORMAT} ${FORMAT_VERSION} ${crc32c(body)}\n`);
  const file = await disk.open(UNFINISHED_FILE);
  try {
    await file.truncate(0);
    await file.append(title);
    await file.append(body);
    await file.sync();
  } finally {
    await file.close();
  }
  await disk.rename(UNFINISHED_FILE, MANIFEST_FILE);
  await disk.syncFolder("");
}

/**
 * Returns the list of a backup.
 * @throws StorageError if the backup is incomplete or damaged, lists a file that a backup cannot contain, or was written
 * by a newer server.
 */
export async function readManifest(disk: Disk, path: string): Promise<Manifest> {
  const names = await disk.list("");
  if (!names.includes(MANIFEST_FILE)) {
    const reason = names.includes(DATA_FOLDER)
      ? "is an incomplete backup, because writing it was interrupted"
      : "is not a backup";
    throw new StorageError("Corrupt", `${path} ${reason}. Use another backup`);
  }
  const file = await disk.open(MANIFEST_FILE);
  try {
    const bytes = await file.read(0, file.sizeBytes);
    const end = bytes.indexOf(10);
    const [format, version, checksum] = new TextDecoder().decode(bytes.subarray(0, Math.max(0, end))).split(" ");
    if (format === FORMAT && Number(version) > FORMAT_VERSION) {
      throw new StorageError("Foreign", `${path} was written by a newer version of Pulsewire. Use that version`);
    }
    const body = bytes.subarray(end + 1);
    if (format !== FORMAT || Number(checksum) !== crc32c(body)) {
      throw new DamagedManifest(
        "Corrupt",
        `${path}/${MANIFEST_FILE} is damaged. Use another backup, or run \`pulsewire check\` on this one`,
      );
    }
    const manifest = JSON.parse(new TextDecoder().decode(body)) as Manifest;
    const foreign = manifest.files.find((listed) => !PATHS.test(listed.path));
    if (foreign === undefined) return manifest;
    const what = `lists ${JSON.stringify(foreign.path)}, which is not a file of a backup`;
    throw new StorageError("Corrupt", `${path}/${MANIFEST_FILE} ${what}. Nothing was restored; use another backup`);
  } finally {
    await file.close();
  }
}

/** Returns the sizes and checksums of the files of a backup that are in some folders. */
export async function filesIn(disk: Disk, folders: readonly string[]): Promise<BackedUpFile[]> {
  const files: BackedUpFile[] = [];
  for (const folder of folders) {
    for (const name of await disk.list(folder)) {
      const path = folder === "" ? name : `${folder}/${name}`;
      if (PATHS.test(path)) files.push(await measured(disk, path));
    }
  }
  return files;
}

/**
 * Returns the paths of the listed files that are missing or have changed.
 * @param disk A read-only disk.
 */
export async function mismatchesOf(
  disk: Disk,
  { files }: Manifest,
  onProgress: (fraction: number) => void,
): Promise<string[]> {
  const paths: string[] = [];
  for (const [i, listed] of files.entries()) {
    onProgress(i / files.length);
    const found = await measured(disk, listed.path).catch((error) =>
      error.code === "ENOENT" ? undefined : Promise.reject(error),
    );
    if (found?.sizeBytes !== listed.sizeBytes || found.crc32c !== listed.crc32c) paths.push(listed.path);
  }
  return paths;
}

async function measured(disk: Disk, path: string): Promise<BackedUpFile> {
  const file = await disk.open(path);
  const { sizeBytes } = file;
  return { path, sizeBytes, crc32c: await copyBytes(file, sizeBytes).finally(() => file.close()) };
}

/** Returns a sentence that names the topics with lost data, or `undefined` if a backup is whole. */
export function lossOf({ damagedTopics = [] }: Manifest): string | undefined {
  if (damagedTopics.length === 0) return undefined;
  const more = damagedTopics.length > TOPICS_NAMED ? ` and ${damagedTopics.length - TOPICS_NAMED} more topics` : "";
  return `${damagedTopics.slice(0, TOPICS_NAMED).join(", ")}${more} had lost data before the backup`;
}
