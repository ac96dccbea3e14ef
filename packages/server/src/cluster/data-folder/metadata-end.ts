import { crc32c } from "@pulsewire/protocol";
import type { Clock, Disk, Random } from "@pulsewire/runtime";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import type { RestoredMetadata } from "../../metadata/disk-metadata-store.ts";
import { EndMark, type Place } from "./end-mark.ts";
import { guardedDisk, guardOf } from "./existing-folder.ts";

const FILE = "metadata.end";
/** The key of the cluster's id, as in BookKeeper. */
export const INSTANCE_KEY = "/ledgers/INSTANCEID";

/** Returns a random id for a cluster. */
export function createInstanceId(random: Random): string {
  return random.bytes(16).toHex();
}

export interface MetadataEndOptions {
  disk: Disk;
  /** The path of the data directory. Used in error messages. */
  path: string;
  clock: Clock;
  /** The numbers of the bookies' folders. */
  places: readonly number[];
}

/**
 * Stores the number of metadata writes in separate files: one beside the metadata, and one in the folder of each
 * bookie. These files show whether the metadata was truncated or restored from an old backup. With such metadata, the
 * bookies would delete all ledgers that the metadata does not list.
 */
export class MetadataEnd {
  readonly #options: MetadataEndOptions;
  readonly #found: { ofCluster: Place | undefined; ofBookies: readonly Place[] };
  readonly #marks = new Map<string, EndMark>();
  #revision = 0;
  /** Identifies the cluster. Marks in bookie folders from other clusters are ignored. */
  #instance = 0;

  private constructor(options: MetadataEndOptions, ofCluster: Place | undefined, ofBookies: readonly Place[]) {
    this.#options = options;
    this.#found = { ofCluster, ofBookies };
  }

  /** Reads the stored marks without changing them. */
  static async read(options: MetadataEndOptions): Promise<MetadataEnd> {
    const { disk, places } = options;
    const ofBookies = await Promise.all(
      // Ignore an unreadable folder here. The bookie reports it when it starts.
      places.map((place) => EndMark.read(disk, `bookies/${place}/${FILE}`).catch(() => undefined)),
    );
    const found = ofBookies.filter((place) => place !== undefined);
    return new MetadataEnd(options, await EndMark.read(disk, FILE), found);
  }

  /** Returns how many of the latest writes the metadata lacks. Throws a `StorageError` if no mark can tell. */
  missingChanges({ revision, value }: RestoredMetadata): number {
    const { path } = this.#options;
    const { ofCluster, ofBookies } = this.#found;
    this.#instance = instanceOf(value(INSTANCE_KEY));
    const own = ofBookies.filter(([, instance]) => instance === this.#instance);
    // The mark of a backup names no cluster.
    const isForeign = own.length > 0 && ofCluster?.[1] !== 0 && ofCluster?.[1] !== this.#instance;
    const known = [...(ofCluster === undefined || isForeign ? [] : [ofCluster]), ...own].map(([last]) => last);
    if (known.length === 0 && revision > 0) {
      const what = `${path}/${FILE} is missing, so ${path}/metadata cannot be checked`;
      throw new StorageError("Corrupt", `${what}. Restore the whole data directory from a backup`);
    }
    return Math.max(revision, ...known) - revision;
  }

  /** Throws a `StorageError` if the metadata lacks the latest writes. Changes no file. */
  verify(restored: RestoredMetadata): void {
    const missing = this.missingChanges(restored);
    if (missing === 0) return;
    const what = `${this.#options.path}/metadata contains only ${restored.revision} of ${restored.revision + missing} changes`;
    const why = "It was truncated, or restored from an older backup than the other files";
    throw new StorageError(
      "Corrupt",
      `${what}. ${why}. You may have to restore the whole data directory from a backup`,
    );
  }

  /** Same as `check`, but gives up the writes that the metadata lacks. */
  async moveBack({ revision, value }: RestoredMetadata): Promise<void> {
    const { disk, places } = this.#options;
    this.#revision = revision;
    this.#instance = instanceOf(value(INSTANCE_KEY));
    await this.#keep(FILE);
    for (const place of places) if ((await disk.list(`bookies/${place}`)).includes(FILE)) await this.addBookie(place);
  }

  /** Verifies the metadata, and updates the mark beside it from now on. */
  async check(restored: RestoredMetadata): Promise<void> {
    this.verify(restored);
    this.#revision = restored.revision;
    await this.#keep(FILE);
  }

  /** Starts to store the mark in the folder of a bookie, which must be open. */
  async addBookie(place: number): Promise<void> {
    await this.#keep(`bookies/${place}/${FILE}`, `bookies/${place}`);
  }

  /** Sets the id of the cluster. */
  named(instanceId: Uint8Array): void {
    this.#instance = instanceOf(instanceId);
    this.written(this.#revision);
  }

  written(revision: number): void {
    this.#revision = revision;
    for (const mark of this.#marks.values()) mark.move([revision, this.#instance]);
  }

  /** Closes the marks. The metadata must already be closed. */
  async close(): Promise<void> {
    for (const mark of this.#marks.values()) await mark.close();
  }

  /** @param folder The mark is written only while this folder exists. */
  async #keep(file: string, folder = "metadata"): Promise<void> {
    const { disk, path, clock } = this.#options;
    await this.#marks.get(file)?.close();
    const mark = new EndMark({ disk: guardedDisk(guardOf(`${path}/${folder}`), disk), path: file, clock });
    await mark.begin([this.#revision, this.#instance]);
    this.#marks.set(file, mark);
  }
}

function instanceOf(instanceId: Uint8Array | undefined): number {
  return instanceId === undefined ? 0 : crc32c(instanceId);
}
