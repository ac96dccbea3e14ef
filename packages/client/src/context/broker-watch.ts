import type { Clock } from "@pulsewire/runtime";
import type { ConnectionChange, ConnectionSubject } from "../connection/connection-change.ts";
import type { Disconnection } from "../connection/disconnection.ts";
import type { PulsarError } from "../errors/errors.ts";
import type { Stalls } from "../observability/stalls.ts";

const CHECK_MS = 2500;
/** Time in ms after which a wait for a broker is a stall. */
const STALL_MS = { disconnected: 5000, send: 10_000 };

/** The sends to one partition. */
export interface WatchedSends {
  readonly topic: string;
  /** Set while messages wait for their receipts, or have recently waited in vain. */
  readonly unconfirmed: { readonly sinceMs: number; readonly error: PulsarError | undefined } | undefined;
  /** Whether the latest messages have waited in vain. */
  readonly isFailing: boolean;
}

/** The producers and consumers of a client. */
interface Watched {
  isEmpty(): boolean;
  disconnected(): Disconnection[];
  sends(): WatchedSends[];
}

interface Down {
  readonly sinceMs: number;
  reported?: Disconnection;
}

/** Reports lasting disconnections and unconfirmed sends as stalls. It checks periodically, so messages cost nothing. */
export class BrokerWatch {
  readonly #clock: Clock;
  readonly #stalls: Stalls;
  readonly #watched: Watched;
  readonly #down = new Map<string, Down>();
  #blocked = new Set<WatchedSends>();
  #isChecking = false;

  constructor(clock: Clock, stalls: Stalls, watched: Watched) {
    this.#clock = clock;
    this.#stalls = stalls;
    this.#watched = watched;
  }

  /** Checks for as long as the client has a producer or a consumer. */
  start(): void {
    if (this.#isChecking) return;
    this.#isChecking = true;
    this.#stalls.after(CHECK_MS, this, () => {
      this.#isChecking = false;
      this.check();
      if (!this.#watched.isEmpty()) this.start();
    });
  }

  onChange(change: ConnectionChange): void {
    const id = idOf(change);
    if (change.state === "disconnected") this.#downOf(id);
    const down = this.#down.get(id);
    if (change.state !== "connected" || down === undefined) return;
    this.#down.delete(id);
    this.#stalls.resolve(down);
  }

  check(): void {
    this.#checkConnections();
    this.#checkSends();
  }

  #checkConnections(): void {
    const current = new Map(this.#watched.disconnected().map((one) => [idOf(one), one]));
    for (const [id, down] of this.#down) {
      if (current.has(id)) continue;
      this.#down.delete(id);
      this.#stalls.forget(down);
    }
    for (const [id, disconnection] of current) {
      const { topic, subscription, error } = disconnection;
      const down = this.#downOf(id);
      const ageMs = this.#clock.monotonicMs() - down.sinceMs;
      if (ageMs < STALL_MS.disconnected || (down.reported && down.reported.error === error)) continue;
      down.reported = disconnection;
      const about =
        subscription === undefined
          ? { reason: "the producer has no connection" }
          : { reason: `subscription ${subscription} has no connection`, subscription };
      this.#stalls.report(down, { kind: "disconnected", topic, ...about, error, ageMs });
    }
  }

  #checkSends(): void {
    const before = this.#blocked;
    this.#blocked = new Set();
    for (const sends of this.#watched.sends()) {
      const { topic, unconfirmed, isFailing } = sends;
      const ageMs = unconfirmed === undefined ? 0 : this.#clock.monotonicMs() - unconfirmed.sinceMs;
      if (ageMs < STALL_MS.send) {
        if (!isFailing) this.#stalls.resolve(sends);
      } else if (this.#down.get(idOf({ topic, subscription: undefined }))?.reported === undefined) {
        const reason = "the broker does not confirm sent messages";
        this.#stalls.report(sends, { kind: "send", topic, reason, error: unconfirmed?.error, ageMs });
        this.#blocked.add(sends);
      }
    }
    for (const sends of before) if (!this.#blocked.has(sends)) this.#stalls.forget(sends);
  }

  #downOf(id: string): Down {
    const known = this.#down.get(id);
    if (known !== undefined) return known;
    const down = { sinceMs: this.#clock.monotonicMs() };
    this.#down.set(id, down);
    // It can end before the next periodic check. The margin lets one check report all that have lost the same broker.
    this.#stalls.after(STALL_MS.disconnected + 100, down, () => this.#checkConnections());
    return down;
  }
}

function idOf({ topic, subscription }: ConnectionSubject): string {
  return `${topic} ${subscription ?? ""}`;
}
