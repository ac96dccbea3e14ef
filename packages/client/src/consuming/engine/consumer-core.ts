import type { UnsettledMessage } from "@pulsewire/runtime";
import type { PulsarError } from "../../errors/errors.ts";
import type { BlockedKey } from "../../observability/blocked-key.ts";
import type { MessageSink } from "../partition/entries/received-message.ts";
import type { PartitionConsumer } from "../partition/partition-consumer.ts";
import { ConsumerAcknowledger, type Target } from "./consumer-acknowledger.ts";
import { Handlers, type HandlersParts } from "./handlers.ts";
import type { MessageParts } from "./loans.ts";
import { MessageStates, statesIn } from "./message-states.ts";
import { UnsettledReport } from "./unsettled-report.ts";

export interface ConsumerCoreParts extends HandlersParts, Omit<MessageParts, "engine"> {
  readonly partitions: Iterable<PartitionConsumer>;
  /** Returns the partition of a message. Throws a `PulsarError`, which names `call`, if the consumer has none for it. */
  ownerOf(target: Target, call: string): PartitionConsumer;
}

/** Composes the engine of one consumer, and applies what concerns all its partitions. */
export class ConsumerCore {
  readonly handlers: Handlers;
  readonly acknowledger: ConsumerAcknowledger;
  readonly #parts: ConsumerCoreParts;
  readonly #report: UnsettledReport | undefined;
  readonly #endObservation: (() => void) | undefined;

  constructor(parts: ConsumerCoreParts) {
    const { context, options, hooks, inbox, ownerOf } = parts;
    this.#parts = parts;
    this.handlers = new Handlers(parts);
    const statesOf = (target: Target, call: string): MessageStates => statesIn(ownerOf(target, call));
    const isWaiting = (): boolean => (this.handlers.isReceiving ? inbox.waiting > 0 : this.handlers.running === 0);
    const report = context.runtime.observeUnsettled && new UnsettledReport(isWaiting);
    this.#report = report;
    inbox.report = report;
    this.acknowledger = new ConsumerAcknowledger({ options, hooks, report, pace: context.pace, statesOf });
    this.#endObservation =
      report && context.runtime.observeUnsettled?.(() => report.marked(this.listUnsettled()), options.subscription);
    context.runtime.consumers?.add(this);
  }

  listUnsettled(): UnsettledMessage[] {
    return this.#states().flatMap((states) => states.listUnsettled());
  }

  /** The number of messages that the application has received but not settled. */
  get unsettled(): number {
    return this.#states().reduce((sum, { unsettled }) => sum + unsettled, 0);
  }

  /** The number of messages that wait for a worker, such as that of an RxJS operator. */
  get waiting(): number {
    return this.#states().reduce((sum, { waiting }) => sum + waiting, 0);
  }

  /** Returns the receiver of the messages of a new partition. */
  messagesOf(partition: PartitionConsumer): MessageSink {
    return new MessageStates(partition, { engine: this.handlers, ...this.#parts });
  }

  blockedKeys(): BlockedKey[] {
    return this.#states().flatMap(({ watch }) => watch.blockedKeys());
  }

  redeliverUnacknowledged(): void {
    for (const states of this.#states()) states.redeliverUnacknowledged();
  }

  /** Drops the messages that the application does not have to finish before the consumer closes. */
  drain(): void {
    this.#report?.onClosing();
    this.handlers.onDraining();
    for (const states of this.#states()) states.drain(states.partition.repeatsBatches);
  }

  /** Starts no more messages, and rejects all receives. */
  end(error: PulsarError): void {
    this.#report?.onClosing();
    this.#parts.inbox.end(error);
    this.handlers.end(error);
    this.#endObservation?.();
    this.#parts.context.runtime.consumers?.delete(this);
  }

  #states(): MessageStates[] {
    return Array.from(this.#parts.partitions, statesIn);
  }
}
