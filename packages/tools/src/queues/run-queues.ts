import type { ServerRuntime } from "@pulsewire/runtime";
import type { JobState } from "@pulsewire/workbench/queues/jobs";
import { openQueue } from "@pulsewire/workbench/queues/queue";
import { queueOf } from "@pulsewire/workbench/topics/queues";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { findTopic, MissingError, topicNamed } from "../target/find-topic.ts";
import { namespaceNamed } from "../target/list-topics.ts";
import { type OpenCluster, withCluster } from "../target/open-cluster.ts";
import { printedCommand } from "../target/printed-command.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { changePause, clear, remove, retry } from "./change-jobs.ts";
import { listJobs } from "./list-jobs.ts";
import { showQueue } from "./queue-details.ts";
import { listQueues } from "./queue-list.ts";
import type { QueueRun } from "./queue-run.ts";
import type { QueuesOptions } from "./queues-options.ts";

const ACTIONS: Readonly<Record<string, (run: QueueRun) => Promise<number>>> = {
  jobs: listJobs,
  retry,
  remove,
  clear,
  pause: (run) => changePause(run, true),
  resume: (run) => changePause(run, false),
};

/** Runs `pulsewire queues` or one of its commands. Returns the exit code. */
export function runQueues(
  action: string,
  name: string | undefined,
  state: JobState | undefined,
  options: QueuesOptions,
  runtime: ServerRuntime,
): Promise<number> {
  const { clock } = runtime;
  return withCluster(options, process.env, runtime, async (cluster) => {
    const act = ACTIONS[action];
    const namespace = name && namespaceNamed(name);
    if (name === undefined || (act === undefined && namespace)) return listQueues(cluster, namespace, options, clock);
    const queue = openQueue(cluster, await findQueue(cluster, name), clock);
    return (act ?? showQueue)({ cluster, queue, state, options, clock });
  });
}

/** Looks a queue up without listing its namespace. Rejects with a `UsageError` for any other topic. */
async function findQueue(cluster: OpenCluster, name: string): Promise<TopicRef> {
  const command = (words: string, ...args: string[]): string => `\`${printedCommand(cluster.target, words, args)}\``;
  const topic = topicNamed(name);
  const found = await queueOf(cluster.admin, topic);
  if (found?.part === "waiting") return topic;
  if (found !== undefined) {
    const queue = shownTopic(found.queue.name);
    throw new UsageError(`${name} is one of the topics of the queue ${queue}. Name that queue`);
  }
  const advice = `${command("queues")} lists the queues, and ${command("apply", "MODULE")} creates one`;
  await findTopic(cluster, name, advice).catch((error: unknown) => {
    if (!(error instanceof MissingError && /^(list|ls)$/.test(name))) throw error;
    throw new UsageError(`There is no queue ${name}. ${command("queues")} lists the queues`);
  });
  throw new UsageError(`${topic.name} is a topic, but no queue. ${command("topics", shownTopic(topic.name))} shows it`);
}
