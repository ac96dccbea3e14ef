import { ProducerAccessMode, ServerError, type TopicName } from "@pulsewire/protocol";
import { BrokerError } from "../../broker-error.ts";
import { hostOf } from "../../limits/client-limits.ts";
import type { AttachedProducer } from "./producer.ts";

interface Waiting {
  producer: AttachedProducer;
  /** The epoch that the client sent. */
  topicEpoch: number | undefined;
  granted: PromiseWithResolvers<void>;
}

/** The result of adding a producer. */
export interface Admission {
  /** Resolves when the producer gets exclusive access. Undefined if it can publish now. */
  waiting: Promise<void> | undefined;
}

const AT_ONCE: Admission = { waiting: undefined };

export interface ProducersOptions {
  topic: TopicName;
  /** Returns the current limit. 0 means no limit. */
  producersMax: () => number;
  /** Returns the current limit for producers with the same address. 0 means no limit. */
  perAddressMax: () => number;
  /** Stores a new epoch before it takes effect. */
  storeEpoch(epoch: number): Promise<void>;
  /** Called when a producer is no longer attached. */
  onRemoved?(name: string): void;
  topicEpoch: number | undefined;
}

/**
 * The producers of one topic, and their exclusive access. Each exclusive producer has a higher epoch than the previous
 * one. A producer that lost its access sends a lower epoch when it reconnects, and is rejected.
 */
export class Producers {
  readonly #options: ProducersOptions;
  readonly #byName = new Map<string, AttachedProducer>();
  #exclusive: AttachedProducer | undefined;
  #waiting: Waiting[] = [];
  #topicEpoch: number | undefined;
  /** How often the topic has removed all its producers. */
  #removals = 0;

  constructor(options: ProducersOptions) {
    this.#options = options;
    this.#topicEpoch = options.topicEpoch;
  }

  get byName(): ReadonlyMap<string, AttachedProducer> {
    return this.#byName;
  }

  get waitingCount(): number {
    return this.#waiting.length;
  }

  get topicEpoch(): number | undefined {
    return this.#topicEpoch;
  }

