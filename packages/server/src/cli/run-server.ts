import { createNodeRuntime } from "@pulsewire/runtime/node";
import { counted } from "@pulsewire/runtime/units";
import { loadClient } from "@pulsewire/tools/load-client";
import { EVERY_ADDRESS } from "../cluster/options/resolved-options.ts";
import type { RunningCluster } from "../cluster/running-cluster.ts";
import { startWithControl } from "../start/start-cluster.ts";
import { addressesOf } from "./cluster-addresses.ts";
import type { OnReady, ServeInput } from "./command.ts";
import { type CommandLog, commandLog } from "./command-log.ts";
import { connectToCluster } from "./connect-to-cluster.ts";
import { failed, failedToStart } from "./failed.ts";
import { type CliOptions, parseCommandLine } from "./options.ts";
import { PitfallLog } from "./pitfall-log.ts";
import { runRegions } from "./run-regions.ts";
import { untilSignal } from "./until-signal.ts";

/** Runs a cluster until its foreground ends. Returns the exit code. */
export async function runServer(input: ServeInput, onReady?: OnReady): Promise<number> {
  let log: CommandLog;
  try {
    log = commandLog(input.args);
  } catch (error) {
    return failed(error, console.error);
  }
  return serve(input, log, onReady);
}

async function serve(input: ServeInput, log: CommandLog, onReady?: OnReady): Promise<number> {
  const { args, env, fileSettings, bookiesFlag, moreOptions, beforeStart } = input;
  // A worker that still runs reconnects at once. It would create its topic without the setup, and the seed would skip it.
  let isSeeded = false;
  const seed = async (first: RunningCluster, paths: readonly string[]): Promise<void> => {
    await (input.seed ?? seedFiles)(first, paths);
    isSeeded = true;
    await input.afterSeed?.(first);
  };
  let options: CliOptions | undefined;
  let cluster: RunningCluster;
  const pitfalls = new PitfallLog(log.pitfall);
  try {
    options = await parseCommandLine(args, env, fileSettings, log);
    for (const warning of options.warnings) log.warn(warning);
    Object.assign(options.cluster, moreOptions?.(options.cluster), { isStarting: () => !isSeeded });
    await beforeStart?.(options);
    if (options.regions !== undefined) return await runRegions(options, options.regions, log, { ...input, seed });
    cluster = await startWithControl({
      logger: log,
      connectToCluster,
      consoleControl: options.consoleControl,
      loadLabs: async () => (await loadClient("Labs", () => import("./controlled-labs.ts"))).controlledLabs(),
      ...(options.cluster.pitfalls ? { onLastPitfalls: pitfalls.add } : {}),
      ...options.cluster,
    });
    await seed(cluster, options.seeds).catch(async (error: unknown) => {
      await cluster.close();
      throw error;
    });
  } catch (error) {
    const code = failedToStart(error, options?.cluster, bookiesFlag, log.fatal);
    if (options !== undefined) await input.afterFailure?.(error, options);
    return code;
  }
  using _following = options.cluster.pitfalls ? pitfalls.follow(cluster, createNodeRuntime().clock) : undefined;
  using foreground =
    input.foreground?.([cluster]) ??
    untilSignal(options.json ? JSON.stringify(addressesOf(cluster)) : greeting(cluster));
  try {
    await onReady?.(cluster);
    const end = await Promise.race([foreground.ended, cluster.lost.then((failure) => ({ failure }))]);
    if (typeof end === "number") return end;
    if (end.failure === undefined) return 0;
    log.fatal("The server stops, because the cluster cannot start again:");
    return failed(end.failure, log.fatal);
  } finally {
    await cluster.close();
  }
}

/** Skips existing topics, because a data directory contains them from the first start. */
function seedFiles(cluster: RunningCluster, paths: readonly string[]): Promise<unknown> {
  return cluster.seedAll(paths, { skipExisting: true });
}

function greeting(cluster: RunningCluster): string {
  const { host, dataDir, settings } = cluster.options;
  const { brokers, bookies, unstartedBookies, serviceUrl, serviceUrlTls, webSocketUrl, adminUrl, controlUrl } = cluster;
  const missing = unstartedBookies.length === 0 ? "" : ` (${unstartedBookies.length} not started)`;
  return [
    `Pulsewire is running: ${counted(brokers.length, "broker")}, ${counted(bookies.length, "bookie")}${missing}, ${dataDir === undefined ? "in memory" : `in ${dataDir}`}.`,
    `  Pulsar     ${serviceUrl}`,
    ...(serviceUrlTls === undefined ? [] : [`  TLS        ${serviceUrlTls}`]),
    `  WebSocket  ${webSocketUrl}`,
    `  Console    ${adminUrl}/console/`,
    `  Admin      ${adminUrl}/admin/v2`,
    `  Metrics    ${adminUrl}/metrics/`,
    ...(controlUrl === undefined ? [] : [`  Control    ${controlUrl}`]),
    ...(settings.pulsarVersion === "none" ? [] : [`It behaves as Pulsar ${settings.pulsarVersion}.`]),
    ...(EVERY_ADDRESS.has(host) ? [`Listening on all addresses (${host}), so other machines can connect.`] : []),
    "Press Ctrl-C to stop.",
  ].join("\n");
}
