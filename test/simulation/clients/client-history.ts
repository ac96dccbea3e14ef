// What the applications saw and what the clusters stored. Times are virtual ms since the start, and topics have short names.
import type { AllowanceName } from "../allowances.ts";
import type { ApplicationPlan, ClientPlan } from "./client-plan.ts";

export interface Span {
  readonly fromMs: number;
  untilMs: number;
}

/** One life of one partition on one cluster. */
export interface Life extends Span {
  readonly cluster: string;
  readonly partition: string;
  readonly ledgers: Ledger[];
  /** When each durable subscription was created. */
  readonly subscribedMs: Map<string, number>;
  messages: Stored[];
}

export interface Ledger {
  readonly ledgerId: number;
  removedMs: number;
  /** The subscriptions that the broker was serving when it trimmed the ledger. */
  overtaken: readonly string[];
}

/** One copy of a message. A message that is sent again can have several. */
export interface Copy {
  /** Unique for each call of `send`. */
  readonly label: string;
  /** Ledger, entry and index in the batch. */
  readonly place: string;
}

export interface Stored extends Copy {
  readonly life: Life;
  /** The index in `life.messages`. */
  readonly index: number;
  /** The ledger of the first chunk. */
  readonly ledger: Ledger;
  readonly key: string;
  readonly isTombstone: boolean;
  readonly publishedMs: number;
  /** When the broker wrote the first chunk, and the last one. */
  readonly begunMs: number;
  readonly storedMs: number;
}

/** Where an application asks to read. */
export type Target =
  | { kind: "earliest" | "latest" | "last" }
  | { kind: "time"; timeMs: number }
  | { kind: "id"; partition: string; copy: Copy; inclusive: boolean };

export interface Delivery extends Copy {
  kind: "message";
  partition: string;
  /** The label in the decoded value, `undefined` for a tombstone, or the error. */
  value: string | undefined;
}

export type Observation =
  | Delivery
  | { kind: "start" | "seek"; target: Target; call: Call }
  /** The application continues from the position that it stored after this number of observations. */
  | { kind: "resume"; after: number; storedMs: number; call: Call }
  | { kind: "gap"; partition: string; reason: "removed" | "replaced" | "logged" }
  /** `hasMessageAvailable` has returned false. */
  | { kind: "end"; call: Call }
  | { kind: "table"; values: ReadonlyMap<string, string>; call: Span }
  /** A table view that was opened at `sinceMs` has removed a key, whose value was `label`. */
  | { kind: "removal"; key: string; label: string; sinceMs: number }
  /** A reader, consumer or table view that was opened at `sinceMs` has ended with an error. */
  | { kind: "failure"; error: string; sinceMs: number };

export interface Call extends Span {
  readonly what: "send" | "open" | "acquire" | "seek" | "ask" | "refresh" | "reconnect" | "misuse";
  readonly detail: string;
  readonly limitMs: number;
  /** `ok`, `pending`, `abandoned` by a crash, or the code of the error. */
  outcome: string;
}

/** A send that has failed. */
export interface Rejection {
  readonly label: string;
  readonly code: string;
  /** Whether the error says that the message is not stored. */
  readonly notStored: boolean;
  readonly atMs: number;
}

export interface ApplicationRecord {
  readonly plan: ApplicationPlan;
  readonly observations: (Observation & { atMs: number })[];
  readonly calls: Call[];
  /** The confirmed messages. `order` is the index of the call. */
  readonly receipts: (Copy & { order: number })[];
  readonly rejections: Rejection[];
  /** Whether an importer or a burster has rows left. */
  hasRowsLeft?: boolean;
  /** The clusters that the application has used. */
  readonly stays: (Span & { cluster: string })[];
  readonly connects: { atMs: number; address: string }[];
  /** The largest number of bytes that waited in the application's sockets. */
  socketBytesMax: number;
  /** The content of a table view at the end. */
  table?: ReadonlyMap<string, string>;
}

export interface Incident extends Span {
  readonly what: string;
  /**
   * - `outage`: calls cannot succeed.
   * - `silence`: connections are dead, but new ones work.
   * - `blip`: connections end, and new ones work at once.
   * - `missing`: the cluster lacks a topic or some of its partitions.
   */
  readonly effect: "outage" | "silence" | "blip" | "freeze" | "missing" | "compaction" | "none";
  /** What the incident affects. Default: all of them. */
  readonly application?: string;
  readonly cluster?: string;
  readonly topic?: string;
  /** Set if the cluster is healthy, and only an allowance makes this an outage. */
  allowance?: AllowanceName;
}

export interface ClientHistory {
  readonly plan: ClientPlan;
  readonly applications: ApplicationRecord[];
  readonly lives: Life[];
  readonly incidents: Incident[];
  /** Lines for timelines. The checkers do not read them. */
  readonly notes: { atMs: number; application: string; text: string }[];
}

export function placeOf(id: { ledgerId: number; entryId: number; batchIndex: number }): string {
  return `${id.ledgerId}:${id.entryId}:${Math.max(0, id.batchIndex)}`;
}

export function shortName(topic: string): string {
  return topic.slice(topic.lastIndexOf("/") + 1);
}
