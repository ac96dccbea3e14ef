import { constants, existsSync } from "node:fs";
import { access, readdir, readFile, rm, rmdir } from "node:fs/promises";
import { join } from "node:path";
import type { ServerRuntime } from "@pulsewire/runtime";
import { printable } from "@pulsewire/tools/printable";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { currentFormat, FORMAT_FILE, RESTORE_FILE } from "../cluster/data-folder/data-format.ts";
import { lockFolder } from "../cluster/data-folder/folder-lock.ts";
import { deleteJournals } from "../cluster/data-folder/journal-directory.ts";
import { findJournals } from "../cluster/data-folder/journal-location.ts";
import { checkPorts } from "../cluster/options/check-ports.ts";
import { authenticatorOf } from "../cluster/options/client-access.ts";
import { resolveOptions } from "../cluster/options/resolved-options.ts";
import { journalDirectoryOf } from "../cluster/options/storage-settings.ts";
import { isContent } from "../folder-content.ts";
import type { ParsedStart } from "./command.ts";

/** The files that mark a folder as a data directory. */
const MARKERS: readonly string[] = [FORMAT_FILE, `${FORMAT_FILE}.new`, RESTORE_FILE];

/**
 * Empties a data directory before a start. Rejects without deleting anything if the folder has other content, if a server
 * uses it, or if a setting, a key or a port would prevent the start.
 * @param flags The flags that ask for the deletion and that choose the folder, for error messages.
 */
export async function wipeData(
  dataDir: string,
  options: ParsedStart,
  runtime: ServerRuntime,
  flags: { wipe: string; folder: string },
): Promise<void> {
  if (!existsSync(dataDir)) return;
  const cannotDelete = ({ code, message }: NodeJS.ErrnoException): never => {
    const advice = code === "ENOTDIR" ? "It must be a folder" : "Make it writable for this user";
    throw new UsageError(printable(`${flags.wipe}: cannot empty ${dataDir}: ${message}. ${advice}`));
  };
  const all = await readdir(dataDir).catch(cannotDelete);
  const names = all.filter(isContent);
  const others = all.filter((name) => !isContent(name));
  if (names.length === 0) return;
  if (!(await isDataDirectory(dataDir, names).catch(cannotDelete))) {
    const problem = `${dataDir} is not a data directory of Pulsewire, so nothing was deleted`;
    throw new UsageError(printable(`${flags.wipe}: ${problem}. Choose another folder with ${flags.folder}`));
  }
  await using _lock = await lockFolder(dataDir);
  await checkStart(options, runtime);
  const { clusterName, storage } = resolveOptions(options.cluster);
  const { current, wanted } = await findJournals({
    path: dataDir,
    clusterName,
    journalDirectory: journalDirectoryOf(storage.bookie),
  });
  for (const journals of new Set([current, wanted])) {
    if (journals?.id !== undefined) await deleteJournals(journals.path).catch(cannotDelete);
  }
  // Delete the markers last, so that an interrupted run can be repeated. They stay if a mount point does.
  const isEmptied = await empty(dataDir, [...MARKERS, ...others]).catch(cannotDelete);
  if (isEmptied) await empty(dataDir, others).catch(cannotDelete);
}

async function isDataDirectory(dataDir: string, names: readonly string[]): Promise<boolean> {
  if (names.includes(RESTORE_FILE)) return true;
  if (!names.includes(FORMAT_FILE)) return names.every((name) => MARKERS.includes(name));
  // Damage is a reason to wipe, so the folders identify a directory whose marker is unreadable.
  if (existsSync(join(dataDir, "metadata", "CURRENT")) && names.includes("bookies")) return true;
  return (await readFile(join(dataDir, FORMAT_FILE), "utf8")).includes(`"${currentFormat("").format}"`);
}

/** Rejects as the start would for an invalid setting, an unreadable key or seed, or an unavailable port. */
async function checkStart({ cluster, seeds }: ParsedStart, runtime: ServerRuntime): Promise<void> {
  const options = resolveOptions(cluster);
  await authenticatorOf(options, runtime);
  for (const seed of seeds) {
    await access(seed, constants.R_OK).catch(({ message }: Error) => {
      throw new UsageError(printable(`--seed: cannot read ${seed}: ${message}`));
    });
  }
  await checkPorts(options, runtime.network);
}

/**
 * Deletes the content of a folder, without following links in it. Keeps the folder, which can be a link or a mount point.
 * Returns false if a mount point inside it remains.
 */
async function empty(folder: string, kept: readonly string[] = []): Promise<boolean> {
  let isEmptied = true;
  for (const entry of await readdir(folder, { withFileTypes: true })) {
    const path = join(folder, entry.name);
    if (kept.includes(entry.name)) continue;
    if (!entry.isDirectory()) await rm(path);
    else if (!isContent(entry.name)) continue;
    else if (!((await empty(path)) && (await removeUnlessMounted(path)))) isEmptied = false;
  }
  return isEmptied;
}

function removeUnlessMounted(folder: string): Promise<boolean> {
  return rmdir(folder).then(
    () => true,
    (error) => (error.code === "EBUSY" || error.code === "ENOTEMPTY" ? false : Promise.reject(error)),
  );
}
