import type { Clock } from "@pulsewire/runtime";
import { printable } from "@pulsewire/tools/printable";
import { shellQuoted } from "@pulsewire/workbench/shell-quoted";
import { isAboutContent } from "../../cluster/data-folder/refusal.ts";
import { bookieHealth } from "../../cluster/nodes/bookie-health.ts";
import { EVERY_ADDRESS } from "../../cluster/options/resolved-options.ts";
import type { RunningCluster } from "../../cluster/running-cluster.ts";
import { addressesOf } from "../cluster-addresses.ts";
import type { Foreground } from "../command.ts";
import type { CommandLog } from "../command-log.ts";
import { Application } from "./application.ts";
import { variablesOf } from "./dev-variables.ts";
import { Notices } from "./notices.ts";
import { retentionText } from "./retention.ts";
import { watchStopRequests } from "./stop-requests.ts";

export const RESET_ADVICE = "To delete all data and begin again, start pulsewire dev with --reset.";

export interface DevForegroundOptions {
  /** The program and its arguments. Empty to run only the clusters. */
  readonly command: readonly string[];
  /** The modules that `apply` has to name to set up the topics of `--topics`. */
  readonly modules: readonly string[];
  readonly json: boolean;
  /** Whether `dev` has added to the default retention, so that production lacks it. */
  readonly addsRetention: boolean;
  /** Printed after the URLs. */
  readonly notice: string | undefined;
  readonly clock: Clock;
  readonly log: CommandLog;
}

/** Prints the URLs, and runs the command with those of the first cluster. Without a command, waits for a signal. */
export function devForeground(clusters: readonly RunningCluster[], options: DevForegroundOptions): Foreground {
  const { command, modules, json, addsRetention, notice, clock, log } = options;
  const notices = new Notices(clock, log.pitfall);
  for (const cluster of clusters) {
    notices.follow(cluster, cluster === clusters[0] ? modules : []);
    if (cluster.pitfallWatch !== undefined) cluster.pitfallWatch.trustsDefaultRetention = !addsRetention;
  }
  const stopped = Promise.withResolvers<number>();
  const requests = watchStopRequests(clock, {
    stop: (signal) => (application === undefined ? stopped.resolve(0) : application.stop(signal)),
    kill() {
      if (application?.hasEnded === false) return application.kill();
      application?.[Symbol.dispose]();
      process.exit(130);
    },
  });
  const [first] = clusters as [RunningCluster];
  const addresses = Object.fromEntries(clusters.map((one) => [one.options.clusterName, addressesOf(one)]));
  if (json) console.log(JSON.stringify(clusters.length === 1 ? addressesOf(first) : addresses));
  else console.log([...clusters.flatMap(greeting), retentionText(first.options.settings)].join("\n"));
  if (clusters.some(isDamaged)) log.pitfall(`Some stored files are missing or damaged. ${RESET_ADVICE}`);
  if (notice !== undefined) log.pitfall(notice);
  const variables = variablesOf(first);
  const application = command.length === 0 ? undefined : new Application({ command, variables, clock, log });
  return {
    ended: (application?.ended ?? stopped.promise).finally(() => notices.flush()),
    [Symbol.dispose]() {
      application?.[Symbol.dispose]();
      requests[Symbol.dispose]();
    },
  };
}

function isDamaged({ bookies, unstartedBookies }: RunningCluster): boolean {
  return (
    unstartedBookies.some(({ error }) => isAboutContent(error)) ||
    bookieHealth(bookies, []).some(({ damagedFiles, limboLedgers }) => damagedFiles.length + limboLedgers.length > 0)
  );
}

function greeting({ options, serviceUrl, adminUrl, controlUrl }: RunningCluster): string[] {
  const { host, dataDir } = options;
  return [
    printable(`Pulsewire is running for development, with its data in ${dataDir}.`),
    `  Pulsar   ${serviceUrl}`,
    `  Console  ${adminUrl}/console/`,
    // Without the flag, a command uses the default ports or the user's context, which can be another cluster.
    `  Commands such as pulsewire send reach it with --admin-url ${shellQuoted(adminUrl)}`,
    ...(controlUrl === undefined ? [] : [`  Control  ${controlUrl}`]),
    ...(EVERY_ADDRESS.has(host) ? [`Listening on all addresses (${host}), so other machines can connect.`] : []),
  ];
}
