import { writeFileSync } from "node:fs";

/**
 * Makes the process report a failed write to standard output and exit with 1. `console.log` ignores such errors. A closed
 * pipe is no failure, because a reader such as `head` closes it on purpose.
 */
export function checkStandardOutput(): void {
  const { stdout } = process;
  // Node uses this class for files, and sockets for pipes and terminals.
  if (stdout.constructor.name === "SyncWriteStream") stdout._write = writeWhole;
  let hasFailed = false;
  stdout.on("error", ({ code, message }: NodeJS.ErrnoException) => {
    if (code === "EPIPE" || hasFailed) return;
    hasFailed = true;
    console.error(`Cannot write to standard output: ${message}`);
    process.once("exit", () => {
      process.exitCode ||= 1;
    });
  });
}

/** Replaces Node's write to a file, which silently drops the part of a chunk that no longer fits on the disk. */
function writeWhole(chunk: Uint8Array, _: BufferEncoding, done: (error?: Error) => void): void {
  try {
    writeFileSync(process.stdout.fd, chunk);
  } catch (error) {
    done(error as Error);
    return;
  }
  done();
}
