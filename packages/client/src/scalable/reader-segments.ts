import type { Timer } from "@pulsewire/runtime";
import { gapOf } from "../consuming/options/gap.ts";
import {
  AT_EARLIEST,
  isAtEnd,
  isAtMessage,
  type Positions,
  type StartPosition,
} from "../consuming/partition/position/start-position.ts";
import type {
  Partition,
  SegmentSourceOptions,
  StartOf,
  TopicSource,
} from "../consuming/subscription/topics/topic-source.ts";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { MessageId } from "../messages/message-id.ts";
import { isRecreated, type Segment, type TopicLayout } from "./layout.ts";
import { LayoutWatch } from "./layout-watch.ts";

/** Time in ms between the checks of a segment whose end the broker has reported before the reader reached it. */
const RECHECK_MS = 1000;

/** The segments that a reader reads now. It reads a segment after all messages of the earlier ones that it replaced. */
export class ReaderSegments implements TopicSource {
  readonly isComplete = true;
  readonly isPartial = true;
  readonly #options: SegmentSourceOptions;
  readonly #watch: LayoutWatch;
  /** The segments that the reader has read to their end, or skips. */
  readonly #finished = new Set<number>();
  /** The start positions of the segments that existed when the reader was created or moved. */
  readonly #starts = new Map<number, StartPosition>();
  /** The segments whose end the broker has reported. It may report it too early, and only once. */
  readonly #reported = new Set<string>();
  #timer: Timer | undefined;
  #isClosed = false;
  #startedAtMs = 0;
  #layout: TopicLayout | undefined;
  #check: () => void = () => undefined;

  constructor(options: SegmentSourceOptions) {
    this.#options = options;
    const onLayout = (layout: TopicLayout): void => {
      const before = this.#layout;
      if (before !== undefined && (layout.epoch < before.epoch || isRecreated(layout, before)))
        this.#startAt([], () => AT_EARLIEST);
      const unfinished = this.#segments.filter(({ id }) => !this.#finished.has(id)).map(({ id }) => id);
      this.#layout = layout;
      this.#checkExist(unfinished);
      this.#checkLater();
      this.#check();
    };
    this.#watch = new LayoutWatch({ ...options, onLayout, onLost: () => undefined });
  }

  async find(first: boolean): Promise<Partition[]> {
    if (first) {
      const { segments } = await this.#watch.open();
      const { start = AT_EARLIEST, stored, topic } = this.#options;
      if (isAtMessage(start)) throw needsSeek(String(topic));
      this.#startAt(segments, ({ id }) => stored?.get(id) ?? start);
      this.#checkExist([...(stored ?? [])].flatMap(([id, own]) => (isAtEnd(own) ? [] : [id])));
    }
    const waiting = new Set(this.#segments.filter(({ id }) => !this.#finished.has(id)).map(({ id }) => id));
    return this.#segments
      .filter(({ id, parents }) => waiting.has(id) && !parents.some((parent) => waiting.has(parent)))
      .map(({ id, topic }) => {
        const start = this.#starts.get(id) ?? AT_EARLIEST;
        return { base: String(this.#options.topic), topic, index: id, start };
      });
  }

  restart(startOf: StartOf): void {
    this.#startAt(this.#segments, ({ topic }) => startOf(topic));
  }

  positions(): Positions {
    const end: StartPosition = { kind: "id", id: MessageId.latest, inclusive: false };
    const startOf = (id: number): StartPosition => {
      const start = this.#starts.get(id) ?? AT_EARLIEST;
      return isAtEnd(start) ? { kind: "time", timestampMs: this.#startedAtMs } : start;
    };
    return new Map(this.#segments.map(({ id }) => [id, this.#finished.has(id) ? end : startOf(id)]));
  }

  start(check: () => void): void {
    this.#check = check;
    check();
  }

  renew(): Promise<boolean> {
    return this.#watch.refresh();
  }

  isFollowed(topic: string): boolean {
    return this.#segments.some((s) => s.topic === topic && !s.active && !this.#finished.has(s.id));
  }

  finish(topic: string): void {
    const segment = this.#segments.find((s) => s.topic === topic);
    if (segment !== undefined) this.#finished.add(segment.id);
    this.#reported.delete(topic);
    this.#checkLater();
  }

  onEnd(topic: string): boolean {
    if (!this.#segments.some((s) => s.topic === topic)) return false;
    this.#reported.add(topic);
    this.#checkLater();
    return true;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#watch.close();
  }

  get #segments(): readonly Segment[] {
    return this.#layout?.segments ?? [];
  }

  /** Repeats the check while a sealed segment with a reported end is unfinished. */
  #checkLater(): void {
    this.#timer?.cancel();
    if (this.#isClosed || ![...this.#reported].some((topic) => this.isFollowed(topic))) return;
    const again = (): void => {
      this.#checkLater();
      this.#check();
    };
    this.#timer = this.#options.context.runtime.clock.setTimer(RECHECK_MS, again, { recurring: true });
  }

  /** Reports a gap if segments that the reader has not finished have been deleted. */
  #checkExist(ids: readonly number[]): void {
    const { topic, onGap } = this.#options;
    const existing = new Set(this.#segments.map(({ id }) => id));
    if (ids.some((id) => !existing.has(id)))
      onGap(gapOf(String(topic), "removed", false, "a segment has been deleted"));
  }

  /** Sets the start position of each segment. Later segments are read from their first message. */
  #startAt(segments: readonly Segment[], startOf: (segment: Segment) => StartPosition): void {
    const starts = segments.map((segment) => ({ ...segment, start: startOf(segment) }));
    this.#startedAtMs = this.#options.context.runtime.clock.now();
    this.#starts.clear();
    this.#finished.clear();
    this.#reported.clear();
    for (const { id, active, start } of starts) {
      // Use the absolute time, because the reader can reach the segment much later.
      this.#starts.set(id, start.kind === "time" ? { kind: "time", timestampMs: start.timestampMs } : start);
      if (!active && isAtEnd(start)) this.#finished.add(id);
    }
  }
}

function needsSeek(topic: string): InvalidConfigurationError {
  return new InvalidConfigurationError(
    `startMessageId must be MessageId.earliest or MessageId.latest for ${topic}; use startPosition, or call seek with a function that returns the id for each segment`,
  );
}
