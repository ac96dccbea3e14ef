import { type Clock, type Messenger, microtask, type NodeId, type Timer } from "@pulsewire/runtime";
import type { AddResponse, BookieRequest, BookieResponse } from "../wire/messages.ts";
import type { ResultCode } from "../wire/result-code.ts";
import type { PendingAdd } from "./pending-add.ts";

export interface BookieLinkOptions {
  clock: Clock;
  messenger: Messenger;
  /** The name of this client in the messenger. */
  self: NodeId;
  requestTimeoutMs: number;
  /** Milliseconds for which new ensembles avoid a bookie that did not respond. */
  quarantineMs: number;
  /** Milliseconds after which a read is also sent to another bookie. 0 disables these additional reads. */
  speculativeReadTimeoutMs: number;
  /**
   * Milliseconds after which the writer tries to replace a bookie that has not stored an entry. 0 disables the
   * replacement.
   */
  speculativeWriteTimeoutMs: number;
  /** Counters that all links of a client share. */
  statistics: BookKeeperClientStatistics;
}

/** Counters of a client since it was created. */
export interface BookKeeperClientStatistics {
  /** Number of reads that were also sent to another bookie. */
  speculativeReads: number;
  /** Number of adds that made the writer try to replace a slow bookie. */
  speculativeWrites: number;
  /** Number of damaged or missing copies that were rewritten. */
  repairedEntries: number;
}

/** Milliseconds for which a bookie is the last choice for reads after a late response. */
const LATE_FOR_MS = 10_000;
/** Number of pending late reads at which a bookie counts as overloaded. */
const LATE_READS_MAX = 4;

/** A bookie's response, or the reason it did not respond. */
export type CallResult = BookieResponse | "Timeout" | "BookieUnavailable";

type InFlight =
  | { kind: "adds"; sentAtMs: number; adds: readonly PendingAdd[]; late: boolean }
  | { kind: "call"; sentAtMs: number; done: (result: CallResult) => void };

/**
 * Sends requests to one bookie, matches the responses by request id, and handles timeouts. All adds made in one turn of
 * the event loop are sent as one message.
 */
export class BookieLink {
  readonly bookie: NodeId;
  readonly #options: BookieLinkOptions;
  readonly #inFlight = new Map<number, InFlight>();
  readonly #flushAdds = (): void => this.#sendAdds();
  #nextRequestId: number;
  #adds: PendingAdd[] = [];
  #recovery = false;
  #timer: Timer | undefined;
  #lateTimer: Timer | undefined;
  #quarantinedUntilMs = Number.NEGATIVE_INFINITY;
  #lateUntilMs = Number.NEGATIVE_INFINITY;
  #lateReads = 0;
  /** When a late read last ended, or a speculative one was admitted. */
  #quietSinceMs = Number.NEGATIVE_INFINITY;
  /** Whether the bookie has left the cluster. */
  #lost = false;
  #closed = false;
  #ping: { readonly requestId: number; isAnswered: boolean; readonly done: () => void } | undefined;

  constructor(bookie: NodeId, options: BookieLinkOptions) {
    this.bookie = bookie;
    this.#options = options;
    // Derive the first request id from the clock, so that a late response to an earlier process with the same name does
    // not match a request of this process. This works as long as a process sends fewer than 10,000 requests per
    // millisecond.
    this.#nextRequestId = Math.floor(options.clock.monotonicMs() * 10) * 1_000 + 1;
  }

  /** Whether new ensembles avoid the bookie, because it recently failed to respond or has left the cluster. */
  get quarantined(): boolean {
    return this.#lost || this.#options.clock.monotonicMs() < this.#quarantinedUntilMs;
  }

