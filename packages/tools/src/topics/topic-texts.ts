import { isHarmless } from "@pulsewire/explain";
import { QUEUE_SUBSCRIPTION } from "@pulsewire/protocol/queues";
import { counted, formatBytes, formatCount, formatDuration, formatRate } from "@pulsewire/runtime/units";
import { printable } from "../printable.ts";
import { type PrintedTarget, printedCommand } from "../target/printed-command.ts";
import { colorsFor } from "../terminal/colors.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { type Column, formatTable } from "../terminal/table.ts";
import type { ConsumerDetails, SubscriptionDetails, TopicDetails } from "./topic-details.ts";
import type { ListRow } from "./topic-list.ts";
import type { TopicSummary } from "./topic-summary.ts";

function figure(title: string, text: (summary: TopicSummary) => string): Column<ListRow> {
  return { title, align: "right", text: (row) => ("error" in row ? "?" : text(row)) };
}

const TOPICS: readonly Column<ListRow>[] = [
  { title: "TOPIC", text: ({ topic }) => topic.replace(/^persistent:\/\//, "") },
  figure("PARTITIONS", ({ partitions }) => (partitions === 0 ? "-" : formatCount(partitions))),
  figure("SUBS", ({ subscriptionCount }) => formatCount(subscriptionCount)),
  figure("IN/S", ({ messagesInPerSecond }) => formatRate(messagesInPerSecond)),
  figure("OUT/S", ({ messagesOutPerSecond }) => formatRate(messagesOutPerSecond)),
  figure("BACKLOG", (summary) => jobsText(summary) ?? lettersText(summary) ?? entries(summary.backlogEntries)),
  figure("SIZE", ({ sizeBytes }) => formatBytes(sizeBytes)),
];

const SUBSCRIPTIONS: readonly Column<SubscriptionDetails>[] = [
  { title: "SUBSCRIPTION", text: ({ name }) => name },
  { title: "TYPE", text: ({ type }) => (type === "None" ? "-" : type) },
  { title: "OUT/S", align: "right", text: ({ messagesOutPerSecond }) => formatRate(messagesOutPerSecond) },
  { title: "BACKLOG", align: "right", text: ({ backlogEntries }) => entries(backlogEntries) },
  {
    title: "MESSAGES",
    align: "right",
    text: ({ backlogMessagesMax: most }) =>
      most === undefined ? "?" : most === 0 ? "0" : `up to ${formatCount(most)}`,
  },
  {
    title: "OLDEST",
    align: "right",
    text: ({ backlogEntries, oldestWaitingAgeMs: ageMs }) =>
      backlogEntries === 0 ? "-" : ageMs === undefined ? "?" : formatDuration(ageMs - (ageMs % 1000)),
  },
  {
    title: "STATE",
    text: ({ explanation }) => explanation?.reason.replace(/\B[A-Z]/g, " $&").toLowerCase() ?? "not examined",
    color: (row) => (row.explanation === undefined ? "dim" : isStuck(row) ? "red" : "green"),
  },
];

const CONSUMERS: readonly Column<ConsumerDetails & { subscription: string; type: string }>[] = [
  { title: "CONSUMER", text: ({ name }) => name },
  { title: "SUBSCRIPTION", text: ({ subscription }) => subscription },
  { title: "ADDRESS", text: ({ address }) => address },
  {
    title: "UNACKED",
    align: "right",
    // Brokers count them only for these types.
    text: ({ unacknowledgedMessages, type }) => (type.endsWith("Shared") ? formatCount(unacknowledgedMessages) : "-"),
  },
  { title: "PERMITS", align: "right", text: ({ permits }) => formatCount(permits) },
  {
    title: "BLOCKED",
    text: ({ isBlocked }) => (isBlocked ? "yes" : "no"),
    color: (row) => (row.isBlocked ? "red" : undefined),
  },
];

function entries(count: number): string {
  return count === 0 ? "0" : counted(count, "entry", "entries");
}

function jobsText({ queue }: TopicSummary): string | undefined {
  if (queue === undefined) return undefined;
  const states = (["waiting", "running", "delayed", "retrying", "failed"] as const).filter((state) => queue[state] > 0);
  return `queue: ${states.map((state) => `${formatCount(queue[state])} ${state}`).join(", ") || "no jobs"}`;
}

function lettersText({ openLetters: open }: TopicSummary): string | undefined {
  return open && `${open.isEstimate ? "about " : ""}${counted(open.count, "open letter")}`;
}

function isStuck({ explanation, backlogEntries }: SubscriptionDetails): boolean {
  return explanation !== undefined && !isHarmless(explanation.reason) && backlogEntries > 0;
}

export function listText(rows: readonly ListRow[]): string {
  return rows.length === 0 ? "" : formatTable(TOPICS, rows);
}

export function detailsText(details: TopicDetails, target: PrintedTarget): string {
  const { topic, partitions, producers, readers, sizeBytes, subscriptions, partOfQueue: queue } = details;
  const { bold } = colorsFor(process.stdout);
  const facts = [
    ...(partitions === 0 ? [] : [counted(partitions, "partition")]),
    formatBytes(sizeBytes),
    ...(details.openLetters === undefined ? [] : [lettersText(details)]),
    counted(producers, "producer"),
    ...(readers === 0 ? [] : [counted(readers, "reader")]),
    `${formatRate(details.messagesInPerSecond)} messages/s in`,
    `${formatRate(details.messagesOutPerSecond)} out`,
  ];
  const consumers = subscriptions.flatMap(({ name, type, consumers }) =>
    consumers.map((one) => ({ ...one, subscription: name, type })),
  );
  const isCounted = subscriptions.some(({ backlogMessagesMax }) => backlogMessagesMax);
  const columns = SUBSCRIPTIONS.filter(({ title }) => isCounted || title !== "MESSAGES");
  const reasons = subscriptions
    .filter((one) => isStuck(one) || one.explanation?.reason === "AllSlotsBusy")
    .map(({ name, explanation }) => {
      const sentences = [explanation?.summary ?? "", explanation?.remedy ?? ""].filter(Boolean);
      return `${bold(printable(name))}: ${sentences.map(printable).join("\n  ")}`;
    });
  const letters = subscriptions
    .filter(({ name, deadLetterTopics }) => deadLetterTopics.length > 0 && !(queue && name === QUEUE_SUBSCRIPTION))
    .map(({ name }) => {
      const command = printable(printedCommand(target, "dead-letters", [shownTopic(topic), name]));
      return `${bold(printable(name))} has a dead-letter topic. \`${command}\` lists its letters.`;
    });
  if (queue !== undefined) {
    const command = printable(printedCommand(target, "queues", [shownTopic(queue)]));
    letters.unshift(`This is one of the topics of a job queue. \`${command}\` shows all its jobs.`);
  }
  return [
    `${bold(printable(topic))}\n${facts.join(", ")}`,
    subscriptions.length === 0
      ? "No subscriptions. Without one, only a retention policy keeps messages."
      : formatTable(columns, subscriptions),
    ...reasons,
    ...(letters.length === 0 ? [] : [letters.join("\n")]),
    ...(consumers.length === 0 ? [] : [formatTable(CONSUMERS, consumers)]),
  ].join("\n\n");
}
