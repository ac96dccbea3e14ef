import type { Consumer, Message, MessageId, Producer, ProducerMessage, PulsarClient, Reader } from "@pulsewire/client";
import { PulsarError } from "@pulsewire/client";
import type { BrokerLimits } from "./broker-limits.ts";

/** A test case. It passes if `run` resolves. */
export interface Case {
  name: string;
  run(ctx: Context): Promise<void>;
}

/** The environment of a case, with its own client. */
export interface Context {
  client: PulsarClient;
  serviceUrl: string;
  adminUrl: string;
  /** Makes names unique when the cases run on the same cluster again. */
  runId: string;
  /** The server is Apache Pulsar. */
  isApache: boolean;
  limits: BrokerLimits;
  /** Returns a unique topic name. */
  topic(name: string, namespace?: string): string;
  admin(method: string, path: string, body?: unknown): Promise<unknown>;
  /** Returns a namespace of this run. `dedup` has deduplication enabled. */
  namespace(kind: "dedup"): Promise<string>;
}

/** Returns the admin path of a topic. */
export function adminPath(topic: string): string {
  return `/admin/v2/${topic.replace("://", "/")}`;
}

export function equal(actual: unknown, expected: unknown, what: string): void {
  const [a, b] = [JSON.stringify(actual), JSON.stringify(expected)];
  if (a !== b) throw new Error(`${what}: got ${short(a)}, want ${short(b)}`);
}

export function check(condition: boolean, what: string): void {
  if (!condition) throw new Error(what);
}

function short(text: string | undefined): string {
  return text === undefined ? "undefined" : text.slice(0, 200);
}

/** Checks that a promise rejects with one of the given codes. */
export async function rejects(promise: Promise<unknown>, codes: readonly string[], what: string): Promise<PulsarError> {
  try {
    await promise;
  } catch (error) {
    if (error instanceof PulsarError && codes.includes(error.code)) return error;
    throw new Error(`${what}: rejected with ${String(error)}, want ${codes.join(" or ")}`);
  }
  throw new Error(`${what}: did not reject, want ${codes.join(" or ")}`);
}

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Waits until a condition is true. Rejects after `ms`. */
export async function until(what: string, ms: number, condition: () => boolean | Promise<boolean>): Promise<void> {
  const endMs = Date.now() + ms;
  while (!(await condition())) {
    if (Date.now() > endMs) throw new Error(`${what}: not within ${ms} ms`);
    await sleep(20);
  }
}

/**
 * Unloads a topic whose subscription `s` has acknowledgements that must be kept. The first acknowledgement makes Pulsar
 * create a ledger for the cursor. An unload during that time loses acknowledgements, even confirmed ones.
 */
export async function unloadAfterAcks(admin: Context["admin"], topic: string): Promise<void> {
  await until("the cursor is open", 20_000, async () => {
    const stats = (await admin("GET", `${adminPath(topic)}/internalStats`)) as { cursors: { s: { state: string } } };
    return stats.cursors.s.state === "Open";
  });
  await admin("PUT", `${adminPath(topic)}/unload`);
}

export interface TakeOptions {
  ms?: number;
  ack?: boolean;
}

/** Receives `count` messages and acknowledges them, unless `ack` is false. */
export async function take(consumer: Consumer, count: number, options: TakeOptions = {}): Promise<Message[]> {
  const messages: Message[] = [];
  for (let i = 0; i < count; i++) {
    let message: Message;
    try {
      message = await consumer.receive(options.ms ?? 20_000);
    } catch (error) {
      throw new Error(`after ${i} of ${count} messages: ${String(error)}`);
    }
    messages.push(message);
    if (options.ack !== false) await consumer.acknowledge(message);
  }
  return messages;
}

/**
 * Receives `count` messages of batches that are partly acknowledged, and checks that no others follow. Returns their
 * texts, without the `acknowledged` ones if the broker cannot remember these.
 */
export async function takeRest(
  consumer: Consumer,
  count: number,
  acknowledged: readonly string[],
  { keepsBatchIndexes }: BrokerLimits,
): Promise<string[]> {
  const rest: string[] = [];
  for (;;) {
    const message = await consumer.receive(rest.length < count ? 20_000 : 700).catch((error: unknown) => {
      if (!(error instanceof PulsarError && error.code === "Timeout")) throw error;
    });
    if (message === undefined) return rest;
    await consumer.acknowledge(message);
    if (keepsBatchIndexes || !acknowledged.includes(message.text())) rest.push(message.text());
  }
}

export async function read(reader: Reader, count: number): Promise<string[]> {
  const out: string[] = [];
  for (let i = 0; i < count; i++) out.push((await reader.readNext(20_000)).text());
  return out;
}

/** Checks that no further message arrives. */
export async function nothing(consumer: Consumer, ms = 700): Promise<void> {
  try {
    const message = await consumer.receive(ms);
    throw new Error(`unexpected message: ${message.text().slice(0, 60)} (${message.messageId})`);
  } catch (error) {
    if (!(error instanceof PulsarError && error.code === "Timeout")) throw error;
  }
}

export const texts = (messages: readonly Message[]): string[] => messages.map((m) => m.text());
export const numbers = (from: number, below: number): string[] =>
  Array.from({ length: below - from }, (_, i) => String(from + i));
export const sorted = (values: readonly string[]): string[] => [...values].sort();

/** Sends texts at once and waits for all receipts. `extra` returns further fields of each message. */
export function sendAll(
  producer: Producer,
  bodies: readonly string[],
  extra: (i: number) => ProducerMessage = () => ({}),
): Promise<MessageId[]> {
  return Promise.all(bodies.map((data, i) => producer.send({ ...extra(i), data })));
}
