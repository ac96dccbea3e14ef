/** Messages that the client has accepted, and that wait for their producer. */
export interface HeldSends {
  /** Whether any message waits. */
  readonly isHolding: boolean;
  /** The number of messages that have stopped waiting so far. */
  readonly passed: number;
  /** Whether a connected producer is storing the messages before them. */
  readonly isStoring: boolean;
  /** Resolves once the messages that wait now have stopped waiting, with whether they have all reached their producer. */
  whenPassed(): Promise<boolean>;
}

export interface FlushedProducer {
  readonly isReachable: boolean;
  readonly isIdle: boolean;
  flush(): Promise<void>;
}

/** The values that wait in `sendTo`. */
export interface HeldValues extends HeldSends {
  /** Whether their producer is connected or waking. */
  readonly isReachable: boolean;
}

/** All messages of a client that are not stored yet. */
export class PendingSends {
  /** The messages of `client.send`. */
  sender: HeldSends | undefined;
  /** The subscribers of `sendTo` that hold values. */
  readonly streams: Set<HeldValues> = new Set();
  readonly #producers: () => readonly FlushedProducer[];

  constructor(producers: () => readonly FlushedProducer[]) {
    this.#producers = producers;
  }

  /** Whether a message is on its way, and has a connection or waits for its first one. */
  get isMoving(): boolean {
    return this.sender?.isHolding === true || this.storing().length > 0;
  }

  /** Returns the producers that wait for receipts, and are connected or waking. */
  storing(): FlushedProducer[] {
    return this.#producers().filter(({ isReachable, isIdle }) => isReachable && !isIdle);
  }

  /** Resolves with whether the brokers have stored all messages so far. Never rejects. */
  async flush(): Promise<boolean> {
    const passed = await Promise.all([this.sender, ...this.streams].map((held) => held?.whenPassed() ?? true));
    return (await this.flushProducers()) && passed.every(Boolean);
  }

  /** Same as `flush`, but only for the messages that producers have. Each send reports its own failure. */
  async flushProducers(producers: readonly FlushedProducer[] = this.#producers()): Promise<boolean> {
    const flushed = await Promise.allSettled(producers.map((producer) => producer.flush()));
    return flushed.every(({ status }) => status === "fulfilled");
  }
}
