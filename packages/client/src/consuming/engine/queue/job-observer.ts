// How the parts of a queue outside the engine follow and steer a worker.
import type { ChunkPlace } from "../../../messages/message-id.ts";
import type { MessageOwner, ReceivedMessage } from "../../partition/entries/received-message.ts";

export interface WorkerControl {
  /** The full name of the queue's own topic. */
  readonly topic: string;
  /** Whether `run` is in progress, and neither a pause nor a close keeps it from starting jobs. */
  readonly isStarting: boolean;
  /** Returns whether the jobs up to a publish time seem to have started: a later one has, or the queue's own topic sends none. */
  hasReached(time: number): boolean;
  /** Keeps the worker from fetching and starting jobs, or lets it go on. */
  hold(isHeld: boolean): void;
  /** The time limit of a call in ms, or 0. */
  readonly limitMs: number;
  /** Asks again about the turn of the next job. */
  wake(): void;
  /** Asks for the last entry of each topic, in the order of the option `topics`. A topic can stay unknown. Never rejects. */
  lastPlaces(): Promise<(ChunkPlace | undefined)[]>;
  /** Acknowledges a parked job that `isDone`, and otherwise lets it come again. */
  unpark(message: ReceivedMessage, isDone: boolean): void;
}

export interface JobObserver {
  /** Called when the worker may have begun to start jobs. */
  onStarting?(): void;
  /** Called when a call has succeeded, or has used an attempt. */
  onDecided?(message: ReceivedMessage): void;
  onPostponed?(message: ReceivedMessage, delayMs: number): void;
  /** Called when the worker will never start a job again. It can be called twice. */
  onClosing?(): void;
}

/**
 * What happens to a job in the receiver queue.
 *
 * - `wait`: it stays there until `wake`.
 * - `park`: it waits without a slot until `unpark`.
 * - `skip`: it is acknowledged without a call.
 */
export type Turn = "start" | "wait" | "park" | "skip";

/** Decides when jobs start, and which ones need no call. */
export interface JobTurns extends JobObserver {
  turnOf(message: ReceivedMessage): Turn;
  onStarted(message: ReceivedMessage): void;
  /** Called when a job's call has `succeeded`, when it has otherwise `ended` here, or when it has left without a call. */
  onLeft(message: ReceivedMessage, how: "succeeded" | "ended" | "returned"): void;
  /** Called when the broker has taken back the jobs of a topic. */
  onTakenBack(partition: MessageOwner): void;
}
