import type { Message, MessageId } from "@pulsewire/client";

/** A position in a topic's log. */
export interface Place {
  ledgerId: number;
  entryId: number;
  batchIndex: number;
}

export function placeOf({ ledgerId, entryId, batchIndex }: MessageId): Place {
  return { ledgerId, entryId, batchIndex };
}

export function textOfPlace({ ledgerId, entryId, batchIndex }: Place): string {
  return batchIndex < 0 ? `${ledgerId}:${entryId}` : `${ledgerId}:${entryId}:${batchIndex}`;
}

export function comparePlaces(a: Place, b: Place): number {
  return a.ledgerId - b.ledgerId || a.entryId - b.entryId || a.batchIndex - b.batchIndex;
}

/** A sent message. Messages are recorded in the order of the calls. */
export interface Sent {
  topic: string;
  producer: string;
  text: string;
  key: string;
  /** Messages of the same lane must be stored in the order of the calls. */
  lane: string;
  outcome: { kind: "pending" } | { kind: "stored"; place: Place } | { kind: "failed"; why: string };
  /** The other regions that receive the message. Default: all. */
  replicateTo?: readonly string[] | undefined;
  /** The transaction of the message. Default: none. */
  transaction?: TransactionRecord;
}

/** A transaction that consumes messages and produces their results. */
export interface TransactionRecord {
  name: string;
  /** The acknowledged messages. */
  inputs: Place[];
  outputs: { topic: string; text: string }[];
  /** Time when the application requested the commit. `undefined` if it never did. */
  commitMs?: number;
  /** What the application knows about the end of the transaction. It is aborted unless the commit was requested. */
  outcome: "aborted" | "committed" | "unknown";
}

/** A received message. */
export interface Seen {
  topic: string;
  place: Place;
  text: string;
  key: string;
  atMs: number;
}

/** A message that a consumer received. */
export interface Delivered extends Seen {
  subscription: string;
  consumer: string;
  /** Time when the consumer subscribed. Its queue contains no earlier messages. Default: the start of the run. */
  openedMs?: number;
}

/** A confirmed acknowledgement. */
export interface Receipt {
  topic: string;
  subscription: string;
  place: Place;
  atMs: number;
}

/** A ledger in a topic's list, with its own metadata if it exists. */
export interface StoredLedger {
  ledgerId: number;
  listedEntries: number;
  state?: "OPEN" | "IN_RECOVERY" | "CLOSED";
  lastEntryId?: number;
  ensembleSize?: number;
  writeQuorum?: number;
  fragments?: readonly { firstEntryId: number; bookies: readonly string[] }[];
  /** Whether only tiered storage has the ledger. */
  offloaded?: boolean;
  /** Number of entries that lack a copy after auto-recovery. Only for closed ledgers. */
  entriesLackingCopies?: number;
}

/** The messages that a subscription still delivers. */
export interface Backlog {
  topic: string;
  subscription: string;
  /** Whether its messages are acknowledged in transactions. */
  isTransformed: boolean;
  waiting: Seen[];
}

/** The events of a run, as clients observed them. The checkers use only this history and not the cluster. */
export class History {
  readonly sent: Sent[] = [];
  readonly delivered: Delivered[] = [];
  readonly receipts: Receipt[] = [];
  readonly transactions: TransactionRecord[] = [];
  /** The topics whose messages are transformed in transactions. */
  readonly transformedTopics: Set<string> = new Set();
  /** The topics with messages in transactions. Readers do not see all their entries. */
  readonly transactionalTopics: Set<string> = new Set();
  /** Messages of each reader. */
  readonly followed: Map<string, Seen[]> = new Map();
  /** Messages of readers that read a topic from its start to its end at that time. */
  readonly rereads: { topic: string; seen: Seen[] }[] = [];
  /** Copies of ledgers that were deleted too early, or that are incomplete, one line each. */
  readonly offloadBreaches: string[] = [];
  /** The log of each topic at the end of the run. */
  readonly logs: Map<string, Seen[]> = new Map();
  /** The ledgers of each topic at the end of the run. */
  readonly ledgers: Map<string, StoredLedger[]> = new Map();
  /** Unreadable parts of files on disks that keep synced data, one line each. */
  readonly damage: string[] = [];
  /** Unused data at the end of the run, one line each. */
  readonly orphans: string[] = [];
  /** What is wrong with the restored backups, one line each. */
  readonly backupBreaches: string[] = [];
  /** Only for a restored backup. A run ends without a backlog. */
  readonly backlogs: Backlog[] = [];

  /** Returns what producers and consumers have observed until now. */
  copy(): History {
    const copies = new Map(this.transactions.map((t) => [t, { ...t, inputs: [...t.inputs], outputs: [...t.outputs] }]));
    return Object.assign(new History(), {
      sent: this.sent.map((sent) => ({ ...sent, transaction: copies.get(sent.transaction) })),
      delivered: [...this.delivered],
      receipts: [...this.receipts],
      transactions: [...copies.values()],
      transformedTopics: this.transformedTopics,
    });
  }
}

export function seenOf(topic: string, message: Message, atMs: number): Seen {
  return { topic, place: placeOf(message.messageId), text: message.text(), key: message.key ?? "", atMs };
}
