import { parseSeconds } from "@pulsewire/workbench/times";
import { PARTITIONS_MAX } from "@pulsewire/workbench/topics/rules";
import { type Command, InvalidArgumentError } from "commander";
import { CliParser, examples } from "../cli-parser.ts";
import type { CliCommand } from "../command.ts";
import { loadClient } from "../load-client.ts";
import { withTargetOptions } from "../target/target-options.ts";
import type { TopicsOptions } from "../topics/topics-options.ts";

const DESCRIPTION = `Lists topics with their rates, backlog and size. With a topic, shows its subscriptions, its consumers and what blocks them.

Backlogs are in entries, as Pulsar counts them: a batch of messages is one entry. OLDEST is the age of a subscription's oldest waiting message. A list has the largest backlog of each topic's subscriptions. Brokers update rates once a minute, and --watch measures them itself.

To show a topic that is called create or delete, write public/default/create.`;

const TOPIC = "name of the topic, such as orders or acme/shop/orders";

/** Lists, inspects, creates and deletes the topics of any Pulsar cluster. */
export const topics: CliCommand = {
  parser,
  async run(args, runtime) {
    const program = parser();
    let code = 0;
    for (const command of [program, ...program.commands]) {
      command.action(async (name: string | undefined) => {
        const { runTopics } = await loadClient("The command topics", () => import("../topics/run-topics.ts"));
        code = await runTopics(command.name(), name, command.optsWithGlobals<TopicsOptions>(), runtime);
      });
    }
    const [verb = "", topic = "-"] = args;
    if (/^(describe|show|stats|info|get|list|ls)$/.test(verb) && !topic.startsWith("-")) {
      program.error(`error: leave out '${verb}': pulsewire topics ${topic}`);
    }
    await program.parseAsync([...args], { from: "user" });
    return code;
  },
};

function parser(): Command {
  const program = new CliParser("pulsewire topics")
    .description(DESCRIPTION)
    .usage("[options] [topic | namespace | command]")
    .helpCommand(false)
    .argument("[topic]", "a topic, or a namespace such as acme/shop (default: all namespaces)")
    .option("-w, --watch", "refresh until you press Ctrl-C")
    .option("--interval <seconds>", "time between two refreshes (default: 2)", seconds)
    .option("--system", "also list the topics that the cluster itself uses, and all five of each queue")
    .option("--json", "print JSON; with --watch, one line for each refresh")
    .addHelpText(
      "after",
      examples(
        "pulsewire topics",
        "pulsewire topics acme/shop --json",
        "pulsewire topics orders --watch",
        "pulsewire topics create orders --partitions 4",
      ),
    );
  program
    .command("create")
    .description("create a topic")
    .argument("<name>", TOPIC)
    .option("-p, --partitions <count>", "number of partitions (default: 0, a topic without them)", partitions)
    .option("--json", "print the topic as JSON")
    .addHelpText("after", examples("pulsewire topics create orders", "pulsewire topics create acme/shop/orders -p 4"));
  program
    .command("delete")
    .description("delete a topic with its messages and subscriptions")
    .argument("<topic>", TOPIC)
    .option("-y, --yes", "do not ask")
    .option("--force", "disconnect its producers and consumers")
    .option("--json", "print the topic as JSON")
    .addHelpText("after", examples("pulsewire topics delete orders", "pulsewire topics delete orders --yes --force"));
  for (const command of [program, ...program.commands]) withTargetOptions(command);
  return program;
}

function seconds(text: string): number {
  const value = parseSeconds(text) ?? 0;
  if (value >= 0.1 && value <= 86_400) return value;
  throw new InvalidArgumentError("It must be a number of seconds from 0.1 to 86400.");
}

function partitions(text: string): number {
  if (/^\d+$/.test(text) && Number(text) <= PARTITIONS_MAX) return Number(text);
  throw new InvalidArgumentError(`It must be a whole number from 0 to ${PARTITIONS_MAX}.`);
}
