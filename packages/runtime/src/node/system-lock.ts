import { close, constants, open } from "node:fs";
import { stat } from "node:fs/promises";
import { createServer } from "node:net";
import { promisify } from "node:util";

/** Makes `open` take the lock of `flock` on macOS and BSD. Node has no name for this flag. */
const O_EXLOCK = 0x20;
/** The size of a socket's address on Linux. Some versions of Node pad a shorter name with zeros, and others do not. */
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
  try {
    if (/darwin|bsd/.test(process.platform)) return await keepOpen(path, O_EXLOCK);
    // Some file systems give every folder the number 0.
    if (ino === 0n) return async () => undefined;
    if (process.platform === "win32") return await listen(`\\\\.\\pipe\\${name}`);
    const stopListening = await listen(`\0${name}`.padEnd(ADDRESS_BYTES, "."));
    // If the folder is deleted, the descriptor keeps a new folder from getting its inode, and with it this lock.
    const closeFolder = await keepOpen(path).catch(() => undefined);
    return () => stopListening().finally(closeFolder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "EMFILE" || code === "ENFILE") throw error;
    return code === "EADDRINUSE" || code === "EAGAIN" ? undefined : async () => undefined;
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
