import { type Clock, guardedLogger, type Logger, LogLimiter, logText } from "@pulsewire/runtime";

/** Maximum number of incidents of one kind that the log names. One further incident stands for all others. */
const NAMED_MAX = 10;
/** Number of similar lines in quick succession that are logged in full. */
const BURST = { warn: 10, error: 50 } as const;
const LENGTH_MAX = 2000;

/** A failure that lasts. The subject identifies it, so figures that change belong in the detail. */
export type Incident = readonly [subject: string, detail: string];

/** The log of a cluster. Each text becomes one line of limited length, without credentials and control characters. */
export class ServerLog {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #limiter: LogLimiter;
  /** The open incidents, by subject. */
  readonly #open = new Map<string, { readonly sinceMs: number; readonly kind: string | undefined }>();
  #isClosed = false;

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = guardedLogger(logger);
    this.#limiter = new LogLimiter(clock, this.#logger);
  }

  write(level: keyof Logger, text: string): void {
    this.#logger[level](logText(text, LENGTH_MAX));
  }

  /** Logs an event that can happen very often. After the first lines of a series, only their number is logged. */
  limited(level: "warn" | "error", series: string, text: string): void {
    const line = logText(text, LENGTH_MAX);
    this.#limiter.write({ level, series, burst: BURST[level], variant: line, text: line });
  }

  isOpen(subject: string): boolean {
    return this.#open.has(subject);
  }

  /** Logs the beginning of an incident, unless it is open. Use `update` if clients can cause any number of subjects. */
  begin([subject, detail]: Incident, kind?: string): void {
    if (this.#isClosed || this.#open.has(subject)) return;
    this.#open.set(subject, { sinceMs: this.#clock.monotonicMs(), kind });
    this.write("warn", `${subject}. ${detail}.`);
  }

  /** Logs the end of an incident, if it is open. */
  end(subject: string): void {
    const incident = this.#open.get(subject);
    if (incident === undefined) return;
    this.#open.delete(subject);
    this.write(
      "info",
      `Ended after ${Math.round((this.#clock.monotonicMs() - incident.sinceMs) / 1000)} s: ${subject}.`,
    );
  }

  /**
   * Begins the given incidents, and ends all others of their kind.
   * @param kind A plural, such as `slow bookies`.
   */
  update(kind: string, incidents: Iterable<Incident>): void {
    const unnamed = new Map(incidents);
    const others = `There are more ${kind}`;
    let named = 0;
    for (const [subject, incident] of this.#open) {
      if (incident.kind !== kind) continue;
      if (unnamed.delete(subject)) named++;
      else this.end(subject);
    }
    // Name no successors during a mass failure. A slow recovery would otherwise list every case.
    for (const incident of this.isOpen(others) ? [] : unnamed) {
      if (named++ >= NAMED_MAX) break;
      this.begin(incident, kind);
      unnamed.delete(incident[0]);
    }
    if (unnamed.size === 0) this.end(others);
    else this.begin([others, `The log names ${NAMED_MAX} and omits ${unnamed.size}`]);
  }

  /** Discards the open incidents and ignores new ones, because nodes that stop are no failure. */
  closeIncidents(): void {
    this.#isClosed = true;
    for (const subject of this.#open.keys()) this.write("info", `Still open at the stop or reset: ${subject}.`);
    this.#open.clear();
  }

  /** Logs the numbers of omitted lines now. */
  flush(): void {
    this.#limiter.flush();
  }
}
