import { type Clock, Serial, type Timer } from "@pulsewire/runtime";
import type { ManagedLedgerSettings } from "../ledger-settings.ts";
import { ManagedLedgerError } from "../managed-ledger-error.ts";
import type { CursorRecord } from "./cursor-record.ts";
import type { CursorStore } from "./cursor-store.ts";
import type { SharedTimers } from "./shared-timers.ts";

export type PersistPacing = Pick<ManagedLedgerSettings, "cursorPersistIntervalMs" | "cursorFlushMs">;

export interface CursorPersisterOptions {
  clock: Clock;
  timers: SharedTimers;
  store: CursorStore;
  /** Returns the times between writes. Called before each write, because the settings can change. */
  pacing(): PersistPacing;
  /** Returns the cursor's current state, to be stored. */
  record(): CursorRecord;
  /** Called once if another broker has taken over the cursor. */
  onFenced(error: ManagedLedgerError): void;
}

/** Time without a write after which a cursor deletes its earlier states, in ms. */
const IDLE_MS = 10 * 60_000;

/** Stores a cursor's state after each change, but at most once per interval. */
export class CursorPersister {
  readonly #options: CursorPersisterOptions;
  readonly #serial = new Serial();
  readonly #openedMs: number;
  #state: "clean" | "dirty" | "closed" | "abandoned" = "clean";
  #timer: Timer | undefined;
  /** Set while the timer waits longer than the interval. A change from this time on is stored at once. */
  #allowedMs: number | undefined;
  #lastSaveMs = Number.NEGATIVE_INFINITY;
  /** Whether the state has changed since the cursor was closed. Such a change is never stored. */
  #changedAfterClose = false;

  constructor(options: CursorPersisterOptions) {
    this.#options = options;
    this.#openedMs = options.clock.monotonicMs();
  }

  changed(): void {
    if (this.#state === "closed" || this.#state === "abandoned") {
      this.#changedAfterClose = true;
      return;
    }
    this.#state = "dirty";
    if (this.#timer === undefined) this.#arm();
    else if (this.#allowedMs !== undefined && this.#options.clock.monotonicMs() >= this.#allowedMs) {
      this.#timer.cancel();
      this.#arm();
    }
  }

  /** Stores the current state immediately. Rejects with a `ManagedLedgerError`. */
  flush(): Promise<void> {
    return this.#serial.run(async () => {
      if (this.#state === "abandoned") {
        throw new ManagedLedgerError("Fenced", "cannot store the cursor: another broker has taken it over");
      }
      if (this.#changedAfterClose)
        throw new ManagedLedgerError("Closed", "cannot store the latest acknowledgements: the cursor is closed");
      const isInherited = this.#state === "clean" && this.#options.store.isInherited;
      if (this.#state === "dirty" || isInherited) await this.#save();
    });
  }

  /** Moves the state of an idle cursor to a new ledger, if its ledger has many earlier states. */
  async dropHistory(): Promise<void> {
    const { store, clock } = this.#options;
    if (!store.hasHistory || clock.monotonicMs() - Math.max(this.#lastSaveMs, this.#openedMs) < IDLE_MS) return;
    await this.#serial.run(async () => {
      if (this.#state !== "clean" || !store.hasHistory) return;
      await this.#save("new").finally(() => this.#retryLater());
    });
  }

  /** Stores the final state and stops the persister. */
  close(): Promise<void> {
    return this.#serial.run(async () => {
      if (this.#state === "closed" || this.#state === "abandoned") return;
      this.#stop("closed");
      await this.#options.store.moveToMetadata(this.#options.record());
    });
  }

  /** Stops storing the state, because another broker has taken over the cursor. */
  abandon(): void {
    this.#stop("abandoned");
  }

  delete(): Promise<void> {
    this.#stop("closed");
    return this.#serial.run(() => this.#options.store.delete());
  }

  #stop(state: "closed" | "abandoned"): void {
    this.#state = state;
    this.#timer?.cancel();
  }

  #arm(): void {
    const { timers, pacing, clock } = this.#options;
    const { cursorPersistIntervalMs, cursorFlushMs } = pacing();
    const allowedMs = this.#lastSaveMs + cursorPersistIntervalMs;
    const isHeldBack = cursorFlushMs > cursorPersistIntervalMs && clock.monotonicMs() < allowedMs;
    this.#allowedMs = isHeldBack ? allowedMs : undefined;
    this.#timer = timers.setTimerAt(isHeldBack ? this.#lastSaveMs + cursorFlushMs : allowedMs, () => {
      this.#timer = undefined;
      this.flush().catch(() => this.#retryLater());
    });
  }

  async #save(ledger?: "new"): Promise<void> {
    this.#state = "clean";
    this.#lastSaveMs = this.#options.clock.monotonicMs();
    try {
      await this.#options.store.save(this.#options.record(), ledger);
    } catch (error) {
      if (error instanceof ManagedLedgerError && error.code === "Fenced") this.#fenced(error);
      else if (this.#state === "clean") this.#state = "dirty";
      throw error;
    }
  }

  #fenced(error: ManagedLedgerError): void {
    if (this.#state === "closed" || this.#state === "abandoned") return;
    this.abandon();
    this.#options.onFenced(error);
  }

  /** Retries a failed background write after the next interval. */
  #retryLater(): void {
    if (this.#state === "dirty" && this.#timer === undefined) this.#arm();
  }
}
