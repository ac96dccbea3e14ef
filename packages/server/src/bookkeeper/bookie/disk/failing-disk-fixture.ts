import type { Disk, DiskFile } from "@pulsewire/runtime";

/**
 * A disk that can simulate failures such as a full disk, missing permissions or too many open files. During a failure,
 * files can be neither written nor opened. Unlike real permissions, these failures also affect tests that run as root.
 */
export class FailingDisk implements Disk {
  /** Number of attempts to write or open a file so far. */
  operations = 0;
  /**
   * Called before each attempt to write or open a file. If the function returns an error, the attempt fails with that
   * error.
   */
  failure: (path: string) => Error | undefined = () => undefined;
  /** Number of bytes that a failing append writes before it fails. */
  tornBytes = 0;
  /** The paths of the files that are open. */
  readonly openPaths: Set<string> = new Set();
  readonly #inner: Disk;

  constructor(inner: Disk) {
    this.#inner = inner;
  }

  async open(path: string): Promise<DiskFile> {
    const file = await this.#change(path, () => this.#inner.open(path));
    this.openPaths.add(path);
    const append: DiskFile["append"] = async (bytes, roomBytes) => {
      try {
        await this.#change(path, () => file.append(bytes, roomBytes));
      } catch (error) {
        if (this.tornBytes > 0) await file.append(bytes.slice(0, this.tornBytes));
        throw error;
      }
    };
    return {
      get sizeBytes() {
        return file.sizeBytes;
      },
      append,
      appendDurably: append,
      read: (offset, length) => file.read(offset, length),
      sync: () => this.#change(path, () => file.sync()),
      truncate: (sizeBytes) => this.#change(path, () => file.truncate(sizeBytes)),
      close: () => {
        this.openPaths.delete(path);
        return file.close();
      },
    };
  }

  rename(from: string, to: string): Promise<void> {
    return this.#change(from, () => this.#inner.rename(from, to));
  }

  remove(path: string): Promise<void> {
    return this.#change(path, () => this.#inner.remove(path));
  }

  list(path: string): Promise<string[]> {
    return this.#inner.list(path);
  }

  syncFolder(path: string): Promise<void> {
    return this.#change(path, () => this.#inner.syncFolder(path));
  }

  usage(): Promise<{ usedBytes: number; totalBytes: number }> {
    return this.#inner.usage();
  }

  async #change<T>(path: string, change: () => Promise<T>): Promise<T> {
    this.operations++;
    const error = this.failure(path);
    if (error !== undefined) throw error;
    return change();
  }
}
