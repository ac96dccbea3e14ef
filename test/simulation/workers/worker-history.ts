import type { Stall, StallKind, Transaction } from "@pulsewire/client";
import type { JobState, QueueStatus } from "@pulsewire/client/admin";
import type { FailureKind, JobPlan, PutOff, Way, WorkerPlan } from "./worker-plan.ts";

/** The time of an event that has not happened. All times are virtual ms since the start. */
export const NEVER: number = Number.POSITIVE_INFINITY;

/** The time for which a consumer borrows the messages of a partition. */
export interface Attachment {
  /** When the worker learned that it had lost the connection or the active role. */
  lostMs: number;
  /** When the worker gave back all its messages. */
  readonly rewindsMs: number[];
}

/** One arrival of an entry at a worker. */
export interface Copy {
  readonly arrivedMs: number;
  readonly attachment: Attachment;
  /** The local name of its topic. */
  readonly topic?: string;
  readonly redeliveryCount: number;
  /** The time before which it must not start, if it has one. */
  readonly dueMs?: number | undefined;
  /** The id of its job, in a queue. A batch has `NaN`. */
  readonly jobId?: number | undefined;
  /** When the worker asked the broker to take it back. */
  returnedMs?: number;
  /** When the worker of a queue acknowledged it. */
  acknowledgedMs?: number;
}

/** One request that acknowledges messages in a transaction. */
export interface TransactionAck {
  readonly entries: readonly string[];
  answeredMs: number;
  isConflict: boolean;
}

/** What a worker has sent and received for one transaction. */
export interface TransactionRecord {
  readonly acks: TransactionAck[];
  /** When the worker first asked for the commit. */
  commitMs: number;
}

/** One process of the service, with one consumer. */
export interface WorkerRecord {
  readonly name: string;
  readonly way: Way;
  /** The arrivals of each entry, by `entryName`. */
  readonly copies: Map<string, Copy[]>;
  /** By `transactionName`. */
  readonly transactions: Map<string, TransactionRecord>;
  readonly warnings: Set<string>;
  /** Errors that have ended its processing. */
  readonly errors: string[];
  queuedMessagesMax: number;
  /** When its loop got errors without a turn of the event loop. */
  frozenMs: number;
  drain?: Drain;
  /** When it began to stop, or crashed. */
  stoppedMs: number;
  /** When its process ended without a further byte. */
  killedMs: number;
  /** When its process started. */
  readonly createdMs: number;
  /** When it had subscribed. */
  joinedMs: number;
  /** When it first met the trouble of the plan. */
  troubledMs: number;
  /** When the key store or the registry first served it again after that. */
  servedMs: number;
  readonly calls: Call[];
  readonly hasProbe: boolean;
  readonly probes: Probe[];
  /** The times at which `run` rejected at its start, and was called again. */
  readonly restartsMs: number[];
  /** When `subscribe` has rejected. */
  readonly failedJoinsMs: number[];
  /** The times at which it called `seek`, which makes it forget its failures. */
  readonly seeksMs: number[];
  /** Only if the plan has a trouble. */
  readonly samples: HealthSample[];
}

/** One call of the application's probe, until it answers or its signal is aborted. */
export interface Probe {
  readonly startMs: number;
  endMs: number;
  answer: "none" | "up" | "down" | "aborted";
}

/** What `health()` has returned. */
export interface HealthSample {
  readonly atMs: number;
  readonly isConnected: boolean;
  readonly stalls: readonly { readonly kind: StallKind; readonly sinceMs: number }[];
}

/** One call of a handler. A call that the database has refused contains no attempt. */
export interface Call {
  readonly worker: WorkerRecord;
  readonly jobs: readonly Job[];
  /** The entry of each job. */
  readonly entries: readonly string[];
  readonly fate: "works" | "refused" | "hangs";
  readonly startMs: number;
  endMs: number;
  /** When its time limit ends. With a transaction, the limit includes the wait for the coordinator before the call. */
  expiresMs: number;
  hasThrown: boolean;
  /** The number of probes that its worker had started when it ended. The clock cannot order events of one instant. */
  probesBeforeEnd: number;
}

export interface Drain {
  readonly fromMs: number;
  readonly wasConnected: boolean;
  untilMs: number;
  drained: boolean;
}

/** The work of a handler on one job. */
export interface Attempt {
  readonly job: Job;
  readonly call: Call;
  readonly worker: WorkerRecord;
  readonly entry: string;
  /** The latest arrival of the entry before the call. */
  readonly copy: Copy;
  /** Number of times that the message has passed through the retry topic. */
  readonly retries: number;
  readonly startMs: number;
  readonly startedInDrain: boolean;
  /** What the context of `run` has said. */
  readonly told?: { readonly attempt: number; readonly isLastAttempt: boolean; readonly jobId: string } | undefined;
  /** Set if its outcome is `put off`. */
  putOff?: PutOff;
  endMs: number;
  /** The time for which earlier calls of its turn block the event loop, so that it really starts that much later. */
  readonly blockedMs?: number;
  /** When its block of the event loop ends, if it has one. */
  unblockedMs?: number;
  /** The name of the transaction that acknowledges its write, if any. */
  transaction?: string;
  /** When it wrote to the database. */
  writtenMs: number;
  /**
   * `unconfirmed` means that the write has succeeded, but the acknowledgement or the commit has not. `interrupted` means
   * that the cluster was unavailable, has let the transaction expire, or has taken the message back before the planned failure.
   */
  outcome: "running" | "success" | "unconfirmed" | "interrupted" | "put off" | FailureKind;
}

