import { lstat, mkdir, readdir, realpath, writeFile } from "node:fs/promises";
import { join, resolve, sep } from "node:path";
import type { ServerRuntime } from "@pulsewire/runtime";
import { printable } from "@pulsewire/tools/printable";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { isDataDirectory } from "../../cluster/data-folder/data-format.ts";
import { isContent } from "../../folder-content.ts";
import { checkRegions, clusterOptionsOf } from "../../regions/region-options.ts";
import type { ParsedStart } from "../command.ts";
import { wipeData } from "../wipe-data.ts";

/** The data directory, unless the user names one. */
export const DEV_FOLDER = ".pulsewire";

/** Deletes the data of each cluster. Rejects as `wipeData` does, and for a folder that probably holds more than this data. */
export async function resetData(options: ParsedStart, isDefaultFolder: boolean, runtime: ServerRuntime): Promise<void> {
  const { dataDir = DEV_FOLDER } = options.cluster;
  const target = await realpath(dataDir).catch(() => undefined);
  if (target === undefined) return;
  if (isDefaultFolder && (await lstat(dataDir)).isSymbolicLink()) {
    const advice = "To delete the data there, name that folder with --data-dir";
    throw new UsageError(printable(`--reset: ${dataDir} is a link to ${target}, so nothing was deleted. ${advice}`));
  }
  if (join(await realpath("."), sep).startsWith(join(target, sep))) {
    const problem = `${dataDir} contains the working directory, so nothing was deleted`;
    throw new UsageError(printable(`--reset: ${problem}. Choose another folder with --data-dir`));
  }
  const all = options.regions && { ...options.cluster, ...options.regions };
  if (all !== undefined) checkRegions(all);
  for (const cluster of all?.regions.map((region) => clusterOptionsOf(all, region)) ?? [options.cluster]) {
    const flags = { wipe: "--reset", folder: "--data-dir" };
    await wipeData(cluster.dataDir ?? dataDir, { ...options, cluster }, runtime, flags);
  }
}

/** Makes `.pulsewire` ignore itself in git. Leaves any other folder alone, and one with foreign content. */
export async function ignoreInGit({ cluster: { dataDir = DEV_FOLDER } }: ParsedStart): Promise<void> {
  if (resolve(dataDir) !== resolve(DEV_FOLDER)) return;
  try {
    await mkdir(dataDir, { recursive: true });
    const names = await readdir(dataDir);
    if (names.some(isContent) && !isDataDirectory(names)) return;
    await writeFile(join(dataDir, ".gitignore"), "*\n", { flag: "wx" });
  } catch {
    // The file exists, or the start reports why the folder cannot be written.
  }
}
