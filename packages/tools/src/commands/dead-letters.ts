import { type Command, InvalidArgumentError, Option } from "commander";
import { CliParser } from "../cli-parser.ts";
import type { CliCommand } from "../command.ts";
import type { DeadLetterOptions } from "../dead-letters/selection.ts";
import { loadClient } from "../load-client.ts";
import { collected, oneFilter } from "../repeated-option.ts";
import { withTargetOptions } from "../target/target-options.ts";

const DESCRIPTION = `Lists the messages that the consumers of a subscription have given up on, and sends them back.

Listing changes nothing. --redrive sends a letter through TOPIC-SUBSCRIPTION-RETRY, so that no other subscription gets it. A letter leaves the list only after its copy is confirmed.`;

const EXAMPLES = `
Examples:
  pulsewire dead-letters orders billing
  pulsewire dead-letters orders billing --group
  pulsewire dead-letters orders billing --json > letters.jsonl
  pulsewire dead-letters orders billing --redrive
  pulsewire dead-letters orders billing --redrive --filter 'key = customer-7' --yes
  pulsewire dead-letters orders billing --redrive --to orders`;

/** Lists and returns dead letters. Works with every Pulsar cluster. */
export const deadLetters: CliCommand = {
  parser,
  async run(args, runtime) {
    const command = parser().parse([...args], { from: "user" });
    const [topic = "", subscription = ""] = command.args;
    const { runDeadLetters } = await loadClient(
      "The command dead-letters",
      () => import("../dead-letters/run-dead-letters.ts"),
    );
    return runDeadLetters(topic, subscription, command.opts<DeadLetterOptions>(), runtime);
  },
};

function parser(): Command {
  const command = new CliParser("pulsewire dead-letters")
    .description(DESCRIPTION)
    .argument("<topic>", "the topic that the messages were sent to, such as orders")
    .argument("<subscription>", "the subscription whose consumers have failed")
    .option("--filter <filter>", "only letters that match, such as 'value.amount > 10'", oneFilter)
    .option("--id <id>", "only the letter with this id from the list; can be repeated", collected)
    .option("--count <number>", "only the oldest letters (default: all, but a table shows 100)", countOf)
    .option("--json", "print one JSON object for each letter, or for the result of a change")
    .addOption(
      new Option("--group", "count the letters by the cause of their failure").conflicts(["redrive", "dismiss"]),
    )
    .option("--redrive", "return the letters to the subscription, through its retry topic")
    .option("--to <topic>", "with --redrive: another retry topic, or the topic itself for all its subscriptions")
    .addOption(new Option("--dismiss", "remove the letters from the list without sending them").conflicts("redrive"))
    .option("--any-origin", "include letters that name another topic or subscription, such as imported ones")
    .option("-y, --yes", "do not ask first")
    .option("--dead-letter-topic <topic>", "look only there (default: TOPIC-SUBSCRIPTION-DLQ, and shared topics)");
  return withTargetOptions(command).addHelpText("after", EXAMPLES);
}

export function countOf(given: string): number {
  if (/^[1-9]\d{0,14}$/.test(given)) return Number(given);
  throw new InvalidArgumentError("Use a whole number from 1.");
}
