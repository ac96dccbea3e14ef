import type { Cluster } from "../../cluster/cluster.ts";
import type { ParsedStart, ServingCommand } from "../command.ts";
import { commandLog } from "../command-log.ts";
import { writeAddressFile } from "../standalone/address-file.ts";
import { standaloneParser, standaloneStart } from "../standalone/standalone-start.ts";
import { wipeData } from "../wipe-data.ts";

/** Stands in for `bin/pulsar standalone`. */
export const standalone: ServingCommand = {
  parser: () => standaloneParser([]),
  async run(given, runtime, serve) {
    const { args, fileSettings, wipesData, addressFile, hints, notes } = await standaloneStart(given, process.env);
    const log = commandLog(args);
    const beforeStart = async (options: ParsedStart): Promise<void> => {
      if (wipesData) await wipeData(options, runtime, { wipe: "--wipe-data", folder: "--bookkeeper-dir" });
    };
    return serve({ args, env: {}, fileSettings, bookiesFlag: "--num-bookies", beforeStart }, async (cluster) => {
      if (addressFile !== undefined) writeAddressFile(addressFile, cluster, log);
      for (const hint of hints) console.log(hint);
      for (const note of notes) log.warn(note);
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
