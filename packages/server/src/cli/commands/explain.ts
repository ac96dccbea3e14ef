import { ExplainError, type Explanation, explain as explainSubscription, isHarmless } from "@pulsewire/explain";
import { TopicName } from "@pulsewire/protocol";
import { pause } from "@pulsewire/runtime";
import { CliParser, examples } from "@pulsewire/tools/cli-parser";
import { type CliCommand, failure } from "@pulsewire/tools/command";
import { printable } from "@pulsewire/tools/printable";
import { printedCommand } from "@pulsewire/tools/target/printed-command";
import { ClusterRequests } from "@pulsewire/tools/target/requests";
import { resolveTarget } from "@pulsewire/tools/target/target";
import { type TargetOptions, withTargetOptions } from "@pulsewire/tools/target/target-options";
import { checkedUrl } from "@pulsewire/tools/target/urls";
import { formatJson } from "@pulsewire/tools/terminal/json";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { type Command, Option } from "commander";

const DESCRIPTION = `Explains why a subscription receives no messages: the reason, the consumer responsible, and what to do.

It changes nothing, so it can be used with every Pulsar cluster at any time.`;
const REQUEST_MS = 10_000;

interface Options extends TargetOptions {
  cluster?: string;
  json?: true;
}

/** Explains why a subscription receives no messages. Works with every Pulsar cluster. */
export const explain: CliCommand = {
  parser,
  async run(args, runtime) {
    const command = parser().parse([...args], { from: "user" });
    const { cluster, json, ...given } = command.opts<Options>();
    const url = cluster === undefined ? given.url : checkedUrl(cluster, "--cluster");
    const target = await resolveTarget({ ...given, url }, process.env);
    const requests = new ClusterRequests(target, runtime);
    const [topic = "", subscription = ""] = command.args;
    let denied: Response | undefined;
    try {
      const explanation = await explainSubscription({
        async ask(path) {
          const answer = await requests.send({ method: "GET", path, timeoutMs: REQUEST_MS });
          denied = answer.status === 401 || answer.status === 403 ? answer.clone() : undefined;
          return answer;
        },
        topic: topicNameOf(topic),
        subscription,
        pause: (ms) => pause(runtime.clock, ms),
        now: () => runtime.clock.now(),
        async isPaused(queue) {
          // Only this question needs the client's package, so the rest of the explanation does without it.
          const asking = await import("@pulsewire/tools/queues/ask-for-pause").catch(() => undefined);
          return asking?.askForPause(queue, { ...given, url }, runtime);
        },
      });
      console.log(json === true ? formatJson(explanation) : textOf(explanation));
      return 0;
    } catch (error) {
      if (!(error instanceof ExplainError)) throw error;
      if (denied !== undefined) throw await requests.rejection(denied);
      if (error.status === 404) await requests.checkUrl(REQUEST_MS);
      const lacksAdvice = error.status === 404 && !error.message.endsWith(".");
      const advice = lacksAdvice ? `. \`${printedCommand(target, "topics")}\` lists the topics` : "";
      return failure(printable(`${error.message}${advice}`));
    }
  },
};

function parser(): Command {
  return withTargetOptions(
    new CliParser("pulsewire explain")
      .description(DESCRIPTION)
      .argument("<topic>", "name of the topic, such as orders or persistent://public/default/orders")
      .argument("<subscription>", "name of the subscription")
      .addOption(new Option("--cluster <url>", "the same as --url").conflicts("url"))
      .option("--json", "print the explanation as JSON")
      .addHelpText(
        "after",
        examples(
          "pulsewire explain orders billing",
          "pulsewire explain acme/shop/orders billing --context prod --json",
        ),
      ),
  );
}

function topicNameOf(topic: string): string {
  try {
    return TopicName.parse(topic).toString();
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

function textOf({ summary, remedy, client, evidence, topic, partitions }: Explanation): string {
  const values = Object.entries(evidence).map(([name, value]) => `${name}=${value}`);
  const affected = Object.values(partitions ?? {}).filter((reason) => !isHarmless(reason));
  return [
    summary,
    ...(remedy === "" ? [] : [remedy]),
    "",
    ...(client === undefined ? [] : [`Consumer:   ${client.name} at ${client.address}`]),
    ...(partitions === undefined
      ? []
      : [`Partition:  ${topic} (${affected.length} of ${Object.keys(partitions).length} are affected)`]),
    `Statistics: ${values.join(", ")}`,
  ]
    .map(printable)
    .join("\n");
}
