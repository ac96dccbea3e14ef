import { type Disk, type DiskFile, joined } from "@pulsewire/runtime";

/** A file as the first bytes of an original, followed by those of a scratch file. */
interface Content {
  readonly originalPath: string | undefined;
  /** Undefined until the file is first opened. */
  originalBytes: number | undefined;
  readonly scratchPath: string;
}

/** Returns a disk that shows the files of `original`, and keeps all changes on `scratch`. Nothing on it is durable. */
export function overlayDisk(original: Disk, scratch: Disk): Disk {
  /** The files that have been used. `undefined` stands for a deleted one. */
  const used = new Map<string, Content | undefined>();
  let files = 0;
  const contentOf = async (path: string): Promise<Content> => {
    const isOriginal = !used.has(path) && (await original.list(folderOf(path))).includes(nameOf(path));
    const originalPath = isOriginal ? path : undefined;
    const content = used.get(path) ?? { originalPath, originalBytes: undefined, scratchPath: String(files++) };
    used.set(path, content);
    return content;
  };
  return {
    async open(path: string): Promise<DiskFile> {
      const content = await contentOf(path);
      const head = content.originalPath === undefined ? undefined : await original.open(content.originalPath);
      content.originalBytes ??= head?.sizeBytes ?? 0;
      return joinedFile(content, head, await scratch.open(content.scratchPath));
    },
    async rename(from: string, to: string): Promise<void> {
      used.set(to, await contentOf(from)).set(from, undefined);
    },
    async remove(path: string): Promise<void> {
      used.set(path, undefined);
    },
    async list(folder: string): Promise<string[]> {
      const names = new Set(await original.list(folder));
      for (const [path, content] of used) {
        if (folderOf(path) !== folder) continue;
        if (content === undefined) names.delete(nameOf(path));
        else names.add(nameOf(path));
      }
      return [...names].sort();
    },
    syncFolder: async () => undefined,
    usage: () => scratch.usage(),
  };
}

function joinedFile(content: Content, head: DiskFile | undefined, tail: DiskFile): DiskFile {
  const headBytes = (): number => content.originalBytes ?? 0;
  return {
    get sizeBytes(): number {
      return headBytes() + tail.sizeBytes;
    },
    append: (bytes) => tail.append(bytes),
    appendDurably: (bytes) => tail.append(bytes),
    async read(offset: number, length: number): Promise<Uint8Array> {
      if (head === undefined || offset >= headBytes()) return tail.read(offset - headBytes(), length);
      const first = await head.read(offset, Math.min(length, headBytes() - offset));
      return first.length === length ? first : joined([first, await tail.read(0, length - first.length)]);
    },
    sync: async () => undefined,
    truncate(sizeBytes: number): Promise<void> {
      content.originalBytes = Math.min(headBytes(), sizeBytes);
      return tail.truncate(sizeBytes - headBytes());
    },
    close: () => tail.close().finally(() => head?.close()),
  };
}

function folderOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf("/")));
}

function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}
