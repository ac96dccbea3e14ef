import { lstat, mkdir, readdir, realpath, rm, writeFile } from "node:fs/promises";
import { join, resolve, sep } from "node:path";
import type { ServerRuntime } from "@pulsewire/runtime";
import { createReadOnlyDisk } from "@pulsewire/runtime/node";
import { printable } from "@pulsewire/tools/printable";
import { shellQuoted } from "@pulsewire/workbench/shell-quoted";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { RESOURCE_NAME } from "../../admin/resource-name.ts";
import { isDataDirectory, readClusterName } from "../../cluster/data-folder/data-format.ts";
import { isAboutContent } from "../../cluster/data-folder/refusal.ts";
import { isContent } from "../../folder-content.ts";
import type { ParsedStart } from "../command.ts";
import { clustersOf, findData, type WipeFlags, wipeData } from "../wipe-data.ts";

/** The data directory, unless the user names one. */
export const DEV_FOLDER = ".pulsewire";

const FLAGS: WipeFlags = { wipe: "--reset", folder: "--data-dir" };

/** How the user has called `dev`. */
export interface DevCall {
  /** The arguments as they were typed. */
  readonly given: readonly string[];
  readonly isDefaultFolder: boolean;
}

/** Deletes the data of each cluster. Rejects as `wipeData` does, and for a folder that the user has probably not meant. */
export async function resetData(options: ParsedStart, call: DevCall, runtime: ServerRuntime): Promise<void> {
  await checkReset(options, call);
  await wipeData(options, runtime, FLAGS);
}

/** Returns whether a start has failed because of its stored data, and a reset would delete that data. */
export async function isCuredByReset(error: unknown, options: ParsedStart, call: DevCall): Promise<boolean> {
  if (!isAboutContent(error)) return false;
  const finding = checkReset(options, call).then(() => findData(options, FLAGS));
  return (await finding.catch(() => [])).length > 0;
}

async function checkReset(options: ParsedStart, { given, isDefaultFolder }: DevCall): Promise<void> {
  const { dataDir = DEV_FOLDER } = options.cluster;
  for (const folder of new Set([dataDir, ...clustersOf(options).flatMap((cluster) => cluster.dataDir ?? [])])) {
    const target = await realpath(folder).catch(() => undefined);
    if (target === undefined) continue;
    if (isDefaultFolder && (await lstat(folder)).isSymbolicLink()) {
      const advice = `To delete the data there, name ${folder === dataDir ? "that folder" : dataDir} with --data-dir`;
      throw new UsageError(printable(`--reset: ${folder} is a link to ${target}, so nothing was deleted. ${advice}`));
    }
    if (join(await realpath("."), sep).startsWith(join(target, sep))) {
      const problem = `${folder} contains the working directory, so nothing was deleted`;
      throw new UsageError(printable(`--reset: ${problem}. Choose another folder with --data-dir`));
    }
  }
  const names = options.regions === undefined ? await clustersIn(dataDir) : [];
  if (names.length === 0) return;
  const lines = [
    printable(`--reset: ${dataDir} holds the data of --clusters ${names}, so nothing was deleted. To delete it, run:`),
    `  ${["pulsewire", "dev", "--clusters", names.join(), ...given].map(shellQuoted).join(" ")}`,
    "To return to one cluster, remove the folders with these names, or choose another folder with --data-dir.",
  ];
  throw new UsageError(lines.join("\n"));
}

/** Returns the clusters that `--clusters` has stored in a folder. A copy under another name is not one of them. */
async function clustersIn(dataDir: string): Promise<string[]> {
  const found: string[] = [];
  for (const name of await readdir(dataDir).catch(() => [])) {
    const path = join(dataDir, name);
    const stored = await readClusterName(createReadOnlyDisk(path), path).catch(() => undefined);
    if (stored === name && RESOURCE_NAME.test(name)) found.push(name);
  }
  return found.sort();
}

/** Makes `.pulsewire` ignore itself in git. Leaves any other folder alone, and one with foreign content. */
export async function ignoreInGit({ cluster: { dataDir = DEV_FOLDER }, regions }: ParsedStart): Promise<void> {
  if (resolve(dataDir) !== resolve(DEV_FOLDER)) return;
  const file = join(dataDir, ".gitignore");
  try {
    await mkdir(dataDir, { recursive: true });
    const names = (await readdir(dataDir)).filter((name) => !regions?.regions.includes(name));
    if (names.some(isContent) && !isDataDirectory(names)) return;
    // A full disk can have left the file empty.
    if (names.includes(".gitignore") && (await lstat(file)).size === 0) await rm(file);
    await writeFile(file, "*\n", { flag: "wx" });
  } catch {
    // The file exists, or the start reports why the folder cannot be written.
  }
}
