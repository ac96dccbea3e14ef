import { TimeLimit } from "@pulsewire/runtime";
import type { ClientContext } from "./client-context.ts";

/** Time in ms after which a stream that waits for its subscriber is a stall. */
const STALL_MS = 5000;

interface WatchedStream {
  readonly topic: string;
  readonly subscription: string;
  readonly isReader: boolean;
  readonly limit: number;
  isLive(): boolean;
  /** Whether a handler runs. The engine reports a slow one itself. */
  isBusy(): boolean;
}

/** Reports a stream whose deliveries stay in flight. */
export class StreamWatch {
  readonly #context: ClientContext;
  readonly #stream: WatchedStream;
  readonly #nextCheck: TimeLimit;
  /** `stuck` means that the stream has been full since the previous check. */
  #state: "flowing" | "full" | "stuck" = "flowing";

  constructor(context: ClientContext, stream: WatchedStream) {
    this.#context = context;
    this.#stream = stream;
    this.#nextCheck = new TimeLimit(context.runtime.clock, STALL_MS, () => this.#check(), { recurring: true });
  }

  onFull(): void {
    this.#state = "full";
    if (!this.#nextCheck.isRunning) this.#check();
  }

  onRoom(): void {
    if (this.#state === "stuck") this.#context.stalls.resolve(this);
    this.#state = "flowing";
  }

  stop(): void {
    this.#nextCheck.cancel();
    this.#context.stalls.forget(this);
  }

  #check(): void {
    const { stalls } = this.#context;
    const { topic, subscription, isReader, limit, isLive, isBusy } = this.#stream;
    if (this.#state === "flowing" || !isLive()) return;
    const isExplained = (): boolean =>
      isBusy() || stalls.list().some((stall) => stall.subscription === subscription && stall.kind === "outage");
    if (this.#state === "stuck" && !isExplained()) {
      const advice = isReader
        ? "use watch$, or release each delivery"
        : "acknowledge or release each one, also those that an operator drops";
      const reason = `messages$ has paused, because ${limit} deliveries are in flight (maxInFlight); ${advice}`;
      stalls.report(this, { kind: "inFlight", topic, subscription, reason, ageMs: STALL_MS, lasts: isLive });
      return;
    }
    this.#state = "stuck";
    this.#nextCheck.start();
  }
}
