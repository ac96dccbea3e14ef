// Stands between the application and its clients, as the taps stand between the clients and the brokers.

import { withoutPartition } from "@pulsewire/protocol";
import type { CallObserver, ClientObserver, ClientRuntime, ReceiverObserver, ReceiverState } from "@pulsewire/runtime";
import { callText } from "./durable.ts";
import { failedCallOf } from "./failed-call.ts";

type Client = Parameters<NonNullable<ClientRuntime["observeClient"]>>[0];

export const never = (): Promise<never> => new Promise(() => undefined);

/** The process that a client belongs to. */
export interface ClientOwner {
  /** Whether the process has crashed, or has ended with the run. */
  readonly isDead: boolean;
  readonly hasCrashed: boolean;
  /** Whether the running code belongs to a function of `onExit`. */
  readonly isInCleanUp: boolean;
  /** Makes a call, before and after which the process can crash. */
  step(text: string, call: () => unknown): unknown;
}

/** A consumer or reader. */
export interface Receiver {
  /** The subscription. Undefined for a reader. */
  readonly subscription: string | undefined;
  /** The full names of the topics that it had when it was opened, without partitions. */
  readonly topics: readonly string[];
  /** Whether it can get more topics later. */
  readonly hasPattern: boolean;
  /** How many receivers the run has opened before. */
  readonly index: number;
  readonly owner: ClientOwner | undefined;
  /** `pulls` means that the application calls `receive`, or has not begun to consume. `collects` is `runBatches`. */
  mode: "pulls" | "is called" | "collects";
  isClosed: boolean;
  isPaused: boolean;
  /** Number of receives that wait for a message. */
  waiting: number;
  /** Whether the latest receive has returned a message. */
  hasReceived: boolean;
  /** Ends `run`, because a process that has ended is closing the consumer. */
  readonly abandoned: PromiseWithResolvers<void>;
  queued(): number;
}

export interface Thrown {
  readonly error: unknown;
  /** The highest attempt that has failed. */
  readonly attempt: number;
}

export interface ClientEvents {
  /** Called when a receive begins, and when it has returned a message. */
  onReceive(receiver: Receiver): void;
  onResume(receiver: Receiver): void;
  /** Called when the application begins to close a consumer, or a client with consumers. */
  onClosing(receivers: readonly Receiver[]): void;
}

/**
 * The clients of one run. Once their process or the run has ended, their calls never settle, as in a process that has
 * exited. Closing them therefore rejects no promise of the application.
 */
export class ObservedClients {
  /** The latest error of a handler or listener by subscription, without those of `failed-call`. */
  readonly thrown: Map<string, Thrown> = new Map();
  /** How often the application has got a message. */
  attempts = 0;
  readonly #events: ClientEvents;
  readonly #receivers: Receiver[] = [];
  readonly #clients: { readonly client: Client; readonly owner: ClientOwner | undefined }[] = [];
  readonly #calls = new Set<{ readonly owner: ClientOwner | undefined }>();
  #state: "open" | "closing" | "closed" = "open";

  constructor(events: ClientEvents) {
    this.#events = events;
  }

  /** Whether a call waits for the cluster. Receives do not count. */
  get isCalling(): boolean {
    for (const { owner } of this.#calls) if (owner?.isDead !== true) return true;
    return false;
  }

  /** The open consumers and readers. */
  get receivers(): Receiver[] {
    return this.#receivers.filter(({ isClosed, owner }) => !isClosed && owner?.isDead !== true);
  }

  /** Also those that are closed. */
  get allReceivers(): readonly Receiver[] {
    return this.#receivers;
  }

  /** Returns the members of a runtime whose clients belong to a process, or to the test. */
  hooksOf(owner?: ClientOwner): Required<Pick<ClientRuntime, "observeCalls" | "observeClient">> {
    const observed = new WeakSet<object>();
    return {
      observeCalls: (client) => {
        observed.add(client);
        return this.#clientObserver(owner);
      },
      observeClient: (client) => {
        if (!observed.has(client))
          throw new TypeError(
            "explore needs the version of @pulsewire/client that was released with this @pulsewire/server",
          );
        this.#clients.push({ client, owner });
      },
    };
  }

  /** Closes all clients without the application noticing. */
  async close(): Promise<void> {
    this.#state = "closing";
    // The client of a crashed process has no timers or connections to close with.
    const open = this.#clients.filter(({ owner }) => owner?.hasCrashed !== true);
    await Promise.allSettled(open.map(({ client }) => client.close({ drain: true, timeoutMs: 0 })));
    this.#state = "closed";
  }

  #isOver(owner: ClientOwner | undefined): boolean {
    return this.#state !== "open" || owner?.isDead === true;
  }

