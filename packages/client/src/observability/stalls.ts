import { withoutPartition } from "@pulsewire/protocol";
import type { Clock, LogLimiter, LogLine, Timer } from "@pulsewire/runtime";
import { logText } from "@pulsewire/runtime";
import { PulsarError } from "../errors/errors.ts";
import { ErrorReport } from "../kit/error-report.ts";
import { keyText } from "../kit/redaction.ts";
import type { Stall, StallKind } from "./stall.ts";
import type { Telemetry } from "./telemetry.ts";

/** Time in ms after which a stall of a whole consumer or partition makes the client unready. */
const UNREADY_MS = 5000;
/** Time in ms until the log repeats that a stall goes on. */
const REMINDER_MS = { first: 60_000, factor: 4, max: 1_800_000 };
/** Maximum number of stalls in `health()`. */
const LISTED_MAX = { group: 20, all: 100 };
const LENGTH_MAX = { key: 200, reason: 2000 };
const BURST = 3;

interface KindRules {
  /** The level of its lines, and what the last one calls it. Missing if the kind is not logged. */
  readonly log?: readonly [level: LogLine["level"], name: string];
  readonly stopsAll?: true;
  readonly isOfBroker?: true;
}

const KINDS: Readonly<Record<StallKind, KindRules>> = {
  outage: { log: ["error", "the outage"], stopsAll: true },
  decryption: { log: ["error", "the wait for a decryption key"], stopsAll: true },
  schema: { log: ["error", "the wait for a schema"], stopsAll: true },
  codec: { log: ["error", "the wait for a codec"], stopsAll: true },
  deadLetterTopic: { log: ["error", "the wait for the dead-letter topic"] },
  retryTopic: { log: ["error", "the wait for the retry topic"] },
  slowHandler: { log: ["aloud", "the wait for slow calls"] },
  disconnected: { log: ["aloud", "the disconnection"], isOfBroker: true },
  subscribe: { log: ["aloud", "the wait for new topics and partitions"], isOfBroker: true },
  producer: { log: ["aloud", "the wait for a producer"], isOfBroker: true },
  send: { log: ["aloud", "the wait for receipts"], isOfBroker: true },
  full: { log: ["aloud", "the wait for failed messages"] },
  inFlight: { log: ["aloud", "the wait for deliveries in flight"] },
  // The log already has the failures.
  failingKey: {},
  failingHandler: {},
  paused: {},
};

/** What a part of the client knows about its stall. */
export interface StallReport extends Omit<Stall, "since"> {
  /** The latest error. `reason` does not repeat it. */
  readonly error?: unknown;
  /** The payload of the message that has failed, which the error may quote. */
  readonly payload?: Uint8Array;
  /** Time in ms for which it had lasted before the first report. */
  readonly ageMs?: number;
  /** For a stall that can end unnoticed. It is forgotten once this returns false. */
  readonly lasts?: () => boolean;
  /** Replaces the rule of its kind for whether it makes the client unready. */
  readonly isUnready?: () => boolean;
}

interface OpenStall {
  readonly stall: Stall;
  readonly sinceMs: number;
  readonly group: Group;
  readonly errorType: string | undefined;
  readonly lasts: StallReport["lasts"];
  readonly isUnready: StallReport["isUnready"];
  readonly onEnded: ((seconds: number) => void) | undefined;
}

/** The stalls of one kind in one topic and subscription. They share their reminders and their last line. */
interface Group {
  readonly id: string;
  readonly sinceMs: number;
  readonly members: Map<object, OpenStall>;
  reminder?: Timer;
}

/** Whatever stops progress in one client. The log, `health()` and the metrics all learn of it here. */
export class Stalls {
  readonly #clock: Clock;
  readonly #log: LogLimiter;
  readonly #telemetry: Telemetry | undefined;
  readonly #open = new Map<object, OpenStall>();
  readonly #groups = new Map<string, Group>();
  #isClosed = false;

  constructor(clock: Clock, log: LogLimiter, telemetry?: Telemetry) {
    this.#clock = clock;
    this.#log = log;
    this.#telemetry = telemetry;
  }