export interface Job extends JobPlan {
  sentMs: number;
  storedMs: number;
  entry: string;
  /** Set if a schedule has made it. */
  readonly tick?: Tick;
  /** What the send to a queue has returned. */
  receipt?: { readonly jobId: string; readonly isDuplicate: boolean };
  readonly attempts: Attempt[];
  readonly calls: Call[];
  readonly letters: {
    readonly atMs: number;
    /** When the application received it. */
    readonly seenMs: number;
    readonly encrypted: boolean;
    readonly properties: Readonly<Record<string, string>>;
  }[];
  /** Number of its messages in the topic of the results. */
  results: number;
}

/** A fault, or something that a worker has noticed. */
export interface Incident {
  readonly what: string;
  /**
   * A `disruption` can lose or delay deliveries and acknowledgements. A `handover` moves messages between workers in an
   * orderly way.
   */
  readonly effect: "disruption" | "handover" | "none";
  readonly fromMs: number;
  untilMs: number;
}

/** An operator's request that removes messages from the subscription. */
export interface Removal {
  /** When the broker confirmed it. */
  doneMs: number;
  /** The jobs stored before this time are removed once the broker has confirmed it. */
  readonly surelyBeforeMs: number;
  /** The jobs sent before this time may be removed. */
  possiblyBeforeMs: number;
}

/** The tick for which a worker has made a job. Its times are in ms since the start. */
export interface Tick {
  readonly schedule: number;
  readonly timeMs: number;
  readonly previousMs: number | undefined;
  readonly worker: WorkerRecord;
}

/** A pause of the whole queue. */
export interface Pause {
  /** When the operator called `pause`, and when that resolved. */
  readonly fromMs: number;
  storedMs: number;
  /** When the operator first called `resume`, and when that resolved. */
  resumingMs: number;
  untilMs: number;
}

/** A call of `remove` with a job, or of `clear` with a state. */
export interface Withdrawal {
  readonly of: Job | JobState;
  readonly fromMs: number;
  /** When the call resolved. A call that has rejected can take effect at any time. */
  untilMs: number;
}

/** A job in one of the queue's topics. */
export interface StoredJob {
  readonly job: Job;
  readonly state: JobState;
  readonly entry: string;
  readonly publishedMs: number;
}

/** A result of `status` while nothing changes. */
export interface StatusSample {
  readonly status: QueueStatus;
  /** What the simulation knows to be true. */
  readonly expected: Partial<QueueStatus>;
}

/** What the operator of a queue has done, and what its topics contain at the end. */
export interface QueueHistory {
  readonly pauses: Pause[];
  readonly withdrawals: Withdrawal[];
  readonly statuses: StatusSample[];
  /** The messages of all topics but that of the dead letters, in the order of each topic. */
  stored: readonly StoredJob[];
  /** Number of the messages that count crashes. */
  markWrites: number;
  /** The keys of the bids that nothing has removed. */
  bids: readonly string[];
  /** When the workers began to be replaced by those without schedules. */
  schedulesEndMs?: number;
  /** The wall clock at the start of the run. */
  epochMs: number;
}

/** What the application and its operator have seen. */
export interface WorkerHistory {
  readonly plan: WorkerPlan;
  /** By their ids. The jobs of schedules follow the planned ones. */
  readonly jobs: Job[];
  readonly workers: WorkerRecord[];
  /** In the order of their starts. */
  readonly attempts: Attempt[];
  /** The last write of each key. */
  readonly database: Map<string, Attempt>;
  readonly incidents: Incident[];
  readonly removals: Removal[];
  /** When the last random fault was over. */
  faultsEndMs?: number;
  /** The trouble of the plan, once it has begun. */
  trouble?: Incident;
  /** Stays empty without a queue. */
  readonly queue: QueueHistory;
  /** The jobs that made no progress beside poison messages, and the keys that `health()` named at that time. */
  stall?: { readonly atMs: number; readonly jobs: readonly Job[]; readonly blockedKeys: readonly string[] };
  /** What the brokers, the receiver queues and `health()` contain at the end. */
  left?: { readonly backlog: number; readonly queuedMessages: number; readonly stalls: readonly Stall[] };
}

export function createHistory(plan: WorkerPlan, planned: readonly JobPlan[]): WorkerHistory {
  const jobs = planned.map(jobOf);
  const queue = { pauses: [], withdrawals: [], statuses: [], stored: [], markWrites: 0, bids: [], epochMs: 0 };
  return { plan, jobs, workers: [], attempts: [], database: new Map(), incidents: [], removals: [], queue };
}

/** Returns a job that has not been sent. */
export function jobOf(job: JobPlan): Job {
  return { ...job, sentMs: NEVER, storedMs: NEVER, entry: "", attempts: [], calls: [], letters: [], results: 0 };
}

/** Returns whether an incident keeps the process of a worker from running. */
export function isStandstill({ what }: Incident, worker: string): boolean {
  return what === `${worker} is suspended` || what === `${worker} blocks its event loop`;
}

/** Returns a name that is unique in the cluster, because each ledger belongs to one topic. */
export function entryName({ ledgerId, entryId }: { ledgerId: number | bigint; entryId: number | bigint }): string {
  return `${ledgerId}:${entryId}`;
}

export function transactionName({ mostSigBits, leastSigBits }: Transaction["id"]): string {
  return `${mostSigBits}:${leastSigBits}`;
}