  #clientObserver(owner: ClientOwner | undefined): ClientObserver {
    const receivers: Receiver[] = [];
    return {
      ...this.#callObserver(owner, receivers),
      parts: this.#callObserver(owner, []),
      // A client that a test has kept from an earlier run says that it is closed.
      open: (call) => (this.#state === "closed" ? call() : this.#call(owner, call)),
      onAttempt: () => void this.attempts++,
      onThrown: (subscription, error, attempt) => {
        if (this.#isOver(owner) || failedCallOf(error) !== undefined) return true;
        this.thrown.set(subscription, {
          error,
          attempt: Math.max(attempt, this.thrown.get(subscription)?.attempt ?? 0),
        });
        return false;
      },
      receiver: (state) => {
        const receiver = receiverOf(state, this.#receivers.length, owner);
        this.#receivers.push(receiver);
        receivers.push(receiver);
        return this.#receiverObserver(receiver);
      },
    };
  }

  /** @param receivers Those that close with the object. */
  #callObserver(owner: ClientOwner | undefined, receivers: readonly Receiver[]): CallObserver {
    return {
      wait: (call) =>
        owner?.isDead && owner.isInCleanUp ? Promise.resolve(undefined as never) : this.#call(owner, call),
      step: <T>(name: string, subject: unknown, call: () => Promise<T>) => {
        const make = (): Promise<T> => this.#call(owner, call);
        const result = owner === undefined ? make() : (owner.step(callText(name, subject), make) as Promise<T>);
        // The client lets applications ignore the promise of an acknowledgement.
        if (name.startsWith("acknowledge")) result.catch(() => undefined);
        return result;
      },
      close: <T>(call: () => Promise<T>) => {
        // A function of `onExit` must not wait for handlers that have been stopped.
        if (owner?.hasCrashed === true || (owner?.isDead === true && this.#state === "open")) {
          for (const receiver of receivers) receiver.abandoned.resolve();
          return Promise.resolve({ drained: false } as T);
        }
        if (receivers.some(({ isClosed }) => !isClosed)) this.#events.onClosing(receivers);
        for (const receiver of receivers) receiver.isClosed = true;
        return call();
      },
    };
  }

  #receiverObserver(receiver: Receiver): ReceiverObserver {
    const { owner } = receiver;
    return {
      ...this.#callObserver(owner, [receiver]),
      isOver: () => this.#isOver(owner),
      // A caller with a signal expects rejections, and RxJS needs one to complete its observable.
      receive: (options, call) =>
        Object(options).signal === undefined
          ? this.#silenced(owner, () => this.#receive(receiver, call))
          : this.#receive(receiver, call),
      run: (name, call) => {
        receiver.mode = name === "runBatches" ? "collects" : "is called";
        return owner === undefined ? call() : Promise.race([call(), receiver.abandoned.promise]);
      },
      onLoop: () => {
        receiver.mode = "is called";
      },
      onPause: (isPaused) => {
        if (!isPaused && receiver.isPaused) this.#events.onResume(receiver);
        receiver.isPaused = isPaused;
      },
    };
  }

  async #receive<T>(receiver: Receiver, call: () => Promise<T>): Promise<T> {
    receiver.waiting++;
    receiver.hasReceived = false;
    this.#events.onReceive(receiver);
    try {
      const result = await call();
      receiver.hasReceived = !Array.isArray(result) || result.length > 0;
      if (receiver.hasReceived) this.#events.onReceive(receiver);
      return result;
    } finally {
      receiver.waiting--;
    }
  }

  #call<T>(owner: ClientOwner | undefined, call: () => Promise<T>): Promise<T> {
    return this.#silenced(owner, () => {
      const result = call();
      const pending = { owner };
      this.#calls.add(pending);
      return result.finally(() => this.#calls.delete(pending));
    });
  }

  #silenced<T>(owner: ClientOwner | undefined, call: () => Promise<T>): Promise<T> {
    if (this.#isOver(owner)) return never();
    return call().then(
      (value) => (this.#isOver(owner) ? never() : value),
      (error: unknown) => (this.#isOver(owner) ? never() : Promise.reject(error)),
    );
  }
}

function receiverOf(state: ReceiverState, index: number, owner: ClientOwner | undefined): Receiver {
  return {
    subscription: state.isReader ? undefined : state.subscription,
    topics: [...new Set(state.topics.map(withoutPartition))].sort(),
    hasPattern: state.hasPattern,
    index,
    owner,
    mode: state.handlers?.isReceiving === false ? "is called" : "pulls",
    isClosed: false,
    isPaused: false,
    waiting: 0,
    hasReceived: false,
    abandoned: Promise.withResolvers(),
    queued: () => state.queuedMessages,
  };
}
