import type { Readable } from "node:stream";
import type { HashingScheme } from "@pulsewire/client";
import type { ServerRuntime } from "@pulsewire/runtime";
import { NotTextError } from "@pulsewire/runtime/decode-text";
import { counted } from "@pulsewire/runtime/units";
import { LineEncoder } from "@pulsewire/workbench/messages/line-encoder";
import { type SendFailure, TopicSender } from "@pulsewire/workbench/messages/topic-sender";
import { parseDuration } from "@pulsewire/workbench/times";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { failure } from "../command.ts";
import { printable } from "../printable.ts";
import { topicNamed } from "../target/find-topic.ts";
import { type OpenCluster, withCluster } from "../target/open-cluster.ts";
import type { TargetOptions } from "../target/target-options.ts";
import { INTERRUPTED, Interruption } from "../terminal/interruption.ts";
import { Progress } from "../terminal/progress.ts";
import { failureAfterNewSchema } from "./file-check.ts";
import { countOf, invalid } from "./option-values.ts";
import { Pace } from "./pace.ts";
import { openInput, type SendInput } from "./send-input.ts";
import { type Additions, Sending } from "./sending.ts";
import { isNotFound, notFound, partitionsOf } from "./topic-lookup.ts";

export interface SendOptions extends TargetOptions {
  readonly file?: string;
  readonly whole?: boolean;
  readonly lines?: boolean;
  readonly json?: boolean;
  readonly key?: string;
  readonly property?: readonly string[];
  readonly hashingScheme?: HashingScheme;
  readonly delay?: string;
  readonly count?: string;
  readonly rate?: string;
}

/** Runs `pulsewire send` and returns its exit code. Rejects with a `UsageError`. */
export async function runSend(
  name: string,
  texts: readonly string[],
  options: SendOptions,
  runtime: ServerRuntime,
  stdin: () => Readable = () => process.stdin,
): Promise<number> {
  const topic = topicNamed(name);
  const additions = additionsOf(options, topic);
  const copies = countOf("--count", options.count, 1) ?? 1;
  const pace = options.rate === undefined ? undefined : new Pace(runtime.clock, rateOf(options.rate));
  const isJson = options.json === true;
  const input = await openInput(texts, options, stdin);
  using interruption = new Interruption(runtime.clock);
  return await withCluster(options, process.env, runtime, async (cluster) => {
    await using sender = await openSender(cluster, topic, options);
    const progress = new Progress(runtime.clock, () =>
      // Progress would overwrite what a user types.
      sender.confirmed < 2 || isTyped ? "" : `Sent ${counted(sender.confirmed, "message")}`,
    );
    const isTyped = input.kind !== "arguments" && options.file === undefined && process.stdin.isTTY === true;
    const notify = (notice: string): void => {
      progress.clear();
      console.error(printable(notice));
    };
    const sent = (): string =>
      `${counted(sender.confirmed, "message")} ${sender.confirmed === 1 ? "was" : "were"} sent`;
    let failed: SendFailure | undefined;
    try {
      const { file } = options;
      if (isJson && file && input.kind === "lines") failed = await failureAfterNewSchema(cluster, sender, file, stdin);
      const encoder = await LineEncoder.open(cluster, sender, notify);
      const isLiteral = options.lines === true;
      const sending = new Sending({ input, isJson, isLiteral, encoder, additions, copies, pace, sender, notify });
      interruption.watch({
        stop() {
          progress[Symbol.dispose]();
          sending.stop();
        },
        awaited: () =>
          sender.pending === 0 ? "the broker" : `the broker to confirm ${counted(sender.pending, "message")}`,
        unfinished: () =>
          `${sent()}${sender.pending === 0 ? "" : `, and the broker may still store ${sender.pending} more`}.`,
      });
      failed ??= await sending.run();
    } finally {
      progress[Symbol.dispose]();
    }
    const { confirmed, lastId } = sender;
    const isInterrupted = interruption.isReceived;
    const ids = { lastId: lastId?.toString(), lastJobId: lastId?.jobId };
    const shownId = ids.lastJobId === undefined ? `the id ${lastId}` : `the job id ${ids.lastJobId}`;
    if (isJson) console.log(printable(JSON.stringify({ topic: topic.name, sent: confirmed, ...ids })));
    if (failed !== undefined)
      return failure(
        `${reasonOf(cluster, failed, input, isJson)}. ${sent()}${failed === sender.failure ? "" : " before it"}.`,
      );
    const context = / in the context .+$/.exec(cluster.target.url.label)?.[0] ?? "";
    if (isInterrupted) console.error(`Interrupted. ${sent()}.`);
    else if (!isJson)
      notify(
        `Sent ${counted(confirmed, "message")} to ${name}${context}${confirmed === 1 ? `, with ${shownId}` : ""}.`,
      );
    return isInterrupted ? INTERRUPTED : 0;
  }).finally(() => input.close());
}

async function openSender(cluster: OpenCluster, topic: TopicRef, { hashingScheme }: SendOptions): Promise<TopicSender> {
  const isNew = (await partitionsOf(cluster, topic)) === undefined;
  if (isNew && /^\.\.?$/.test(topic.localName)) {
    throw new UsageError(
      `The admin API could not show or delete a topic named "${topic.localName}". Choose another name`,
    );
  }
  const sender = await TopicSender.open(cluster, topic, hashingScheme && { hashingScheme }).catch(
    async (error: unknown) => {
      throw isNotFound(error) ? await notFound(cluster, topic) : error;
    },
  );
  if (isNew) console.error(printable(`Created the topic ${topic.name}, which did not exist.`));
  return sender;
}

function reasonOf(cluster: OpenCluster, { number, error }: SendFailure, { kind }: SendInput, isJson: boolean): string {
  if (error instanceof NotTextError) {
    return `${printable(error.message)}${kind === "lines" && !isJson ? ". To send a binary file as one message, add --whole" : ""}`;
  }
  const place = kind === "whole" ? "" : `${kind === "lines" ? "Line" : "Message"} ${number}: `;
  const reason = cluster.explain(error) ?? printable((error as Error).message);
  return `${place}${reason.replace(/\.$/, "")}`;
}

function additionsOf({ key, property, delay }: SendOptions, { isPersistent }: TopicRef): Additions {
  const deliverAfterMs = delay === undefined ? undefined : parseDuration(delay);
  if (delay !== undefined && deliverAfterMs === undefined)
    throw invalid("--delay", "a duration such as 500ms, 30s or 10m", delay);
  if (delay !== undefined && !isPersistent)
    throw new UsageError("A non-persistent topic cannot delay messages. Remove --delay");
  const pairs = property?.map((text) => {
    const at = text.indexOf("=");
    if (at <= 0) throw invalid("--property", "NAME=VALUE", text);
    return [text.slice(0, at), text.slice(at + 1)] as const;
  });
  return { key, properties: pairs && Object.fromEntries(pairs), deliverAfterMs };
}

function rateOf(text: string): number {
  const rate = Number(text.replace(/\/s$/, ""));
  if (!(rate >= 0.001 && Number.isFinite(rate)))
    throw invalid("--rate", "a number of messages per second above 0", text);
  return rate;
}
