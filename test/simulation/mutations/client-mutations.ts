import type { Mutation } from "./mutation.ts";

const CONSUMER = "client/src/consuming/partition/partition-consumer.ts";
const OPENING = "client/src/consuming/open-consumer.ts";
const POSITION = "client/src/consuming/partition/position";
const PRODUCING = "client/src/producing";
const PRODUCER = `${PRODUCING}/partition/partition-producer.ts`;
const TABLE = "client/src/table-view/table-view.ts";

function defect(
  name: string,
  breaks: string,
  ...changes: (readonly [file: string, from: string, to: string])[]
): Mutation {
  const edits = changes.map(([file, from, to]) => ({ file: `packages/${file}`, from, to }));
  return { name: `clients: ${name}`, breaks, of: "clients", seedsMax: 800, edits };
}

/** Known ways to cause a silent gap, or a failure on a healthy cluster. */
export const CLIENT_MUTATIONS: readonly Mutation[] = [
  defect("keep latest symbolic", "a reader from `latest` loses what is sent while it reconnects", [
    `${POSITION}/reading-place.ts`,
    "const isAtHead =",
    'if (start.kind === "id" && isLatest(start.id)) return; const isAtHead =',
  ]),
  defect("give one id to all partitions", "a reader that starts at an id skips messages of other partitions", [
    OPENING,
    "found.length > 1 && isAtMessage(start)",
    "false",
  ]),
  defect(
    "trust ids in another life",
    "a reader skips messages after a failover or a restart without data",
    [CONSUMER, "onSwitched: () => {", "onSwitched: () => { if (!options.durable) return;"],
    [
      `${POSITION}/reader-guard.ts`,
      'if ((answer.kind === "same" || answer.kind === "removed") && answer.witness)',
      'if (answer.kind === "replaced") return options.isReader ? undefined : begin(); if ((answer.kind === "same" || answer.kind === "removed") && answer.witness)',
    ],
  ),
  defect("hide removed messages", "a reader continues after trimmed messages without a report", [
    "client/src/consuming/subscription-consumer.ts",
    "onGap(gap: Gap): void {",
    'onGap(gap: Gap): void { if (gap.reason === "removed" && !gap.message.includes("deleted")) return;',
  ]),
  defect("report every reconnection", "a reader reports a gap although its position exists", [
    `${POSITION}/reader-guard.ts`,
    'if ((answer.kind === "same" || answer.kind === "removed") && answer.witness)',
    'sink.onGap(gapOf(topic, "removed", false)); if ((answer.kind === "same" || answer.kind === "removed") && answer.witness)',
  ]),
  defect("reuse a reader's subscription", "a reader continues at the cursor of its dead connection", [
    `${POSITION}/reader-guard.ts`,
    "this.#renamings++;",
    ";",
  ]),
  defect("store a position without its batch index", "a reader that resumes skips the rest of a batch", [
    "client/src/reading/stored-position.ts",
    "partition, batchIndex, batchSize, undefined",
    "partition, -1, 0, undefined",
  ]),
  defect(
    "acknowledge on another cluster",
    "a late acknowledgement deletes a different message with the same id",
    [CONSUMER, "onSwitched: () => {", "onSwitched: () => { if (options.durable) return;"],
    [`${POSITION}/durable-guard.ts`, "|| witness === undefined) return undefined;", "|| true) return undefined;"],
  ),
  defect("subscribe at the end of another life", "a subscription that the other cluster lacks starts at `Latest`", [
    `${POSITION}/durable-guard.ts`,
    'previous === undefined || options.initialPosition === "Earliest"',
    "true",
  ]),
  defect("keep a consumer's schema versions", "messages of another life are decoded with the wrong schema", [
    "client/src/consuming/partition/intake/message-intake.ts",
    "this.#origin.values = valueReaderOf(context, options.schema, consumer, latest);",
    "this.#origin.values ??= valueReaderOf(context, options.schema, { topic: consumer.topic, life: 0 }, latest);",
  ]),
  defect("keep a producer's schema versions", "messages are stored with the version number of another life", [
    `${PRODUCING}/partition/producer-wire.ts`,
    "this.#bySchema = new WeakMap();",
    "",
  ]),
  defect("keep a table after a gap", "a table view keeps the keys of an earlier life", [
    TABLE,
    "view?.onGap(gap)",
    "undefined",
  ]),
  defect("drop a table's keys in doubt", "a table view loses the keys whose messages have been trimmed", [
    TABLE,
    "if (!outdatesKeys) {",
    "if (false) {",
  ]),
  defect("refresh only known partitions", "`refresh` resolves without the keys of new partitions", [
    TABLE,
    "await this.#reader.consumer.partitions.cover();",
    "",
  ]),
  defect("end with a deleted topic", "one deleted partitioned topic ends a consumer of several", [
    "client/src/consuming/subscription-consumer.ts",
    "if (isMissingTopic(error))",
    'if (error.code === "TopicNotFound")',
  ]),
  defect("back off while calls wait", "sends time out although the cluster is back", [
    "client/src/context/retry-timer.ts",
    "const AWAITED_MS_MAX = 1000;",
    "const AWAITED_MS_MAX = 60_000;",
  ]),
  defect("offer a rejected token again", "a client stays locked out after the issuer has changed its key", [
    "client/src/connection/open-connection.ts",
    "authentication.authData(refreshChallenge())",
    "authentication.authData()",
  ]),
  defect("trust a connection after a timeout", "one send after the other times out on a dead socket", [
    "client/src/connection/connection.ts",
    "this.#keepAlive.test(limitMs);",
    "",
  ]),
  defect("start the limit when the producer is open", "`client.send` waits far longer than `sendTimeoutMs`", [
    `${PRODUCING}/send-line.ts`,
    "this.#limit.endsWaitOf(this.#oldestMs)",
    "false",
  ]),
  defect("count the time of a freeze", "a process that thaws reports timeouts on a healthy cluster", [
    "runtime/src/kit/time-limit.ts",
    "const LATE_MS = 100;",
    "const LATE_MS = Infinity;",
  ]),
  defect("forget timed-out sends", "messages fill a socket beyond the memory limit", [
    PRODUCER,
    "countUntilSent(this.#context, connection, this.#queue.writtenBytes)",
    "void 0",
  ]),
  defect("number an import by key", "a named import that starts again loses rows, and stores others twice", [
    `${PRODUCING}/partition/batcher.ts`,
    "producerName ?? initialSequenceId ?? messageRouter",
    "messageRouter",
  ]),
  defect("ignore slow receipts", "a throttled burst times out with `blockIfQueueFull`", [
    PRODUCER,
    "this.#options.blockIfQueueFull ? this.#queue.progressMs",
    "false ? 0",
  ]),
  defect("forget earlier connections", "a message that an earlier connection has stored is reported as not stored", [
    `${PRODUCING}/partition/send-queue.ts`,
    "send.wasWritten ? error",
    "send.wasWritten && !send.inLimbo ? error",
  ]),
  defect("keep a name that is taken", "a producer is locked out after a restart without data", [
    `${PRODUCING}/partition/producer-registration.ts`,
    "(inLimbo && mayBeOwn) || !this.forgetName()",
    "true",
  ]),
  defect(
    "wait for all partitions at once",
    "two producers with `WaitForExclusive` each get some partitions",
    [`${PRODUCING}/topic-partitions.ts`, 'if (accessMode !== "Shared") await partitions[0]?.open();', ""],
    [PRODUCER, 'options.accessMode === "Shared" ? undefined : own.access', "undefined"],
  ),
  defect("limit the wait of a standby", "a producer that waits for exclusive access rejects when its topic moves", [
    PRODUCER,
    "onQueued(): void {\n    this.#attachment.onAccepted();",
    "onQueued(): void {",
  ]),
];
