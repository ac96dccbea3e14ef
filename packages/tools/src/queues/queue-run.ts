import type { Clock } from "@pulsewire/runtime";
import type { JobState } from "@pulsewire/workbench/queues/jobs";
import type { QueueAccess } from "@pulsewire/workbench/queues/queue";
import { printable } from "../printable.ts";
import type { OpenCluster } from "../target/open-cluster.ts";
import { type PrintedOptions, printedCommand } from "../target/printed-command.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import type { QueuesOptions } from "./queues-options.ts";

/** One command on one queue. */
export interface QueueRun {
  readonly cluster: OpenCluster;
  readonly queue: QueueAccess;
  /** The state that the command line names. */
  readonly state: JobState | undefined;
  readonly options: QueuesOptions;
  readonly clock: Clock;
}

/** Returns another command on the same queue, which the user can paste. */
export function commandFor(
  { cluster, queue }: QueueRun,
  action: string,
  state?: string,
  options?: PrintedOptions,
): string {
  const args = [shownTopic(queue.topic.name), ...(state === undefined ? [] : [state])];
  return `\`${printedCommand(cluster.target, `queues ${action}`, args, options)}\``;
}

/** Prints a sentence beside the result. */
export function note(text: string): void {
  console.error(printable(text));
}

/** Returns a time to the second, such as `2027-01-10T09:30:00Z`. Another client can store one that no date has. */
export function timeText(ms: number): string {
  return new Date(ms).toJSON()?.replace(/\.\d+Z$/, "Z") ?? "never";
}
