import type { Clock, Timer } from "../clock.ts";
import { withoutIds } from "./log-text.ts";
import { type Logger, warnAloud } from "./logger.ts";

/** Time in ms in which a series regains its whole burst. */
const REFILL_MS = 300_000;
/** Time in ms without a line after which a series starts afresh. */
const QUIET_MS = 120_000;
/** Time in ms until omitted lines are counted in the log. It grows for as long as a series goes on. */
const COUNT_AFTER_MS = { first: 10_000, factor: 6, max: 900_000 };
/** Number of different variants of a series that are logged even beyond its burst. */
const VARIANTS_MAX = 5;
const SERIES_MAX = 100;
const NAMES_MAX = 100;

/** An event that can happen very often. */
export interface LogLine {
  /** `aloud` is a warning that also a client without a logger prints. */
  readonly level: "info" | "warn" | "aloud" | "error";
  /** The same for lines that share a limit. */
  readonly series: string;
  /** The number of lines in quick succession that are logged in full. */
  readonly burst: number;
  /** What makes a line news within its series. Words with digits do not count. */
  readonly variant: string;
  readonly text: string;
  /** Provides the lines after the first. */
  readonly error?: { readonly details: string } | undefined;
  /** Stands for the line if it is omitted. */
  readonly name?: string | undefined;
  /** Calls the logger in the trace that the line belongs to. */
  readonly inTrace?: ((log: () => void) => void) | undefined;
}

interface Series {
  used: number;
  latestMs: number;
  countAfterMs: number;
  readonly variants: Set<string>;
  omitted: { count: number; latest: LogLine; readonly names: Set<string>; readonly timer: Timer } | undefined;
}

/** Logs the first lines of each series, and then only how many more there were. */
export class LogLimiter {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #series = new Map<string, Series>();

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /**
   * Logs a line or counts it. Returns whether it was logged.
   * @param isOwed Whether to log it even beyond the burst, because the caller has a limit of its own.
   */
  write(line: LogLine, isOwed?: boolean): boolean {
    const nowMs = this.#clock.monotonicMs();
    const series = this.#seriesOf(line.series, nowMs);
    const { variants, omitted, latestMs } = series;
    if (omitted === undefined) series.used = Math.max(0, series.used - ((nowMs - latestMs) / REFILL_MS) * line.burst);
    series.latestMs = nowMs;
    const known = variants.size;
    if (known < VARIANTS_MAX) variants.add(withoutIds(line.variant));
    if (series.used + 1 <= line.burst) series.used++;
    else if (variants.size === known && !isOwed) {
      this.#omit(series, line);
      return false;
    }
    this.#log(line, `${line.text}${line.error?.details ?? ""}`);
    return true;
  }

  /** Logs the pending counts now. */
  flush(): void {
    for (const series of this.#series.values()) this.#logCount(series);
  }

  #seriesOf(name: string, nowMs: number): Series {
    for (const [key, series] of this.#series) {
      if (nowMs - series.latestMs < QUIET_MS) continue;
      this.#logCount(series);
      this.#series.delete(key);
    }
    const key = this.#series.has(name) || this.#series.size < SERIES_MAX ? name : "";
    return this.#series.getOrInsertComputed(key, () => ({
      used: 0,
      latestMs: nowMs,
      countAfterMs: COUNT_AFTER_MS.first,
      variants: new Set(),
      omitted: undefined,
    }));
  }

  #omit(series: Series, line: LogLine): void {
    series.omitted ??= {
      count: 0,
      latest: line,
      names: new Set(),
      timer: this.#clock.setTimer(series.countAfterMs, () => this.#logCount(series), { recurring: true }),
    };
    const { omitted } = series;
    omitted.count++;
    omitted.latest = line;
    if (line.name !== undefined) omitted.names.add(omitted.names.size < NAMES_MAX ? line.name : "…");
  }

  #logCount(series: Series): void {
    if (series.omitted === undefined) return;
    const { count, latest, names, timer } = series.omitted;
    timer.cancel();
    series.omitted = undefined;
    series.countAfterMs = Math.min(series.countAfterMs * COUNT_AFTER_MS.factor, COUNT_AFTER_MS.max);
    const ageSeconds = Math.round((this.#clock.monotonicMs() - series.latestMs) / 1000);
    const named = names.size > 0 ? `\n  for ${[...names].join(", ")}` : "";
    this.#log(latest, `${count} more like this, the latest ${ageSeconds} s ago: ${latest.text}${named}`);
  }

  #log({ level, inTrace = (log) => log() }: LogLine, text: string): void {
    inTrace(() => (level === "aloud" ? warnAloud(this.#logger, text) : this.#logger[level](text)));
  }
}
