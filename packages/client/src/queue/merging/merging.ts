import { COVER_PROPERTY, MERGE_KEY_PREFIX, SCHEDULE_PROPERTY } from "@pulsewire/protocol/queues";
import { microtask, type Timer } from "@pulsewire/runtime";
import type { JobTurns, Turn, WorkerControl } from "../../consuming/consumer-engine.ts";
import { placeKey } from "../../consuming/partition/entries/places.ts";
import type { MessageOwner, ReceivedMessage } from "../../consuming/partition/entries/received-message.ts";
import type { ClientContext } from "../../context/client-context.ts";
import type { QueueRecords } from "../queue-records.ts";
import { Bids, bidOf } from "./bids.ts";
import { Covers, coverOf } from "./covers.ts";
import type { MergeOptions } from "./merge-options.ts";

/** Maximum time in ms for which a job waits for its bid and its cover. It then starts without them. */
const BID_MS = 2000;
/** Time in ms between two looks for expired bids, and for jobs that wait although their key has no call. */
const REVIEW_MS = 10_000;
/** Time in ms for which a call without a time limit has the turn. One with a limit has it for `SETTLING_MS` longer than that. */
const TURN_MS = 60_000;
const SETTLING_MS = 5000;

/** A job of this worker that has asked for the turn of its key. */
interface Candidate {
  readonly key: string;
  readonly partition: MessageOwner;
  readonly round: Round;
  /** Whether the worker has yet to read its own bid, and so all earlier ones. */
  awaitsBid: boolean;
  readonly hasBid: boolean;
  isRunning: boolean;
  /** What a successful call proves. It is fixed before the call begins. */
  cover: string | undefined;
}

/** The jobs that have bid at the same time. They share one request for the ends of the topics, and one time limit. */
interface Round {
  /** `asking`: the ends are unknown. `answered`: only bids are missing. `over`: its jobs wait for nothing. */
  state: "asking" | "answered" | "over";
  readonly members: Candidate[];
  /** The number of members that have yet to read their bids. */
  unread: number;
  timer?: Timer;
}

/**
 * Merges the jobs with one key. Bids among the queue's records decide whose call is next, and the other jobs of the key wait
 * without a slot. The record that removes a bid carries the cover of a successful call. Losing either costs a further call.
 */
export class Merging implements JobTurns {
  readonly #context: ClientContext;
  readonly #worker: WorkerControl;
  readonly #records: QueueRecords;
  readonly #mergeBy: MergeOptions["mergeBy"];
  /** Without it, the worker shares nothing with others, because a merge key can be personal data. */
  readonly #hash: ((text: string) => string) | undefined;
  readonly #bids = new Bids();
  readonly #covers: Covers;
  /** By record. */
  readonly #candidates = new Map<string, Candidate>();
  /** The record of the job that this worker has let start, by merge key. */
  readonly #chosen = new Map<string, string>();
  /** The jobs that wait for the turn, by merge key and then by record. */
  readonly #parked = new Map<string, Map<string, ReceivedMessage>>();
  #review: Timer | undefined;
  /** Resolves once the latest round has its answer. */
  #asking: Promise<void> = Promise.resolve();
  /** The round that has not asked yet. */
  #round: Round | undefined;
  /** Counts how often the broker has taken jobs back. */
  #epoch = 0;
  /** The number of bids that are on their way, and whether one of those has missed its time. No more are written then. */
  #writing = 0;
  #isLate = false;

