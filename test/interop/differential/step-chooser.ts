import type { Random } from "@pulsewire/runtime";
import { QUIRKS } from "./quirks.ts";
import type { Step, Target } from "./step.ts";
import type { SubscriptionModel } from "./subscription-model.ts";
import { CONSUMERS, type Packing, pick, type Walk } from "./walk.ts";

const KEYS = ["a", "b", "c", "d", "e", "f", "g", "h"] as const;

/** Chooses steps that are possible now. The same seed and the same deliveries give the same steps. */
export class StepChooser {
  readonly #walk: Walk;
  readonly #random: Random;
  #labels = 0;
  readonly #nextSequenceIds = new Map<Packing, number>();

  constructor(walk: Walk, random: Random) {
    this.#walk = walk;
    this.#random = random;
  }

  next(model: SubscriptionModel): Step {
    const choices: (() => Step | undefined)[] = [
      ...Array.from({ length: 5 }, () => () => this.#produce()),
      ...Array.from({ length: 4 }, () => () => this.#acknowledge(model)),
      ...Array.from({ length: 2 }, () => () => this.#negativelyAcknowledge(model)),
      ...Array.from({ length: 2 }, () => () => this.#openOrClose(model)),
      () => this.#acknowledgeCumulatively(model),
      () => this.#redeliver(model),
      () => this.#seek(model),
      () => this.#administer(model),
      () => this.#restartProducer(),
      ...(this.#walk.transactional ? Array.from({ length: 4 }, () => () => this.#transact(model)) : []),
    ];
    const quirks = QUIRKS.filter((quirk) => quirk.differsWith?.(model.rules) ?? true);
    for (;;) {
      const step = pick(this.#random, choices)();
      if (step !== undefined && !quirks.some((quirk) => quirk.isMetBy(step, model))) return step;
    }
  }

  #produce(): Step {
    const packing = pick(this.#random, this.#walk.packings);
    if (this.#walk.deduplication) this.#stepBack(packing);
    const messages = Array.from({ length: 1 + this.#random.integer(8) }, () => {
      const message = { label: this.#labels++, key: pick(this.#random, KEYS) };
      return this.#walk.deduplication ? { ...message, sequenceId: this.#sequenceId(packing) } : message;
    });
    return { do: "produce", packing, messages };
  }

  #transact(model: SubscriptionModel): Step | undefined {
    const packings = this.#walk.packings.filter((packing) => packing !== "chunks");
    if (packings.length === 0) return undefined;
    const messages = Array.from({ length: 1 + this.#random.integer(4) }, () => {
      return { label: this.#labels++, key: pick(this.#random, KEYS) };
    });
    const commits = this.#coin();
    // An abort makes a single active consumer get everything again, also what is still in its queue.
    const labels = commits || !model.singleActive ? this.#some(model.heldLabels) : [];
    return { do: "transaction", packing: pick(this.#random, packings), messages, labels, commits };
  }

  /**
   * At times an application sends again what it is not sure of. Not in chunks for several consumers: the last chunk of a
   * duplicate is dropped, and Pulsar 4.2 may stop a Shared subscription at the others.
   */
  #stepBack(packing: Packing): void {
    const next = this.#nextSequenceIds.get(packing) ?? 0;
    const back = this.#random.integer(3) === 0 ? this.#random.integer(6) : 0;
    const isSafe = packing !== "chunks" || this.#walk.type === "Exclusive" || this.#walk.type === "Failover";
    if (isSafe) this.#nextSequenceIds.set(packing, Math.max(0, next - back));
  }

  /** Rising, with gaps. */
  #sequenceId(packing: Packing): number {
    const id = (this.#nextSequenceIds.get(packing) ?? 0) + (this.#random.integer(5) === 0 ? 2 : 0);
    this.#nextSequenceIds.set(packing, id + 1);
    return id;
  }

  #restartProducer(): Step | undefined {
    const packing = pick(this.#random, this.#walk.packings);
    return this.#walk.deduplication ? { do: "restart producer", packing } : undefined;
  }

  #acknowledge(model: SubscriptionModel): Step | undefined {
    const labels = this.#some(model.heldLabels);
    return labels.length === 0 ? undefined : { do: "acknowledge", labels, copied: this.#coin() };
  }

  #negativelyAcknowledge(model: SubscriptionModel): Step | undefined {
    const labels = this.#some(model.heldLabels);
    return labels.length === 0 ? undefined : { do: "negatively acknowledge", labels, copied: this.#coin() };
  }

  #acknowledgeCumulatively(model: SubscriptionModel): Step | undefined {
    if (!model.singleActive || model.heldLabels.length === 0) return undefined;
    return { do: "acknowledge cumulatively", label: pick(this.#random, model.heldLabels), copied: this.#coin() };
  }

  #redeliver(model: SubscriptionModel): Step | undefined {
    const consumer = model.singleActive ? model.active : pick(this.#random, model.consumers);
    return consumer === undefined ? undefined : { do: "redeliver", consumer };
  }

  #openOrClose(model: SubscriptionModel): Step {
    const { consumers } = model;
    const names = CONSUMERS.slice(0, this.#walk.consumersMax);
    const closed = names.filter((name) => !consumers.includes(name));
    const opens = consumers.length === 0 || (closed.length > 0 && this.#coin());
    if (opens) return { do: "open consumer", consumer: pick(this.#random, closed) };
    return { do: "close consumer", consumer: pick(this.#random, consumers) };
  }

  #seek(model: SubscriptionModel): Step | undefined {
    if (model.consumers.length !== 1) return undefined;
    const to = this.#random.integer(6) === 0 ? "last message" : this.#target(model);
    return { do: "seek", to, copied: this.#coin() };
  }

  #administer(model: SubscriptionModel): Step | undefined {
    // All consumers reconnect in random order, which decides who gets the messages of keys that then move.
    // In Pulsar 2.10, it also decides which Failover consumer is active.
    const { type } = this.#walk;
    const isByOrder = type === "Key_Shared" || (type === "Failover" && model.rules.version === "2.10.2");
    if (isByOrder && model.consumers.length > 1) return undefined;
    const which = this.#random.integer(4);
    if (which === 0) return { do: "skip all over REST" };
    if (which === 1) return { do: "reset over REST", to: this.#target(model) };
    return { do: "unload" };
  }

  #target({ log }: SubscriptionModel): Target {
    const which = this.#random.integer(6);
    if (which === 0 || log.length === 0) return "earliest";
    if (which === 1) return "latest";
    return pick(this.#random, log).label;
  }

  /** One, some or all of them, in any order. */
  #some(labels: readonly number[]): number[] {
    const left = [...labels];
    const count = this.#coin() ? Math.min(1, left.length) : this.#random.integer(left.length + 1);
    return Array.from({ length: count }, () => left.splice(this.#random.integer(left.length), 1)[0] as number);
  }

  #coin(): boolean {
    return this.#random.integer(2) === 0;
  }
}
