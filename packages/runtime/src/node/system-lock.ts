import { close, constants, open } from "node:fs";
import { stat } from "node:fs/promises";
import { createServer } from "node:net";
import { promisify } from "node:util";

/** Makes `open` take the lock of `flock` on macOS and BSD. Node has no name for this flag. */
const O_EXLOCK = 0x20;
/** The size of a socket's address on Linux. */
const ADDRESS_BYTES = 108;

type Release = () => Promise<void>;

/**
 * Locks an existing folder, by its device and inode, without writing to it. The lock also excludes the current process,
 * and the system releases it when the process ends. On Linux, it holds within one network namespace.
 *
 * Returns the function that releases the lock, which must be called only once, or undefined if the lock is taken. Where
 * a sandbox or a file system has no such locks, every caller succeeds.
 */
export async function takeSystemLock(path: string): Promise<Release | undefined> {
  const { dev, ino } = await stat(path, { bigint: true });
  const name = `pulsewire-folder-${dev}-${ino}`;
  const releases: Release[] = [];
  const release = async (): Promise<void> => {
    await Promise.all(releases.map((one) => one()));
  };
  try {
    if (/darwin|bsd/.test(process.platform)) return await keepOpen(path, O_EXLOCK);
    // Some file systems give every folder the number 0.
    if (ino === 0n) return release;
    if (process.platform === "win32") return await listen(`\\\\.\\pipe\\${name}`);
    releases.push(await listen(`\0${name}`));
    // If the folder is deleted, the descriptor keeps a new folder from getting its inode, and with it this lock.
    releases.push(await keepOpen(path));
    // A server of 0.6.0 on Node 20 pads a short name with zeros, and so sees only the long one. Bun rejects that one.
    releases.push(await listen(`\0${name}`.padEnd(ADDRESS_BYTES, ".")));
    return release;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const isTaken = code === "EADDRINUSE" || code === "EAGAIN";
    if (!isTaken && code !== "EMFILE" && code !== "ENFILE") return release;
    await release();
    if (isTaken) return undefined;
    throw error;
  }
}

async function keepOpen(path: string, flags = 0): Promise<Release> {
  const descriptor = await promisify(open)(path, constants.O_RDONLY | constants.O_NONBLOCK | flags);
  return () => promisify(close)(descriptor);
}

function listen(path: string): Promise<Release> {
  return new Promise((resolve, reject) => {
    const server = createServer((socket) => socket.destroy()).on("error", reject);
    // Without `exclusive`, the workers of `node:cluster` would share the socket.
    server.listen({ path, exclusive: true }, () => {
      server.unref();
      resolve(() => new Promise((closed) => server.close(() => closed())));
    });
  });
}