  constructor(
    context: ClientContext,
    worker: WorkerControl,
    records: QueueRecords,
    { mergeBy, windowMs }: MergeOptions,
    hash: ((text: string) => string) | undefined,
  ) {
    this.#context = context;
    this.#worker = worker;
    this.#records = records;
    this.#mergeBy = mergeBy;
    this.#hash = hash;
    this.#covers = new Covers(windowMs);
    if (hash !== undefined) records.listen(this.#onRecord);
  }

  onStarting(): void {
    this.#review ??= this.#context.runtime.clock.setTicker(REVIEW_MS, this.#onReview);
  }

  turnOf(message: ReceivedMessage): Turn {
    const record = MERGE_KEY_PREFIX + placeKey(message);
    const own = this.#candidates.get(record);
    const key = own?.key ?? this.#keyOf(message);
    if (key === undefined) return "start";
    if (this.#covers.has(key, message)) return "skip";
    if (own !== undefined && own.round.state !== "over" && (own.round.state === "asking" || own.awaitsBid))
      return "wait";
    if ((this.#holderOf(key) ?? record) !== record) {
      this.#parked.getOrInsertComputed(key, () => new Map()).set(record, message);
      return "park";
    }
    this.#chosen.set(key, record);
    if (own !== undefined) return "start";
    this.#bid(record, key, message.entry.owner);
    return "wait";
  }

  onStarted(message: ReceivedMessage): void {
    const own = this.#candidates.get(MERGE_KEY_PREFIX + placeKey(message));
    if (own !== undefined) own.isRunning = true;
  }

  onLeft(message: ReceivedMessage, how: "succeeded" | "ended" | "returned"): void {
    const record = MERGE_KEY_PREFIX + placeKey(message);
    const own = this.#candidates.get(record);
    // A second delivery of a running job leaves its call alone, and a returned job may be running in another worker.
    if (how === "returned" && own?.isRunning !== false) return;
    if (own !== undefined || this.#bids.has(record))
      this.#withdraw(record, how === "succeeded" ? own?.cover : undefined);
  }

  onTakenBack(partition: MessageOwner): void {
    this.#epoch++;
    this.#covers.forget(this.#now());
    for (const [record, own] of this.#candidates) {
      own.cover = undefined;
      if (own.partition === partition && !own.isRunning) this.#withdraw(record);
    }
    for (const [key, parked] of this.#parked) {
      for (const [record, { entry }] of parked) if (entry.owner === partition) parked.delete(record);
      if (parked.size === 0) this.#parked.delete(key);
    }
  }

  onClosing(): void {
    this.#review?.cancel();
    this.#parked.clear();
    for (const [record, own] of this.#candidates) if (!own.isRunning) this.#withdraw(record);
  }

  /** Returns the hash of a job's merge key. The job of a schedule stands for its own span of time, so it has none. */
  #keyOf(message: ReceivedMessage): string | undefined {
    if (SCHEDULE_PROPERTY in message.properties) return undefined;
    let key: unknown;
    try {
      key = this.#mergeBy(message.value as never);
    } catch {
      key = null;
    }
    if (key === undefined || key === "") return undefined;
    // Broken characters would all get the same bytes.
    if (typeof key === "string" && key.isWellFormed()) return this.#hash?.(key) ?? key;
    const detail =
      "a job runs without merging, because its value is unreadable, or mergeBy has thrown or returned no string";
    this.#context.warnings.once(`${this.#worker.topic}: ${detail}`);
    return undefined;
  }

  /** Returns the record of the job that has the turn. A call of this worker keeps it, even if its bid has expired. */
  #holderOf(key: string): string | undefined {
    const chosen = this.#chosen.get(key);
    const own = chosen === undefined ? undefined : this.#candidates.get(chosen);
    return own?.isRunning ? chosen : (this.#bids.holderOf(key, this.#now()) ?? chosen);
  }

  #bid(record: string, key: string, partition: MessageOwner): void {
    this.#round ??= this.#beginRound();
    const round = this.#round;
    const awaitsBid = this.#hash !== undefined && this.#records.isAvailable && !this.#isLate;
    const own: Candidate = { key, partition, round, awaitsBid, hasBid: awaitsBid, isRunning: false, cover: undefined };
    this.#candidates.set(record, own);
    round.members.push(own);
    if (!awaitsBid) return;
    round.unread++;
    this.#writing++;
    const { limitMs } = this.#worker;
    const bid = bidOf(key, this.#now(), limitMs > 0 ? limitMs + SETTLING_MS : TURN_MS);
    void this.#records.write(record, bid).then((isStored) => {
      if (--this.#writing === 0) this.#isLate = false;
      if (!isStored) this.#onBidRead(own);
    });
  }

  /** The request must begin after its jobs have arrived, and its answer must come before their calls begin. */
  #beginRound(): Round {
    const round: Round = { state: "asking", members: [], unread: 0 };
    round.timer = this.#context.runtime.clock.setTimer(BID_MS, () => {
      this.#isLate = this.#writing > 0 && round.unread > 0;
      round.state = "over";
      if (this.#round === round) this.#round = undefined;
      this.#worker.wake();
    });
    this.#asking = this.#asking.then(async () => {
      if (this.#round !== round) return;
      const epoch = this.#epoch;
      this.#round = undefined;
      const ends = await this.#worker.lastPlaces();
      if (round.state === "over") return;
      round.state = "answered";
      const cover = epoch === this.#epoch ? coverOf(this.#now(), ends) : undefined;
      for (const own of round.members) own.cover = cover;
      this.#onProgress(round);
    });
    return round;
  }

