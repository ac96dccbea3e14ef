import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import type { Cluster } from "../../cluster/cluster.ts";
import { openLevel } from "../../cluster/data-folder/level-database.ts";
import { standaloneStart } from "../standalone/standalone-start.ts";
import { UsageError } from "../usage-error.ts";
import type { CliCommand } from "./command.ts";

/** Stands in for `bin/pulsar standalone`. */
export const standalone: CliCommand = {
  usage: "standalone",
  summary: "run a cluster with the flags and the log lines of `pulsar standalone`",
  async run(given, _, serve) {
    const { args, fileSettings, dataDir, wipesData, notes } = await standaloneStart(given, process.env);
    if (wipesData) await wipe(dataDir);
    return serve({ args, env: {}, fileSettings }, async (cluster) => {
      for (const note of notes) console.error(note);
      console.log(readinessLines(cluster));
    });
  },
};

/** Returns the texts in Pulsar's log for which container set-ups wait. */
function readinessLines({ adminUrl, serviceUrl }: Cluster): string {
  return [
    `HTTP Service started at ${adminUrl}`,
    "Created namespace public/default",
    "Successfully updated the policies on namespace public/default",
    `messaging service is ready, broker url=${serviceUrl}`,
  ].join("\n");
}

/** Deletes a data directory. Rejects with a `StorageError` if a server uses it. */
async function wipe(dataDir: string): Promise<void> {
  const metadata = `${dataDir}/metadata`;
  if (existsSync(metadata)) {
    // The open database is the lock of a running server. Damaged data is a reason to wipe, so other errors do not count.
    await openLevel(metadata, "utf8").then(
      (level) => level.close(),
      (error) => (error.code === "InUse" ? Promise.reject(error) : undefined),
    );
  }
  await rm(dataDir, { recursive: true, force: true }).catch((error: Error) => {
    throw new UsageError(`--wipe-data: cannot delete ${dataDir}: ${error.message}. Make it writable for this user`);
  });
}
