import { UsageError } from "@pulsewire/workbench/usage-error";
import { type Command, CommanderError, InvalidArgumentError } from "commander";
import type { ApplyOptions } from "../apply/run-apply.ts";
import { CliParser, examples } from "../cli-parser.ts";
import type { CliCommand } from "../command.ts";
import { loadClient } from "../load-client.ts";
import { printable } from "../printable.ts";
import type { SchemaRules } from "../schema/schema-rules.ts";
import { withTargetOptions } from "../target/target-options.ts";

const DESCRIPTION = `Sets up any Pulsar cluster for the topics and subscriptions that modules define.

Prints a plan, and creates namespaces, topics with a setup, their policies and schemas, subscriptions, and retry and dead-letter topics. It removes none of these, and changes no number of partitions. It uses only the setups of the named modules' packages, and names the subscriptions that the modules no longer define. It asks before a step that can lose, repeat or block messages.`;

/** Returns the command that brings a cluster in line with definitions. */
export function applyCommand(loadRules: () => Promise<SchemaRules>): CliCommand {
  return {
    parser,
    async run(args, runtime) {
      // A check exits with 1 only for its verdict, so that a script can tell the verdict from a failure.
      const failureCode = args.includes("--check") || args.includes("--dry-run") ? 2 : 1;
      try {
        const command = parser().parse([...args], { from: "user" });
        const { runApply } = await loadClient("The command apply", () => import("../apply/run-apply.ts"));
        return (await runApply(command.args, command.opts<ApplyOptions>(), runtime, await loadRules())) ?? failureCode;
      } catch (error) {
        if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : failureCode;
        console.error(error instanceof UsageError ? printable(error.message) : error);
        return failureCode;
      }
    },
  };
}

function ownerName(text: string): string {
  if (text.trim() === "") throw new InvalidArgumentError("It must not be empty.");
  return text;
}

function parser(): Command {
  const command = new CliParser("pulsewire apply")
    .description(DESCRIPTION)
    .argument(
      "<modules...>",
      "JavaScript or TypeScript modules that export results of defineTopic and defineSubscription",
    )
    .option("--dry-run", "only print the plan; exit with 1 for a conflict, or with 2 after a failure")
    .option("--check", "as --dry-run, but exit with 1 for any difference or leftover")
    .option("-y, --yes", "do not ask before a step that can lose, repeat or block messages")
    .option("--owner <name>", "the mark of the subscriptions (default: each module's package and path)", ownerName)
    .option("--json", "print the plan and the result as JSON")
    .addHelpText(
      "after",
      examples("pulsewire apply src/topics.ts --dry-run", "pulsewire apply src/topics.ts --context production"),
    );
  return withTargetOptions(command);
}
