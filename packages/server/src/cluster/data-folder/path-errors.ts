import { accessTo, isInside } from "@pulsewire/runtime/node";
import { isDenied, StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import { MetadataError } from "../../metadata/index.ts";

/**
 * Matches system errors that mean that a database is damaged, on Unix and on an English Windows. Errors of a failing
 * disk or missing permissions do not match.
 */
const DAMAGED =
  /No such file|Is a directory|Invalid argument|File name too long|cannot find the (file|path)|filename.* is (incorrect|too long)/;

/** Returns whether an error means that a database is damaged. */
export function isDamage(error: Error): boolean {
  if (error instanceof MetadataError) return error.code === "Corrupt";
  const { code } = error as { code?: string };
  return code === "LEVEL_CORRUPTION" || (code === "LEVEL_IO_ERROR" && DAMAGED.test(error.message));
}

/**
 * Runs an operation on a path. If the operation fails, rejects with the error that `storageErrorOf` returns, which
 * also names the owner if a permission is missing.
 */
export async function withPath<T>(path: string, open: () => Promise<T>): Promise<T> {
  try {
    return await open();
  } catch (error) {
    const converted = storageErrorOf(error, path);
    throw error instanceof StorageError ? converted : await withOwner(converted, path);
  }
}

async function withOwner(error: unknown, folder: string): Promise<unknown> {
  if (!(error instanceof StorageError) || !isDenied(error)) return error;
  const { cause } = error;
  // LevelDB has the path only in its message.
  const { message, path = /^IO error: (.+): Permission denied/.exec(message)?.[1] } = cause as Error & {
    path?: string;
  };
  const access = await accessTo(path ?? folder);
  if (access === undefined) return error;
  const { owner, user } = access;
  // The folder itself is missing if the owner is that of a parent.
  const isParent = !isInside(access.path, folder);
  const denied = `EACCES: permission denied${isParent ? ` for ${folder}` : ""}. ${access.path} belongs to ${owner}`;
  const problem = owner === user ? denied : `${denied}, but this process runs as ${user}`;
  let advice = "Run it as the owner, or change the owner with chown -R";
  if (owner === user) advice = "Give the owner permission to read and write, with chmod -R u+rwX";
  else if (isParent) advice = "Create the folder for this user, or choose another one";
  return new StorageError(error.code, `${problem}. ${advice}`, { cause });
}

/** Converts an error of the file system or the database to a `StorageError` that contains the path. */
export function storageErrorOf(error: unknown, path: string): unknown {
  if (!(error instanceof Error)) return error;
  if (error instanceof StorageError) {
    if (error.message.includes(path)) return error;
    return new StorageError(error.code, `${path}: ${error.detail}`, { cause: error });
  }
  if (error instanceof MetadataError && error.code === "Corrupt") {
    return new StorageError("Corrupt", `${path}/${error.detail}`, { cause: error });
  }
  const cause = error.cause instanceof Error ? error.cause : error;
  const { code } = cause as { code?: string };
  if (code === "LEVEL_LOCKED") {
    const holder = /by process/.test(cause.message) ? "another cluster of this process" : "another process";
    return new StorageError("InUse", `${path} is in use by ${holder}`, { cause });
  }
  return new StorageError("Unreadable", `${path}: ${cause.message}`, { cause });
}
