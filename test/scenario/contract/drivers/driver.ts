import type {
  ConsumerOptions,
  Message,
  PulsarClient,
  SubscriptionType,
  TopicDefinition,
  Transaction,
} from "@pulsewire/client";
import type { Broker } from "../broker.ts";

export const SUBSCRIPTION = "s";

/** A message, as every way in shows it. */
export interface Job {
  readonly text: string;
  readonly key: string | undefined;
  readonly properties: Readonly<Record<string, string>>;
  readonly transaction?: Transaction | undefined;
}

/** What a scenario can choose for a worker. */
export interface WorkerOptions {
  readonly client: PulsarClient;
  /** `undefined` leaves the type to the way in. */
  readonly type: SubscriptionType | undefined;
  readonly retryMs: number;
  readonly maxRedeliverCount?: number;
  readonly retryEnable?: boolean;
  readonly circuitBreaker?: { probe(): unknown };
  /** Ways without such an option look for new partitions once a minute. */
  readonly partitionsCheckMs?: number;
  /** Options of `run`. */
  readonly run?: { readonly transaction?: true; readonly orderedByKey?: boolean };
}

/** What a driver gets. */
export interface Assignment extends WorkerOptions {
  readonly broker: Broker;
  readonly topic: TopicDefinition;
  /** The message has failed if this rejects. */
  handle(job: Job): Promise<void>;
  /** Receives each error that the way in logs or reports to the application. */
  report(error: unknown): void;
}

export interface Worker {
  /** Drains if the way can, and otherwise closes. Rejects if the drain is incomplete. */
  stop(): Promise<unknown>;
  /** Consumes again with the same consumer, if the way has a call for that. */
  again?(): Promise<unknown>;
}

/** Starts a worker, and resolves once it has subscribed. */
export type Driver = (assignment: Assignment) => Promise<Worker>;

export function jobOf(message: Message, { transaction }: { transaction?: Transaction } = {}): Job {
  const { key, properties } = message;
  return { text: message.text(), key, properties, transaction };
}

export function consumerOptionsOf(options: WorkerOptions): Omit<ConsumerOptions, "topic" | "topics"> {
  const { type, retryMs, maxRedeliverCount, retryEnable = false, partitionsCheckMs } = options;
  return {
    subscription: SUBSCRIPTION,
    type,
    retryEnable,
    ...(options.circuitBreaker && { circuitBreaker: options.circuitBreaker }),
    negativeAckRedeliveryDelayMs: retryMs,
    autoUpdatePartitionsIntervalMs: partitionsCheckMs,
    ...(maxRedeliverCount !== undefined && { deadLetterPolicy: { maxRedeliverCount } }),
  };
}
