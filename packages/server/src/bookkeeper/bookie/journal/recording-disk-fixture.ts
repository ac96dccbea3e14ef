import { createMemoryDisk, type Disk, type DiskFile } from "@pulsewire/runtime";

/** A disk in memory that records its changes, such as `sync 2` for the journal file 2. It can delay or fail them. */
export class RecordingDisk implements Disk {
  /** The disk itself, for access without a record. */
  readonly inner: Disk = createMemoryDisk();
  openFiles = 0;
  /** Called before each change. The change waits for the result, and fails if the call does. */
  before: (change: string) => unknown = () => undefined;
  readonly #changes: string[] = [];

  /** Returns the changes since the last call. */
  takeChanges(): string[] {
    return this.#changes.splice(0);
  }

  async open(path: string): Promise<DiskFile> {
    const file = await this.inner.open(path);
    const id = idOf(path);
    this.openFiles++;
    return {
      get sizeBytes() {
        return file.sizeBytes;
      },
      append: (bytes, room) => this.#change(`append ${id}`, () => file.append(bytes, room)),
      appendDurably: async (bytes, room) => {
        await this.#change(`append ${id}`, () => file.append(bytes, room));
        await this.#change(`sync ${id}`, () => file.sync());
      },
      read: (offset, length) => file.read(offset, length),
      sync: () => this.#change(`sync ${id}`, () => file.sync()),
      truncate: (sizeBytes) => this.#change(`truncate ${id}`, () => file.truncate(sizeBytes)),
      close: async () => {
        this.openFiles--;
      },
    };
  }

  rename(from: string, to: string): Promise<void> {
    return this.#change(`rename ${idOf(from)}`, () => this.inner.rename(from, to));
  }

  remove(path: string): Promise<void> {
    return this.#change(`remove ${idOf(path)}`, () => this.inner.remove(path));
  }

  list(path: string): Promise<string[]> {
    return this.inner.list(path);
  }

  syncFolder(path: string): Promise<void> {
    return this.#change(`sync /${path}`, () => this.inner.syncFolder(path));
  }

  usage(): ReturnType<Disk["usage"]> {
    return this.inner.usage();
  }

  async #change(change: string, apply: () => Promise<void>): Promise<void> {
    await this.before(change);
    await apply();
    this.#changes.push(change);
  }
}

function idOf(path: string): number {
  return Number(/\d+/.exec(path));
}
