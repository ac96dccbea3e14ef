import { type Clock, LogLimiter } from "@pulsewire/runtime";
import type { ClientLogger } from "../kit/client-logger.ts";
import { ErrorReport } from "../kit/error-report.ts";
import type { Message } from "../messages/message.ts";
import { FAILURE_LINES } from "../observability/failure-log.ts";
import type { ProcessHold } from "./process-hold.ts";

/** Stands for a listener thread of the official client, on which listeners take turns. */
class Lane {
  /** Each is resolved when it gets its turn. */
  readonly waiting: Set<PromiseWithResolvers<boolean>> = new Set();
  isBusy = false;

  leave(): void {
    const [next] = this.waiting;
    this.isBusy = next !== undefined;
    if (next === undefined) return;
    this.waiting.delete(next);
    next.resolve(true);
  }
}

interface ListenerCall {
  readonly message: Message<unknown>;
  run(): unknown;
}

interface ListenersParts {
  readonly clock: Clock;
  /** Returns the logger of the client, which is created after its listeners. */
  readonly logger: () => ClientLogger;
  readonly hold: ProcessHold;
  /** The number of listeners that can run at the same time, or `undefined` for all. */
  readonly threads: number | undefined;
}

/** The listeners of one client. */
export class Listeners {
  readonly #parts: ListenersParts;
  readonly #lanes: Lane[] = [];
  readonly #open = new Set<Listening>();
  #added = 0;

  constructor(parts: ListenersParts) {
    this.#parts = parts;
  }

  /** Adds a listener. `name` identifies it in the log. */
  add(name: string): Listening {
    const { threads } = this.#parts;
    const listening: Listening = new Listening(
      name,
      this.#parts,
      threads === undefined ? new Lane() : this.#laneAt(this.#added++ % threads),
      () => void this.#open.delete(listening),
    );
    this.#open.add(listening);
    return listening;
  }

  stop(): void {
    for (const listening of this.#open) listening.stop();
  }

  #laneAt(index: number): Lane {
    this.#lanes[index] ??= new Lane();
    return this.#lanes[index];
  }
}

/** Calls one listener. Logs its errors, and leaves its message unacknowledged then, as the official client does. */
export class Listening {
  readonly #name: string;
  readonly #parts: ListenersParts;
  readonly #log: LogLimiter;
  readonly #onStopped: () => void;
  readonly #assignedLane: Lane;
  #lane: Lane;
  /** Set until the application has received the consumer or reader. */
  #starting: PromiseWithResolvers<void> | undefined = Promise.withResolvers();
  #turn: PromiseWithResolvers<boolean> | undefined;
  #isStopped = false;

  constructor(name: string, parts: ListenersParts, lane: Lane, onStopped: () => void) {
    this.#name = name;
    this.#parts = parts;
    this.#log = new LogLimiter(parts.clock, parts.logger());
    this.#assignedLane = lane;
    this.#lane = lane;
    this.#onStopped = onStopped;
  }

  /** Allows calls from the next turn of the event loop, because listeners use the variable that holds their consumer. */
  start(): void {
    this.#parts.hold.keep(this);
    this.#parts.clock.soon(() => {
      this.#starting?.resolve();
      this.#starting = undefined;
    });
  }

  /** Calls the listener in its turn. Returns a promise if the call has not ended yet. Never rejects. */
  call(listener: ListenerCall): Promise<void> | undefined {
    if (this.#isStopped) return undefined;
    if (this.#starting !== undefined) return this.#callAfter(this.#starting.promise, listener);
    const lane = this.#lane;
    if (lane.isBusy) return this.#callInTurn(lane, listener);
    lane.isBusy = true;
    return this.#run(lane, listener);
  }

  /** Stops waiting for other listeners, because one of them may be waiting for this one to end. */
  leaveLane(): void {
    if (this.#turn !== undefined && this.#lane.waiting.delete(this.#turn)) this.#turn.resolve(false);
    this.#lane = new Lane();
  }

  /** Takes turns with the other listeners again, from the next call. */
  rejoinLane(): void {
    this.#lane = this.#assignedLane;
  }

  /** Makes no more calls. The broker redelivers a message that was waiting for its turn. */
  stop(): void {
    this.#isStopped = true;
    this.leaveLane();
    this.#parts.hold.drop(this);
    this.#log.flush();
    this.#onStopped();
  }

  async #callAfter(started: Promise<void>, listener: ListenerCall): Promise<void> {
    await started;
    await this.call(listener);
  }

  async #callInTurn(lane: Lane, listener: ListenerCall): Promise<void> {
    this.#turn = Promise.withResolvers();
    lane.waiting.add(this.#turn);
    if (!(await this.#turn.promise)) await this.call(listener);
    else if (this.#isStopped) lane.leave();
    else await this.#run(lane, listener);
  }

  #run(lane: Lane, listener: ListenerCall): Promise<void> | undefined {
    try {
      const result = listener.run() as PromiseLike<unknown> | undefined;
      if (typeof result?.then === "function") return this.#finish(lane, listener, result);
    } catch (error) {
      this.#report(error, listener.message);
    }
    lane.leave();
    return undefined;
  }

  async #finish(lane: Lane, listener: ListenerCall, result: PromiseLike<unknown>): Promise<void> {
    try {
      await result;
    } catch (error) {
      this.#report(error, listener.message);
    } finally {
      lane.leave();
    }
  }

  #report(thrown: unknown, message: Message<unknown>): void {
    const { topic, messageId, redeliveryCount } = message;
    const error = new ErrorReport(thrown, this.#parts.logger().redaction, message);
    const about = `${messageId} of ${topic}, attempt ${redeliveryCount + 1}`;
    const text = `${this.#name} listener error in processing message: ${error.headline} (${about})`;
    this.#log.write({ ...FAILURE_LINES, series: error.origin, variant: error.summary, text, error });
  }
}
