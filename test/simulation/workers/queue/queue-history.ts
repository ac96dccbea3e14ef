import type { JobState, QueueStatus } from "@pulsewire/client/admin";
import type { Job, WorkerRecord } from "../worker-history.ts";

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

export function createQueueHistory(): QueueHistory {
  return { pauses: [], withdrawals: [], statuses: [], stored: [], markWrites: 0, bids: [], epochMs: 0 };
}
