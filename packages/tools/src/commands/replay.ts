import type { Command } from "commander";
import { CliParser, examples } from "../cli-parser.ts";
import type { CliCommand } from "../command.ts";
import { loadClient } from "../load-client.ts";
import type { ReplayOptions } from "../replay/run-replay.ts";
import { withTargetOptions } from "../target/target-options.ts";

const DESCRIPTION = `Moves one subscription back, so that its consumers get the stored messages since a time again.

First says how many entries will repeat, and asks. Changes nothing if the move would drop an older message that still waits, such as a delayed one. Only a retention policy keeps acknowledged messages for a replay.

If the subscription has several workers, stop them first. Otherwise, a call that is still running can overwrite what another worker replays.`;

/** Repeats the messages since a time for one subscription of any Pulsar cluster. */
export const replay: CliCommand = {
  parser,
  async run(args, runtime) {
    const command = parser().parse([...args], { from: "user" });
    const { runReplay } = await loadClient("The command replay", () => import("../replay/run-replay.ts"));
    return runReplay(command.args[0] ?? "", command.opts<ReplayOptions>(), runtime);
  },
};

function parser(): Command {
  const command = new CliParser("pulsewire replay")
    .description(DESCRIPTION)
    .argument("<topic>", "name of the topic, such as orders or acme/shop/orders")
    .requiredOption("-s, --subscription <name>", "the subscription that gets the messages again")
    .requiredOption("--since <time>", "a time such as 10m or 2026-12-20T12:00, or earliest")
    .option("-y, --yes", "do not ask")
    .addHelpText(
      "after",
      examples(
        "pulsewire replay orders --subscription billing --since 1h",
        "pulsewire replay orders -s billing --since 2026-12-20T12:00Z --yes",
      ),
    );
  return withTargetOptions(command);
}
