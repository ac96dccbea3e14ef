import { Argument, type Command } from "commander";
import { CliParser, examples } from "../cli-parser.ts";
import type { CliCommand } from "../command.ts";
import { loadClient } from "../load-client.ts";
import type { QueuesOptions } from "../queues/queues-options.ts";
import { collected, oneFilter } from "../repeated-option.ts";
import { withTargetOptions } from "../target/target-options.ts";
import { countOf } from "./dead-letters.ts";

const DESCRIPTION = `Lists job queues with the number of jobs in each state. With a queue, adds its workers, its schedules and its most frequent errors.

RUNNING is a lower bound: after a broker has restarted or moved a queue, running jobs count in their earlier state again. OLDEST estimates how long the oldest waiting job has been due.

To show a queue that has the name of a command, write public/default/retry.`;

const QUEUE = "name of the queue, such as reports or acme/shop/reports";

/** Shows and repairs the job queues of any Pulsar cluster. */
export const queues: CliCommand = {
  parser,
  async run(args, runtime) {
    const program = parser();
    let code = 0;
    for (const command of [program, ...program.commands]) {
      command.action(async () => {
        const { runQueues } = await loadClient("The command queues", () => import("../queues/run-queues.ts"));
        const [name, state] = command.processedArgs;
        code = await runQueues(command.name(), name, state, command.optsWithGlobals<QueuesOptions>(), runtime);
      });
    }
    await program.parseAsync([...args], { from: "user" });
    return code;
  },
};

function parser(): Command {
  const program = new CliParser("pulsewire queues")
    .description(DESCRIPTION)
    .usage("[options] [queue | namespace | command]")
    .helpCommand(false)
    .argument("[queue]", "a queue, or a namespace such as acme/shop (default: all namespaces)")
    .addHelpText(
      "after",
      examples(
        "pulsewire queues",
        "pulsewire queues reports",
        "pulsewire queues jobs reports failed",
        "pulsewire queues retry reports",
      ),
    );
  const add = (name: string, description: string, ...uses: string[]): Command =>
    program
      .command(name)
      .description(description)
      .argument("<queue>", QUEUE)
      .addHelpText("after", examples(...uses.map((use) => `pulsewire queues ${name} ${use}`)));
  const jobs = add(
    "jobs",
    "list the jobs of a state, oldest first; a running job has the state from which it has started",
    "reports waiting",
    "reports failed --group",
    "reports delayed --filter 'value.customer = 7' --json",
  );
  const retry = add(
    "retry",
    "give failed jobs fresh attempts",
    "reports",
    "reports --filter 'letter.error = TypeError'",
  );
  const remove = add(
    "remove",
    "remove some jobs",
    "reports --id 0mxh3k2qa1b2c3d-12-7",
    "reports delayed --filter 'value.customer = 7'",
  );
  const clear = add("clear", "remove all jobs of a state", "reports failed", "reports waiting --yes");
  add("pause", "let all workers start no more jobs, also those that connect later", "reports");
  add("resume", "end the pause", "reports");
  for (const command of [jobs, remove]) command.addArgument(stateArgument("[state]", "; not needed with --id"));
  clear.addArgument(stateArgument("<state>"));
  for (const command of [jobs, retry, remove]) {
    command
      .option("--filter <filter>", "only jobs that match, such as 'value.amount > 10'", oneFilter)
      .option("--id <id>", "only the job with this id; can be repeated", collected)
      .option(
        "--count <number>",
        `only the oldest jobs (default: all${command === jobs ? ", but a table shows 100" : ""})`,
        countOf,
      );
  }
  jobs.option("--group", "count the failed jobs by the cause of their failure");
  for (const command of [retry, remove, clear]) command.option("-y, --yes", "do not ask first");
  for (const command of [program, ...program.commands]) {
    withTargetOptions(command.option("--json", command === jobs ? "print one JSON object for each job" : "print JSON"));
  }
  return program;
}

function stateArgument(name: string, remark: string = ""): Argument {
  return new Argument(name, `the state of the jobs${remark}`).choices(["waiting", "delayed", "retrying", "failed"]);
}
