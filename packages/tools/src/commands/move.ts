import { type Command, Option } from "commander";
import { CliParser, examples } from "../cli-parser.ts";
import type { CliCommand } from "../command.ts";
import { loadClient } from "../load-client.ts";
import type { MoveOptions } from "../move/move-options.ts";
import { joined } from "../repeated-option.ts";
import { withTargetOptions } from "../target/target-options.ts";

const DESCRIPTION = `Moves the topics of a running cluster to another Pulsar cluster, while clients continue to work.

Copies tenants, namespaces, policies, permissions, topics and schemas, then replicates all messages and the positions of
subscriptions. Then it reads both clusters and names each difference. Replication continues until the command runs
again with --switch: this moves all clients to the target cluster. The command can be repeated at any time.

It refuses to change the policies of a namespace in which the target has other topics.`;

/** Moves topics and their clients to another cluster. */
export const move: CliCommand = {
  parser,
  async run(args, runtime) {
    const command = parser().parse([...args], { from: "user" });
    const options = command.opts<MoveOptions & { cancel?: boolean }>();
    if (options.cancel === true) {
      const { runCancel } = await loadClient("The command move", () => import("../move/cancel.ts"));
      return runCancel(options, runtime);
    }
    if (options.to === undefined) command.error("error: required option '--to <url>' not specified");
    const { runMove } = await loadClient("The command move", () => import("../move/run-move.ts"));
    return runMove(options, runtime);
  },
};

function parser(): Command {
  const command = new CliParser("pulsewire move")
    .description(DESCRIPTION)
    .option("--to <url>", "URL of the target cluster, such as pulsar://pulsar.example.com:6650 (required)")
    .option(
      "--to-admin-url <url>",
      "URL of its admin REST API (default: port 8080 if --to has 6650, and 8443 for 6651 with TLS)",
    )
    .option("--to-token <token>", "token for the target cluster, or file:PATH (default: no authentication)")
    .option("--to-trust-certs <file>", "certificates that the target cluster's certificate is checked with")
    .option("--namespaces <names>", "namespaces to move, such as acme/orders,acme/users (default: all)", joined)
    .option("--dry-run", "print what would be changed, without any change")
    .option("--switch", "move the clients when the target cluster has all messages")
    .option("--ignore-rejected", "move the clients even if the target cluster has rejected a policy")
    .option("--ignore-differences", "continue even if the comparison of both clusters finds differences")
    .addOption(
      new Option("--cancel", "stop copying before the clients move. Does not need --to").conflicts([
        "dryRun",
        "switch",
      ]),
    )
    .option("--json", "print the result and the changes as JSON, and all else to standard error")
    .addHelpText(
      "after",
      examples(
        "pulsewire move --to pulsar://pulsar.example.com:6650 --dry-run",
        "pulsewire move --to pulsar://pulsar.example.com:6650 --switch",
      ),
    );
  return withTargetOptions(command);
}
