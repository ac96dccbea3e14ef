import { fstatSync, writeFileSync } from "node:fs";

type Written = (error?: Error | null) => void;

/**
 * Makes the process report a failed write to standard output and exit with 1. `console.log` ignores such errors. A closed
 * pipe is no failure, because a reader such as `head` closes it on purpose.
 */
export function checkStandardOutput(): void {
  const { stdout, stderr } = process;
  // A server must outlive a log that is full or closed, and has no other place to say so.
  stderr.on("error", () => undefined);
  if (fstatSync(stdout.fd).isFile()) stdout.write = writeWhole;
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
function writeWhole(chunk: string | Uint8Array, encoding?: BufferEncoding | Written, callback?: Written): boolean {
  const done = typeof encoding === "function" ? encoding : callback;
  let failure: Error | undefined;
  try {
    writeFileSync(process.stdout.fd, chunk, typeof encoding === "string" ? encoding : "utf8");
  } catch (error) {
    failure = error as Error;
  }
  process.nextTick(() => {
    done?.(failure ?? null);
    if (failure !== undefined) process.stdout.emit("error", failure);
  });
  return failure === undefined;
}