  /** Begins or updates the stall of `owner`, which can be any object. */
  report(owner: object, { error: thrown, payload, ageMs = 0, lasts, isUnready, ...about }: StallReport): void {
    if (this.#isClosed) return;
    if (this.#open.get(owner)?.stall.kind !== about.kind) this.forget(owner);
    const known = this.#open.get(owner);
    const error = thrown === undefined ? undefined : new ErrorReport(thrown, payload);
    const reason = logText(about.reason, LENGTH_MAX.reason);
    const stall: Stall = {
      ...about,
      ...(about.key !== undefined && { key: about.key.slice(0, LENGTH_MAX.key) }),
      reason: error === undefined ? reason : `${reason}: ${error.summary}`,
      since: known?.stall.since ?? Math.round(this.#clock.now() - ageMs),
    };
    const sinceMs = known?.sinceMs ?? this.#clock.monotonicMs() - ageMs;
    const group = known?.group ?? this.#groupOf(stall, sinceMs);
    const onEnded = known === undefined ? this.#telemetry?.stalled?.(stall) : known.onEnded;
    const open = { stall, sinceMs, group, errorType: error?.type, lasts, isUnready, onEnded };
    this.#open.set(owner, open);
    group.members.set(owner, open);
    if (known !== undefined && known.errorType === open.errorType && known.stall.key === stall.key) return;
    // The stack of such an error shows only the client's own code.
    if (thrown instanceof PulsarError && KINDS[stall.kind].isOfBroker) this.#write("began", stall, stall.reason);
    else this.#write("began", stall, error === undefined ? reason : `${reason}: ${error.headline}`, error);
  }

  /** Ends the stall of `owner`, if it has one, because work goes on. */
  resolve(owner: object): void {
    const open = this.#open.get(owner);
    if (open === undefined) return;
    this.forget(owner);
    const { stall, group } = open;
    if (group.members.size > 0) return;
    const work = stall.subscription === undefined ? "sending" : `subscription ${stall.subscription}`;
    const name = KINDS[stall.kind].log?.[1];
    this.#write("ended", stall, `${name} has ended after ${this.#age(group.sinceMs)}, and ${work} resumes`);
  }

  /** Removes the stall of `owner`, if it has one, because the work has been closed or stopped. */
  forget(owner: object): void {
    const open = this.#open.get(owner);
    if (open === undefined) return;
    const { group, sinceMs, onEnded } = open;
    this.#open.delete(owner);
    group.members.delete(owner);
    onEnded?.((this.#clock.monotonicMs() - sinceMs) / 1000);
    if (group.members.size > 0) return;
    group.reminder?.cancel();
    this.#groups.delete(group.id);
  }

  /** Whether one of the stalls makes the client unready. */
  get isUnready(): boolean {
    return [...this.#open.values()].some((open) => this.#makesUnready(open));
  }

  /** Returns the stalls. If there are too many, prefers the first of each group, and those that make the client unready. */
  list(): Stall[] {
    const ranked = [...this.#groups.values()].flatMap((group) =>
      this.#lasting(group)
        .slice(0, LISTED_MAX.group)
        .map((open, index) => ({ stall: open.stall, rank: 2 * index + (this.#makesUnready(open) ? 0 : 1) })),
    );
    return ranked
      .sort((a, b) => a.rank - b.rank)
      .slice(0, LISTED_MAX.all)
      .map(({ stall }) => stall);
  }

  close(): void {
    this.#isClosed = true;
    for (const owner of this.#open.keys()) this.forget(owner);
  }

  #makesUnready({ stall, sinceMs, isUnready }: OpenStall): boolean {
    return isUnready?.() ?? (KINDS[stall.kind].stopsAll === true && this.#clock.monotonicMs() - sinceMs >= UNREADY_MS);
  }

  #lasting({ members }: Group): OpenStall[] {
    for (const [owner, { lasts }] of members) if (lasts?.() === false) this.forget(owner);
    return [...members.values()];
  }

  #groupOf({ kind, topic, subscription }: Stall, sinceMs: number): Group {
    const id = `${kind} ${withoutPartition(topic)} ${subscription}`;
    const group: Group = this.#groups.get(id) ?? { id, sinceMs, members: new Map() };
    this.#groups.set(id, group);
    if (group.reminder === undefined) this.#remindIn(REMINDER_MS.first, group);
    return group;
  }

  #remindIn(delayMs: number, group: Group): void {
    const remind = (): void => {
      const [first, ...others] = this.#lasting(group);
      if (first === undefined) return;
      const more = others.length > 0 ? `, like ${others.length} more` : "";
      this.#remindIn(Math.min(delayMs * REMINDER_MS.factor, REMINDER_MS.max), group);
      this.#write(
        "lasts",
        first.stall,
        `still waiting after ${this.#age(first.sinceMs)}${more}: ${first.stall.reason}`,
      );
    };
    group.reminder = this.#clock.setTimer(delayMs, remind, { recurring: true });
  }

  #write(event: "began" | "lasts" | "ended", stall: Stall, text: string, error?: ErrorReport): void {
    const { kind, topic, subscription, key } = stall;
    const level = KINDS[kind].log?.[0];
    if (level === undefined) return;
    this.#log.write({
      level: event === "ended" ? "aloud" : level,
      series: `${event} ${kind}`,
      burst: BURST,
      variant: `${withoutPartition(topic)} ${subscription} ${error?.summary}`,
      text: `${topic}: ${text}`,
      error,
      name: key === undefined ? withoutPartition(topic) : keyText(key),
    });
  }

  #age(sinceMs: number): string {
    return `${Math.round((this.#clock.monotonicMs() - sinceMs) / 100) / 10} s`;
  }
}
