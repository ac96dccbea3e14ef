import { isBytes } from "@pulsewire/runtime";
import { decodeSnapshot, encodeSnapshot } from "./snapshot-codec.ts";
import type { SnapshotContent } from "./snapshot-content.ts";
import { SnapshotError } from "./snapshot-error.ts";

/** Version of the snapshot format. Increase it with each change of `SnapshotContent` or its encoding. */
export const SNAPSHOT_VERSION = 1;

/**
 * The content of a cluster at one moment: topics, messages, subscriptions with their acknowledgements, schemas and
 * policies. Any number of clusters can start from a snapshot, and none of them changes it.
 *
 * @example
 * const prepared = await cluster.snapshot();
 * await using clone = await startCluster({ from: prepared });
 */
export class ClusterSnapshot {
  /** The version of the format. Other versions cannot be restored. */
  readonly version: number = SNAPSHOT_VERSION;
  /** @internal */
  readonly content: SnapshotContent;

  /** @internal Use `cluster.snapshot()`. */
  constructor(content: SnapshotContent) {
    this.content = content;
  }

  /** Time of the snapshot by the cluster's clock, in ms since 1970. */
  get takenAtMs(): number {
    return this.content.takenAtMs;
  }

  /** Returns the snapshot as bytes, for example to send it to another process. */
  toBytes(): Uint8Array {
    return encodeSnapshot(this.content, SNAPSHOT_VERSION);
  }

  /** Reads a snapshot from the result of `toBytes`. Throws a `SnapshotError` for damaged bytes and other versions. */
  static fromBytes(bytes: Uint8Array): ClusterSnapshot {
    if (!isBytes(bytes)) throw new TypeError(`a snapshot needs a Uint8Array, not ${typeof bytes}`);
    return new ClusterSnapshot(decodeSnapshot(bytes, SNAPSHOT_VERSION));
  }

  /** Writes the snapshot to a file. Rejects with a `SnapshotError`. Not available in browsers. */
  async save(path: string): Promise<void> {
    const { writeBytes } = await import("@pulsewire/runtime/node");
    await onFile(path, () => writeBytes(path, this.toBytes()));
  }

  /** Reads a snapshot from a file. Rejects with a `SnapshotError`. Not available in browsers. */
  static async load(path: string): Promise<ClusterSnapshot> {
    const { readBytes } = await import("@pulsewire/runtime/node");
    return ClusterSnapshot.fromBytes(await onFile(path, () => readBytes(path)));
  }
}

async function onFile<T>(path: string, work: () => Promise<T>): Promise<T> {
  if (typeof path !== "string") throw new TypeError(`the path of a snapshot must be a string, not ${String(path)}`);
  try {
    return await work();
  } catch (error) {
    if (error instanceof SnapshotError) throw error;
    throw new SnapshotError("Unreadable", `${path}: ${(error as Error).message}`, { cause: error });
  }
}

/** Checks the option `from` and returns the content of the snapshot. Throws a `TypeError` or a `SnapshotError`. */
export function contentOf(from: unknown): SnapshotContent | undefined {
  if (from === undefined) return undefined;
  // Accept snapshots of another copy of this module. ES modules and CommonJS modules have separate copies.
  const { version, content } = (from ?? {}) as Partial<ClusterSnapshot>;
  if (typeof version !== "number" || typeof content !== "object") {
    throw new TypeError(`from must be a snapshot returned by cluster.snapshot(), not ${describe(from)}`);
  }
  if (version !== SNAPSHOT_VERSION) throw unsupported(version);
  return content;
}

function describe(value: unknown): string {
  return typeof value === "string" ? `${JSON.stringify(value)}; read a file with ClusterSnapshot.load` : typeof value;
}

function unsupported(version: number): SnapshotError {
  return new SnapshotError(
    "UnsupportedVersion",
    `the snapshot has version ${version}, but this server supports only version ${SNAPSHOT_VERSION}`,
  );
}