  #onBidRead(own: Candidate): void {
    if (!own.awaitsBid) return;
    own.awaitsBid = false;
    own.round.unread--;
    this.#onProgress(own.round);
  }

  #onProgress(round: Round): void {
    if (round.state !== "answered" || round.unread > 0) return;
    round.state = "over";
    round.timer?.cancel();
    microtask(() => this.#worker.wake());
  }

  /** Removes the bid of a job, which can also be that of a crashed worker. */
  #withdraw(record: string, cover?: string): void {
    const own = this.#candidates.get(record);
    const key = this.#bids.delete(record) ?? own?.key;
    if (key === undefined) return;
    this.#candidates.delete(record);
    if (own !== undefined) this.#onBidRead(own);
    if (this.#chosen.get(key) === record) this.#chosen.delete(key);
    if (cover !== undefined) this.#covers.add(key, cover);
    if (this.#hash !== undefined && (own === undefined || own.hasBid))
      void this.#records.write(record, null, cover === undefined ? undefined : { [COVER_PROPERTY]: `${key} ${cover}` });
    // The caller may be changing the receiver queue.
    if (this.#parked.has(key)) microtask(() => this.#release(key, 1));
  }

  readonly #onRecord = (
    record: string,
    bid: string | undefined,
    properties?: Readonly<Record<string, string>>,
  ): void => {
    if (!record.startsWith(MERGE_KEY_PREFIX)) return;
    if (bid !== undefined) {
      const own = this.#candidates.get(record);
      this.#bids.add(record, bid, this.#now());
      if (own !== undefined) this.#onBidRead(own);
      return;
    }
    const text = properties?.[COVER_PROPERTY];
    const covered = text?.slice(0, text.indexOf(" "));
    if (covered !== undefined) this.#covers.add(covered, (text as string).slice(covered.length + 1));
    const key = this.#bids.delete(record);
    if (key !== undefined || covered !== undefined)
      this.#release(key ?? (covered as string), key === undefined ? 0 : 1);
  };

  /** Skips the covered jobs of a key. If no call has the turn, a number of others go back to the broker, which knows of their removal. */
  #release(key: string, count: number, isOverdue = false): void {
    const parked = this.#parked.get(key);
    if (parked === undefined) return;
    let left = isOverdue || this.#holderOf(key) === undefined ? count : 0;
    for (const [record, message] of parked) {
      const isCovered = this.#covers.has(key, message);
      if (!isCovered && left-- <= 0) continue;
      parked.delete(record);
      this.#worker.unpark(message, isCovered);
    }
    if (parked.size === 0) this.#parked.delete(key);
  }

  readonly #onReview = (): void => {
    for (const record of this.#bids.expired(this.#now())) {
      const own = this.#candidates.get(record);
      if (own === undefined) this.#withdraw(record);
      // The call may hang, so another worker gets the chance of a duplicate.
      else this.#release(own.key, 1, true);
    }
    for (const key of this.#parked.keys()) this.#release(key, Number.POSITIVE_INFINITY);
  };

  #now(): number {
    return this.#context.runtime.clock.now();
  }
}
