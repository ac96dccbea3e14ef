import { type Deferred, deferred } from "@pulsewire/runtime";
import { TimeoutError } from "../../errors.ts";
import type { MessageId } from "../../message-id.ts";
import type { AckTracker } from "./acknowledging/ack-tracker.ts";
import type { MessageIntake } from "./intake/message-intake.ts";
import type { PartitionScope } from "./partition-scope.ts";
import type { ReadingPlace } from "./reading-place.ts";
import type { Seeker } from "./seeker.ts";

/**
 * Maximum time in ms between an acknowledgement of the last message of a terminated topic and the broker's report. A real
 * broker needs a few milliseconds.
 */
const REPORT_MS_MAX = 1000;

export interface TopicEndParts {
  readonly acks: AckTracker;
  readonly place: ReadingPlace;
  readonly seeker: Seeker;
  readonly intake: MessageIntake;
  /** Returns false once the consumer is closing or has ended. */
  isLive(): boolean;
}

/** Decides whether a reader has read all messages of one partition, and whether more messages can arrive. */
export class TopicEnd {
  readonly #scope: PartitionScope;
  readonly #parts: TopicEndParts;
  /** The last message of the topic when a reader had read all messages. */
  #readUpTo: MessageId | undefined;
  #reported: Deferred<boolean> = deferred();

  constructor(scope: PartitionScope, parts: TopicEndParts) {
    this.#scope = scope;
    this.#parts = parts;
  }

  /**
   * Resolves with whether the topic has a message that the application has not received, apart from messages in the
   * queue.
   */
  async hasMessageAvailable(): Promise<boolean> {
    const { place, seeker, intake } = this.#parts;
    const { last, markDelete } = await seeker.lastMessageId();
    // The consumer has left the cluster that answered. Ask the new one.
    if (place.isUnknown) return this.hasMessageAvailable();
    // The last entry can be a chunk of a message that will never be complete.
    if (place.hasMore(last, markDelete)) await intake.checkChunk(last);
    const hasMore = place.hasMore(last, markDelete);
    this.#readUpTo = hasMore ? undefined : last;
    return hasMore;
  }

  /**
   * Resolves with whether a reader has reached the end of a terminated topic. Called after `hasMessageAvailable` has
   * returned false, which is not enough: an open transaction can hide further messages.
   */
  async isReached(): Promise<boolean> {
    const { context, topic, sink, consumer } = this.#scope;
    const { acks, isLive } = this.#parts;
    const last = this.#readUpTo;
    const [queued] = sink.queued(consumer);
    if (!isLive() || last === undefined || queued !== undefined) return false;
    // The broker reports the end when everything is acknowledged, also messages that the reader has skipped.
    const place = { ledgerId: last.ledgerId, entryId: last.entryId, batchIndex: -1, batchSize: 0 };
    if (last.entryId >= 0) acks.acknowledgeCumulative(place).catch(ignoreFailure);
    acks.flush();
    const late = (): TimeoutError => new TimeoutError(`${topic}: the end was not reported`);
    return context.waits.bounded(this.#reported.promise, REPORT_MS_MAX, late).catch(() => false);
  }

  /** Called when the broker reports the end of a terminated topic. */
  onReported(): void {
    this.#reported.resolve(true);
  }

  /** Called when the subscription ends. The broker reports the end again to the next one. */
  reset(): void {
    this.#readUpTo = undefined;
    this.#reported.resolve(false);
    this.#reported = deferred();
  }
}

function ignoreFailure(): void {
  // Ignore the failure, because the broker then reports no end and the next check acknowledges the message again.
}
