// How the parts of a queue outside the engine follow and steer a worker.
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";

export interface WorkerControl {
  /** The full name of the queue's own topic. */
  readonly topic: string;
  /** Whether `run` is in progress, and neither a pause nor a close keeps it from starting jobs. */
  readonly isStarting: boolean;
  /** Returns whether the jobs up to a publish time seem to have started: a later one has, or a slot stays free. */
  hasReached(time: number): boolean;
  /** Keeps the worker from fetching and starting jobs, or lets it go on. */
  hold(isHeld: boolean): void;
}

export interface JobObserver {
  /** Called when the worker may have begun to start jobs. */
  onStarting?(): void;
  /** Called when a call has returned, and the job is acknowledged without a letter. */
  onSucceeded?(message: ReceivedMessage): void;
  onPostponed?(message: ReceivedMessage, delayMs: number): void;
  /** Called when the worker will never start a job again. It can be called twice. */
  onClosing?(): void;
}
