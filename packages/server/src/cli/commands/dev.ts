import { loadClient } from "@pulsewire/tools/load-client";
import type { ServingCommand } from "../command.ts";
import { commandLog } from "../command-log.ts";
import { devArguments, devParser } from "../dev/dev-arguments.ts";
import { ignoreInGit, isCuredByReset, resetData } from "../dev/dev-folder.ts";
import { devForeground, RESET_ADVICE } from "../dev/dev-foreground.ts";
import { configuredUrls, variablesOf } from "../dev/dev-variables.ts";
import { ProcessFamily } from "../dev/process-family.ts";
import { DEV_RETENTION } from "../dev/retention.ts";
import { END_FAMILY_FLAG } from "../dev/sentries.ts";

/** A laptop often has only a few percent of its disk free, and still many gigabytes. */
const DEV_DISK_USAGE = { diskUsageThreshold: 0.999, diskUsageLwmThreshold: 0.998 } as const;

/** Runs a cluster as `serve` does, with defaults for development, and the user's command beside it. */
export const dev: ServingCommand = {
  parser: devParser,
  async run(given, runtime, serve) {
    const { clock } = runtime;
    if (given[0] === END_FAMILY_FLAG && given[1] !== undefined) {
      await new ProcessFamily(given[1], clock).end();
      return 0;
    }
    const { args, command, modules, resets, isDefaultFolder, json, wantsAllPitfalls } = devArguments(
      given,
      process.env,
    );
    const log = commandLog(args);
    const call = { given, isDefaultFolder };
    let addsRetention = true;
    let notice: string | undefined;
    await using topics =
      modules.length === 0
        ? undefined
        : new (await loadClient("--topics", () => import("../dev/dev-topics.ts"))).DevTopics(modules, runtime);
    return await serve({
      args,
      env: process.env,
      moreOptions({ settings = {} }) {
        addsRetention = Object.keys(DEV_RETENTION).some((name) => !(name in settings));
        return {
          settings: { ...DEV_RETENTION, ...DEV_DISK_USAGE, ...settings },
          // From outside its process, a worker that fails or stands at a breakpoint looks as if it forgot to acknowledge.
          ignoredPitfalls: wantsAllPitfalls ? [] : ["never-acknowledged"],
        };
      },
      async beforeStart(options) {
        // A module with an error must stop the start before a reset deletes anything.
        await topics?.load(variablesOf(configuredUrls(options.cluster)));
        if (resets) await resetData(options, call, runtime);
        await ignoreInGit(options);
      },
      ...(topics && {
        seed: (cluster, paths) => topics.seed(cluster, paths),
        async afterSeed(cluster) {
          notice = await topics.compare(cluster);
          // A module can hold connections and timers.
          await topics[Symbol.asyncDispose]();
        },
      }),
      async afterFailure(error, options) {
        if (await isCuredByReset(error, options, call)) log.fatal(RESET_ADVICE);
      },
      foreground: (clusters) =>
        devForeground(clusters, {
          command,
          modules: topics?.owningFiles ?? [],
          json,
          addsRetention,
          notice,
          clock,
          log,
        }),
    });
  },
};
