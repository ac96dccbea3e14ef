import type { ServingCommand } from "../command.ts";
import { commandLog } from "../command-log.ts";
import { devArguments, devParser } from "../dev/dev-arguments.ts";
import { ignoreInGit, resetData } from "../dev/dev-folder.ts";
import { devForeground } from "../dev/dev-foreground.ts";
import { ProcessFamily } from "../dev/process-family.ts";
import { DEV_RETENTION } from "../dev/retention.ts";
import { END_FAMILY_FLAG } from "../dev/sentries.ts";

/** Runs a cluster as `serve` does, with defaults for development, and the user's command beside it. */
export const dev: ServingCommand = {
  parser: devParser,
  async run(given, runtime, serve) {
    const { clock } = runtime;
    if (given[0] === END_FAMILY_FLAG && given[1] !== undefined) {
      await new ProcessFamily(given[1], clock).end();
      return 0;
    }
    const { args, command, resets, isDefaultFolder, json } = devArguments(given, process.env);
    const log = commandLog(args);
    let addsRetention = true;
    return serve({
      args,
      env: process.env,
      moreOptions({ settings = {} }) {
        addsRetention = Object.keys(DEV_RETENTION).some((name) => !(name in settings));
        return { settings: { ...DEV_RETENTION, ...settings } };
      },
      async beforeStart(options) {
        if (resets) await resetData(options, isDefaultFolder, runtime);
        await ignoreInGit(options);
      },
      foreground: (clusters) => devForeground(clusters, { command, json, addsRetention, clock, log }),
    });
  },
};
