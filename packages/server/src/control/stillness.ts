import {
  type Clock,
  type Codec,
  isThenable,
  type Listener,
  type Network,
  type ObservedConsumer,
  type ServerRuntime,
  type Traffic,
  type UnsettledMessage,
} from "@pulsewire/runtime";
import { AckHabit } from "./ack-habit.ts";

/**
 * Number of turns of the event loop without any work after which a cluster is still. A client needs more than one turn
 * between two steps, for example to collect messages that it sends together.
 */
const TURNS = 4;

/** Number of busy turns after which `reached` pauses for 1 ms between turns. */
const BUSY_TURNS = 200;

/**
 * Number of turns that a program gets before its work counts as endless. On a busy machine, the work may take long, but
 * it needs no more turns.
 */
const TURNS_MIN = 1000;

/** Number of unsettled messages that are remembered of a closed consumer. */
const ABANDONED_MAX = 10;

/** Options of `reached`. */
export interface StillnessOptions {
  /** Returns whether a timer is about to expire. Default: timers are ignored. */
  isDue?: () => boolean;
  /**
   * Time without data after which a client with a clock of its own counts as idle, in ms. Default: 10, which is enough
   * for a producer that collects messages.
   */
  silenceMs?: number;
  /** Whether to wait for the application's code that processes messages. Default: false. */
  includesHandlers?: boolean;
  /** Whether to wait for messages that the application has received and not acknowledged. Default: false. */
  includesUnsettled?: boolean;
  /** Waits for at least this many turns of the event loop, even if the time is over. Default: 0. */
  turnsMin?: number;
}

/** Options that give a program enough turns to finish its work, unless `limitMs` is 0. */
export function patiently(limitMs: number): StillnessOptions {
  return limitMs === 0 ? {} : { turnsMin: TURNS_MIN };
}

/** Says that the application has not acknowledged some messages, and names the first of them. */
export function unsettledText(
  messages: readonly UnsettledMessage[],
  nameOf: typeof positionText = positionText,
): string {
  const first = messages[0] as UnsettledMessage;
  const others = messages.length > 1 ? `, and ${messages.length - 1} more,` : "";
  return `${JSON.stringify(first.subscription)} has received ${nameOf(first)}${others} and not acknowledged ${others ? "them" : "it"}`;
}

export function positionText({ topic, ledgerId, entryId, batchIndex }: UnsettledMessage): string {
  return `the message ${ledgerId}:${entryId}${batchIndex < 0 ? "" : ` (batch index ${batchIndex})`} on ${topic}`;
}

export function messageKey({ topic, subscription, ledgerId, entryId, batchIndex }: UnsettledMessage): string {
  return `${topic} ${subscription} ${ledgerId}:${entryId}:${batchIndex}`;
}

/** Observes a cluster and its clients, to find out when they have nothing left to do. */
export class Stillness implements Disposable {
  /** Whether the functions in RxJS operators count as handlers. */
  awaitsOperators = false;
  readonly #clock: Clock;
  readonly #traffic: Traffic | undefined;
  /** The ports that the cluster listens on. */
  readonly #ports = new Set<number>();
  /** The local ports of connections that observed clients have opened. */
  readonly #clientPorts = new Set<number>();
  readonly #consumers = new Set<Iterable<ObservedConsumer>>();
  readonly #unsettled = new Set<() => readonly UnsettledMessage[]>();
  /** For each cluster with a data directory, whether it waits for its disk. */
  readonly #disks = new Set<() => boolean>();
  readonly #subscriptions = new Set<string>();
  readonly #abandoned = new Map<string, UnsettledMessage>();
  /** Number of payloads that are being compressed, encrypted or decoded again. */
  #coding = 0;
  /** Number of modules that clients are loading on demand. */
  #loading = 0;

  /**
   * @param clock A clock whose time always passes.
   * @param traffic Observes the connections of the process. Default: the cluster has no ports.
   */
  constructor(clock: Clock, traffic: Traffic | undefined) {
    this.#clock = clock;
    this.#traffic = traffic;
  }

  /** Number of consumers whose messages the application's code is processing. */
  get busyHandlers(): number {
    return this.consumers.filter((consumer) => consumer.listCalls(this.awaitsOperators).length > 0).length;
  }

