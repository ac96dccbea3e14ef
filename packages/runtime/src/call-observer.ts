/** Makes a call of the application. An observer can delay its result for good, as the end of a process does. */
type Call<T> = () => Promise<T>;

/** Sees the calls that the application makes to a client, and to the producers and transactions that it got from it. */
export interface CallObserver {
  /** A call that waits for the cluster. */
  wait<T>(call: Call<T>): Promise<T>;
  /** A call with a lasting effect. `subject` is its message, if it has one. */
  step<T>(
    name: "send" | "acknowledge" | "acknowledgeCumulative" | "commit",
    subject: unknown,
    call: Call<T>,
  ): Promise<T>;
  /** A call that closes the object. */
  close<T>(call: Call<T>): Promise<T>;
}

export interface ClientObserver extends CallObserver {
  /** The observer of the client's producers and transactions. */
  readonly parts: CallObserver;
  /** A call that creates a producer, a consumer, a reader or a transaction. */
  open<T>(call: Call<T>): Promise<T>;
  /** Returns the observer of a consumer or reader that the application is about to get. */
  receiver(state: ReceiverState): ReceiverObserver;
  /** Called when the application gets a message, also for a retry without a new delivery. */
  onAttempt(): void;
  /** Called when a handler or listener has thrown. Returns whether the observer itself has caused the error. */
  onThrown(subscription: string, error: unknown, attempt: number): boolean;
}

/** What a consumer or reader knows about itself. */
export interface ReceiverState {
  readonly isReader: boolean;
  readonly subscription: string;
  readonly topics: readonly string[];
  readonly hasPattern: boolean;
  readonly queuedMessages: number;
  /** `isReceiving` is false if a listener or a handler gets the messages. Undefined for a view. */
  readonly handlers: { readonly isReceiving: boolean } | undefined;
}

export interface ReceiverObserver extends CallObserver {
  /** Whether the application has ended, so that its calls must have no effect. */
  isOver(): boolean;
  /** A call that waits for a message or a batch, with its options. */
  receive<T>(options: unknown, call: Call<T>): Promise<T>;
  /** A call that runs a handler until the consumer closes. */
  run(name: "run" | "runBatches", call: Call<void>): Promise<void>;
  /** Called when a `for await` loop begins. */
  onLoop(): void;
  onPause(isPaused: boolean): void;
}

/** Makes a call, through the observer if there is one. */
export function observed<T, Kind extends "wait" | "close" | "open">(
  observer: Pick<ClientObserver, Kind> | undefined,
  kind: Kind,
  call: Call<T>,
): Promise<T> {
  return observer === undefined ? call() : observer[kind](call);
}