  /** Adds a producer. Rejects with `ProducerBusy`, `ProducerFenced` or `ServiceNotReady`. */
  async add(producer: AttachedProducer, topicEpoch: number | undefined): Promise<Admission> {
    const removals = this.#removals;
    for (let old = this.#staleHolder(producer, topicEpoch); old; old = this.#staleHolder(producer, topicEpoch)) {
      const isAlive = await old.session.checkAlive();
      // The topic can have closed during the check. It would then drop the producer's messages without an answer.
      if (this.#removals !== removals) {
        throw new BrokerError(ServerError.ServiceNotReady, `Topic ${this.#options.topic} has closed its producers`);
      }
      if (isAlive) break;
      if (this.#byName.get(old.name) === old) this.#replace(old);
    }
    const old = this.#byName.get(producer.name);
    if (old !== undefined && producer.succeeds(old)) this.#replace(old);
    const producersMax = this.#options.producersMax();
    if (producersMax > 0 && this.#byName.size >= producersMax) throw busy("Topic reached max producers limit");
    // Do not await anything between this line and the addition of the producer. Otherwise, two producers could both
    // find the topic free.
    switch (producer.accessMode) {
      case ProducerAccessMode.Exclusive:
        return this.#addExclusive(producer, topicEpoch);
      case ProducerAccessMode.ExclusiveWithFencing:
        return this.#addWithFencing(producer, topicEpoch);
      case ProducerAccessMode.WaitForExclusive:
        return this.#addWaiting(producer, topicEpoch);
      default:
        return this.#addShared(producer);
    }
  }

  /** Removes a producer. If that frees the topic, the next waiting producer gets exclusive access. */
  remove(producer: AttachedProducer): void {
    const waiting = this.#waiting.findIndex((w) => w.producer === producer);
    if (waiting >= 0) {
      const [removed] = this.#waiting.splice(waiting, 1);
      producer.state = "removed";
      removed?.granted.reject(busy("the producer was closed while it waited for exclusive access"));
      return;
    }
    producer.state = "removed";
    if (this.#byName.get(producer.name) === producer) this.#byName.delete(producer.name);
    this.#options.onRemoved?.(producer.name);
    if (this.#exclusive === producer) this.#exclusive = undefined;
    this.#promoteNext();
  }

  /** Disconnects the producers that do not encrypt their messages. */
  disconnectUnencrypted(): void {
    for (const producer of [...this.#byName.values()]) if (!producer.encrypted) this.#replace(producer);
  }

  /** Removes all producers. Returns those that were attached. */
  removeAll(error: BrokerError): AttachedProducer[] {
    this.#removals++;
    const all = [...this.#byName.values()];
    for (const producer of all) {
      producer.state = "removed";
      this.#options.onRemoved?.(producer.name);
    }
    this.#byName.clear();
    this.#exclusive = undefined;
    this.#rejectWaiting(error);
    return all;
  }

  // Returns the producer with the same name if the new one may be its replacement. Example: a client sends PRODUCER "x",
  // loses its socket, and sends PRODUCER "x" on a new one before the broker notices. An exclusive producer shows by its
  // epoch that it has returned. Any other one is a rival, which must not cost the holder its connection.
  #staleHolder({ name, accessMode, session }: AttachedProducer, topicEpoch?: number): AttachedProducer | undefined {
    const old = this.#byName.get(name);
    if (old === undefined || old.session === session) return undefined;
    if (old !== this.#exclusive) return accessMode === ProducerAccessMode.Shared ? old : undefined;
    return topicEpoch !== undefined && topicEpoch === old.topicEpoch ? old : undefined;
  }

  #checkAddress({ session }: AttachedProducer): void {
    const max = this.#options.perAddressMax();
    if (max <= 0) return;
    const host = hostOf(session.remoteAddress);
    const same = [...this.#byName.values()].filter((other) => hostOf(other.session.remoteAddress) === host);
    if (same.length >= max) throw busy(`Topic '${this.#options.topic}' reached max same address producers limit`);
  }

  #replace(old: AttachedProducer): void {
    this.remove(old);
    old.session.closeProducer(old);
  }

  #addShared(producer: AttachedProducer): Admission {
    if (this.#exclusive !== undefined || this.#waiting.length > 0) throw busy(this.#hasExclusive());
    // Only shared producers can compete for a name. In the other modes, a producer is alone once it has access.
    if (this.#byName.has(producer.name)) throw nameTaken(producer, this.#options.topic);
    this.#checkAddress(producer);
    this.#attach(producer);
    return AT_ONCE;
  }

  async #addExclusive(producer: AttachedProducer, topicEpoch: number | undefined): Promise<Admission> {
    if (this.#exclusive !== undefined || this.#waiting.length > 0) throw fenced(this.#hasExclusive());
    if (this.#byName.size > 0) throw fenced("Topic has existing shared producers");
    this.#checkEpoch(topicEpoch);
    await this.#makeExclusive(producer, topicEpoch);
    return AT_ONCE;
  }

  async #addWithFencing(producer: AttachedProducer, topicEpoch: number | undefined): Promise<Admission> {
    this.#checkEpoch(topicEpoch);
    this.#rejectWaiting(fenced("Fenced out"));
    for (const old of [...this.#byName.values()]) this.#replace(old);
    await this.#makeExclusive(producer, topicEpoch);
    return AT_ONCE;
  }

  async #addWaiting(producer: AttachedProducer, topicEpoch: number | undefined): Promise<Admission> {
    if (this.#exclusive !== undefined || this.#byName.size > 0) {
      const waiting: Waiting = { producer, topicEpoch, granted: Promise.withResolvers<void>() };
      this.#waiting.push(waiting);
      return { waiting: waiting.granted.promise };
    }
    this.#checkEpoch(topicEpoch);
    await this.#makeExclusive(producer, topicEpoch);
    return AT_ONCE;
  }

  /** Grants access at once, so that no other producer gets it while the epoch is being stored. */
  async #makeExclusive(producer: AttachedProducer, topicEpoch: number | undefined): Promise<void> {
    const epoch = topicEpoch ?? (this.#topicEpoch ?? -1) + 1;
    this.#exclusive = producer;
    this.#attach(producer);
    try {
      if (epoch !== this.#topicEpoch) await this.#options.storeEpoch(epoch);
    } catch (error) {
      this.remove(producer);
      throw error;
    }
    this.#topicEpoch = Math.max(epoch, this.#topicEpoch ?? epoch);
    producer.topicEpoch = epoch;
  }

  #promoteNext(): void {
    if (this.#exclusive !== undefined || this.#byName.size > 0) return;
    const next = this.#waiting.shift();
    if (next === undefined) return;
    this.#promote(next).then(next.granted.resolve, next.granted.reject);
  }

  async #promote({ producer, topicEpoch }: Waiting): Promise<void> {
    try {
      this.#checkEpoch(topicEpoch);
      await this.#makeExclusive(producer, topicEpoch);
    } catch (error) {
      this.#promoteNext();
      throw error;
    }
  }

  #checkEpoch(topicEpoch: number | undefined): void {
    const current = this.#topicEpoch;
    if (topicEpoch !== undefined && current !== undefined && topicEpoch < current) {
      throw fenced(`Topic epoch has already moved. Current epoch: ${current}, Producer epoch: ${topicEpoch}`);
    }
  }

  #attach(producer: AttachedProducer): void {
    producer.state = "attached";
    this.#byName.set(producer.name, producer);
  }

  #rejectWaiting(error: BrokerError): void {
    const waiting = this.#waiting;
    this.#waiting = [];
    for (const { granted } of waiting) granted.reject(error);
  }

  #hasExclusive(): string {
    const name = this.#exclusive?.name ?? this.#waiting[0]?.producer.name ?? "";
    return `Topic has an existing exclusive producer: ${name}`;
  }
}

function busy(message: string): BrokerError {
  return new BrokerError(ServerError.ProducerBusy, message);
}

function fenced(message: string): BrokerError {
  return new BrokerError(ServerError.ProducerFenced, message);
}

function nameTaken(producer: AttachedProducer, topic: TopicName): BrokerError {
  return busy(`Producer with name '${producer.name}' is already connected to topic '${topic}'`);
}