  /** The open consumers and readers of the observed clients. */
  get consumers(): ObservedConsumer[] {
    return [...this.#consumers].flatMap((group) => [...group]);
  }

  /** The messages that the application has received, but neither acknowledged nor returned. */
  get unsettled(): UnsettledMessage[] {
    return [...this.#unsettled].flatMap((list) => list());
  }

  /** The first messages of each closed consumer that the application had received and not settled. */
  get abandoned(): UnsettledMessage[] {
    return [...this.#abandoned.values()];
  }

  /** Returns whether an observed client has had a consumer of a subscription. */
  observes(subscription: string): boolean {
    return this.#subscriptions.has(subscription);
  }

  /** Whether a payload is being coded in another thread, or a client is loading code. */
  get isComputing(): boolean {
    return this.#coding + this.#loading > 0;
  }

  /** Returns a runtime for a cluster and its clients, whose work is observed. */
  observed(runtime: ServerRuntime): ServerRuntime {
    const observeWork = (consumers: Iterable<ObservedConsumer>): (() => void) => {
      this.#consumers.add(consumers);
      return () => this.#consumers.delete(consumers);
    };
    const load = <T>(loading: Promise<T>): Promise<T> => {
      this.#loading++;
      return (runtime.load?.(loading) ?? loading).finally(() => this.#loading--);
    };
    return {
      ...runtime,
      load,
      network: this.#network(runtime.network),
      codec: this.#codec(runtime.codec),
      observeWork,
      observeAcks: (isWaiting) => new AckHabit(isWaiting),
      observeDisk: (isBusy) => {
        this.#disks.add(isBusy);
        return () => this.#disks.delete(isBusy);
      },
      observeUnsettled: (list, subscription) => {
        this.#subscriptions.add(subscription);
        this.#unsettled.add(list);
        return () => {
          if (!this.#unsettled.delete(list)) return;
          for (const message of list().slice(0, ABANDONED_MAX)) this.#abandoned.set(messageKey(message), message);
        };
      },
    };
  }

  /**
   * Resolves when nothing has happened for some turns of the event loop and nothing is in progress, with an empty list.
   * After `limitMs` of real time, resolves with a description of the work in progress instead.
   */
  async reached(limitMs: number, options: StillnessOptions = {}): Promise<readonly string[]> {
    const { turnsMin = 0 } = options;
    const startMs = this.#clock.monotonicMs();
    let bytes = Number.NaN;
    for (let [quiet, turns] = [0, 0]; quiet < TURNS; turns++) {
      await this.#turn(turns);
      const before = bytes;
      bytes = this.#traffic?.transferredBytes(this.#ports) ?? 0;
      const pending = bytes === before || turns === 0 ? this.#pending(options) : ["messages are being transferred"];
      quiet = pending.length === 0 ? quiet + 1 : 0;
      const isOver = turns + 1 >= Math.max(TURNS, turnsMin) && this.#clock.monotonicMs() - startMs >= limitMs;
      if (isOver && quiet < TURNS) return pending.length > 0 ? pending : ["messages are being transferred"];
    }
    return [];
  }

  [Symbol.dispose](): void {
    this.#traffic?.[Symbol.dispose]();
  }

  #turn(turns: number): Promise<void> {
    return new Promise((resolve) => {
      if (turns < BUSY_TURNS) this.#clock.soon(resolve);
      else this.#clock.setTimer(1, resolve, { keepAlive: true });
    });
  }

  #pending({ isDue, silenceMs = 10, includesHandlers, includesUnsettled }: StillnessOptions): readonly string[] {
    const busy = includesHandlers ? this.busyHandlers : 0;
    if (busy > 0) return [`the application is processing messages of ${busy} consumers`];
    const unsettled = includesUnsettled ? this.unsettled : [];
    if (unsettled.length > 0) return [unsettledText(unsettled)];
    if (this.#coding > 0)
      return [`${this.#coding} payloads are being compressed, decompressed, encrypted or decrypted`];
    if (this.#loading > 0) return ["a client is loading code"];
    for (const isBusy of this.#disks) if (isBusy()) return ["the cluster waits for its disk"];
    if (isDue?.() === true) return ["a timer is about to expire"];
    return this.#traffic?.pending(this.#ports, this.#clientPorts, silenceMs) ?? [];
  }

  #network(network: Network): Network {
    const opened = (listener: Listener): Listener => {
      this.#ports.add(listener.port);
      return {
        ...listener,
        close: () => {
          this.#ports.delete(listener.port);
          return listener.close();
        },
      };
    };
    return {
      fetch: (request, options) => network.fetch(request, options),
      connect: async (address, options) => {
        const channel = await network.connect(address, options);
        this.#clientPorts.add(Number(channel.localAddress.split(":").at(-1)));
        return channel;
      },
      listen: async (options, onChannel) => opened(await network.listen(options, onChannel)),
      listenHttp: async (options, handlers) => opened(await network.listenHttp(options, handlers)),
    };
  }

  #codec(codec: Codec): Codec {
    const counted = <T>(result: T | Promise<T>): T | Promise<T> => {
      if (!isThenable(result)) return result;
      this.#coding++;
      return result.finally(() => this.#coding--);
    };
    const { encryption } = codec;
    return {
      compressions: codec.compressions,
      encryption: encryption && {
        dataKey(key) {
          const dataKey = encryption.dataKey(key);
          return {
            encrypt: (iv, bytes) => counted(dataKey.encrypt(iv, bytes)),
            decrypt: (iv, bytes) => counted(dataKey.decrypt(iv, bytes)),
          };
        },
        wrap: (...parts) => counted(encryption.wrap(...parts)),
        unwrap: (...parts) => counted(encryption.unwrap(...parts)),
      },
      compress: (type, bytes) => counted(codec.compress(type, bytes)),
      decompress: (type, bytes, uncompressedSize) => counted(codec.decompress(type, bytes, uncompressedSize)),
    };
  }
}