  /**
   * How slow the bookie is: 0 normally, 1 after a recent late response to a read, and 2 if the bookie does not respond.
   */
  get slowness(): 0 | 1 | 2 {
    const { clock } = this.#options;
    // Read the clock only if necessary, because this getter is called for every entry that is read.
    const maybeAvoided = this.#lost || this.#quarantinedUntilMs !== Number.NEGATIVE_INFINITY;
    if (maybeAvoided && this.quarantined) return 2;
    if (this.#lateUntilMs === Number.NEGATIVE_INFINITY) return 0;
    if (clock.monotonicMs() < this.#lateUntilMs) return 1;
    this.#lateUntilMs = Number.NEGATIVE_INFINITY;
    return 0;
  }

  /**
   * Returns whether the caller may send a speculative read now. If many reads are late, another one would only delay them
   * further. They can also be lost, so one read is allowed after each `speculativeReadTimeoutMs` without a late answer.
   */
  admitSpeculativeRead(): boolean {
    const { clock, speculativeReadTimeoutMs } = this.#options;
    const nowMs = clock.monotonicMs();
    if (this.#lateReads >= LATE_READS_MAX && nowMs < this.#quietSinceMs + speculativeReadTimeoutMs) return false;
    this.#quietSinceMs = nowMs;
    return true;
  }

  /** Number of requests without a response. */
  get inFlight(): number {
    return this.#inFlight.size;
  }

  add(add: PendingAdd): void {
    if (this.#adds.length > 0 && this.#recovery !== add.owner.recovery) this.#sendAdds();
    if (this.#adds.length === 0) {
      this.#recovery = add.owner.recovery;
      microtask(this.#flushAdds);
      this.#adds = [add];
    } else this.#adds.push(add);
  }

  /** Sends one request. Resolves with the response or the reason the bookie did not respond. Never rejects. */
  call(request: (requestId: number) => BookieRequest): Promise<CallResult> {
    const requestId = this.#nextRequestId++;
    return new Promise((done) => {
      this.#send(request(requestId), { kind: "call", sentAtMs: this.#options.clock.monotonicMs(), done });
    });
  }

  /**
   * Calls back if a read has no result after `speculativeReadTimeoutMs`.
   * @param callback Returns `"sent"` if it has sent another read, and `"wait"` to be called again after the same time.
   */
  whenLate(asked: Promise<unknown>, callback: () => "sent" | "none" | "wait"): void {
    const { clock, speculativeReadTimeoutMs, statistics } = this.#options;
    if (speculativeReadTimeoutMs === 0 || this.#closed) return;
    const report = (): void => {
      const outcome = callback();
      if (outcome === "wait") timer = clock.setTimer(speculativeReadTimeoutMs, report);
      else if (outcome === "sent") statistics.speculativeReads++;
    };
    let timer = clock.setTimer(speculativeReadTimeoutMs, () => {
      this.#lateUntilMs = clock.monotonicMs() + LATE_FOR_MS;
      this.#lateReads++;
      void asked.then(() => {
        this.#lateReads--;
        this.#quietSinceMs = clock.monotonicMs();
      });
      report();
    });
    void asked.then(() => timer.cancel());
  }

  /**
   * Resolves when the bookie has answered a request without effect, and all earlier requests. Does not change the
   * quarantine. Has no timeout, and never resolves if the next ping comes first.
   */
  ping(): Promise<void> {
    const requestId = this.#nextRequestId++;
    const request: BookieRequest = { type: "read-lac", requestId, ledgerId: -1, fence: false };
    return new Promise((done) => {
      this.#ping = { requestId, isAnswered: false, done };
      if (!this.#closed) this.#options.messenger.send(this.#options.self, this.bookie, request);
    });
  }

  #awaitsBefore(requestId: number, { requestId: answered }: BookieResponse): boolean {
    for (const id of this.#inFlight.keys()) if (id !== answered) return id < requestId;
    return false;
  }

  receive(response: BookieResponse): void {
    const ping = this.#ping;
    if (ping !== undefined) {
      ping.isAnswered ||= response.requestId === ping.requestId;
      if (ping.isAnswered && !this.#awaitsBefore(ping.requestId, response)) {
        this.#ping = undefined;
        ping.done();
      }
    }
    const flight = this.#inFlight.get(response.requestId);
    // Ignore a response to a request that has already been answered or has timed out.
    if (flight === undefined) return;
    if (flight.kind === "adds" && response.type !== "added") return;
    this.#inFlight.delete(response.requestId);
    // Do not end the quarantine after a late response, because the bookie may still be slow.
    if (flight.kind === "call" || !flight.late) this.forgive();
    if (flight.kind === "call") flight.done(response);
    else if (response.type === "added") this.#reportAdds(flight.adds, response.codes);
  }

  /** Ends the quarantine, because the bookie has responded or has returned to the cluster. */
  forgive(): void {
    this.#lost = false;
    this.#quarantinedUntilMs = Number.NEGATIVE_INFINITY;
  }

  /**
   * Fails all pending requests, because the bookie has left the cluster. Until the bookie returns, it is the last
   * choice for reads.
   */
  lost(): void {
    this.#lost = true;
    this.fail("BookieUnavailable");
  }

  /** Fails all pending requests with the given code. */
  fail(code: "Timeout" | "BookieUnavailable"): void {
    const flights = [...this.#inFlight.values()];
    this.#inFlight.clear();
    for (const flight of flights) this.#fail(flight, code);
  }

  /** Fails all pending and future requests with `BookieUnavailable`. */
  close(): void {
    this.#closed = true;
    this.#timer?.cancel();
    this.#timer = undefined;
    this.#lateTimer?.cancel();
    this.fail("BookieUnavailable");
  }

  #sendAdds(): void {
    if (this.#adds.length === 0) return;
    const adds = this.#adds;
    const entries = adds.map(({ entry }) => entry);
    this.#adds = [];
    const request: BookieRequest = { type: "add", requestId: this.#nextRequestId++, entries, recovery: this.#recovery };
    this.#send(request, { kind: "adds", sentAtMs: this.#options.clock.monotonicMs(), adds, late: false });
  }

  #send(request: BookieRequest, flight: InFlight): void {
    const { messenger, self, requestTimeoutMs, speculativeWriteTimeoutMs } = this.#options;
    if (this.#closed) {
      this.#fail(flight, "BookieUnavailable");
      return;
    }
    this.#inFlight.set(request.requestId, flight);
    if (this.#timer === undefined) this.#arm(requestTimeoutMs);
    if (flight.kind === "adds" && this.#lateTimer === undefined) this.#armLate(speculativeWriteTimeoutMs);
    messenger.send(self, this.bookie, request);
  }

  #reportAdds(adds: readonly PendingAdd[], codes: AddResponse["codes"]): void {
    for (let i = 0; i < adds.length; i++) {
      const add = adds[i] as PendingAdd;
      add.owner.onAddResult(add, this, typeof codes === "string" ? codes : (codes[i] as ResultCode));
    }
  }

  #fail(flight: InFlight, code: "Timeout" | "BookieUnavailable"): void {
    if (flight.kind === "call") flight.done(code);
    else this.#reportAdds(flight.adds, code);
  }

  // Sets a single timer for the oldest request, which is the first in the map. All requests have the same timeout.
  #arm(delayMs: number): void {
    this.#timer = this.#options.clock.setTimer(delayMs, () => {
      this.#timer = undefined;
      this.#expire();
    });
  }

  #expire(): void {
    const { clock, requestTimeoutMs, quarantineMs } = this.#options;
    const nowMs = clock.monotonicMs();
    for (const [requestId, flight] of this.#inFlight) {
      const leftMs = flight.sentAtMs + requestTimeoutMs - nowMs;
      if (leftMs > 0) {
        if (this.#timer === undefined) this.#arm(leftMs);
        return;
      }
      this.#inFlight.delete(requestId);
      this.#quarantinedUntilMs = nowMs + quarantineMs;
      this.#fail(flight, "Timeout");
    }
  }

  #armLate(delayMs: number): void {
    if (delayMs === 0) return;
    this.#lateTimer = this.#options.clock.setTimer(delayMs, () => {
      this.#lateTimer = undefined;
      this.#suspectLate();
    });
  }

  /** Reports the bookie to the writer, once for each batch of late adds. The bookie may still store these entries. */
  #suspectLate(): void {
    const { clock, speculativeWriteTimeoutMs, quarantineMs, statistics } = this.#options;
    const nowMs = clock.monotonicMs();
    for (const flight of [...this.#inFlight.values()]) {
      if (flight.kind !== "adds" || flight.late) continue;
      const leftMs = flight.sentAtMs + speculativeWriteTimeoutMs - nowMs;
      if (leftMs > 0) {
        if (this.#lateTimer === undefined) this.#armLate(leftMs);
        return;
      }
      flight.late = true;
      statistics.speculativeWrites++;
      this.#quarantinedUntilMs = nowMs + quarantineMs;
      for (const owner of new Set(flight.adds.map((add) => add.owner))) owner.suspect(this.bookie);
    }
  }
}
