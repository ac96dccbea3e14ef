import { type AckPlace, comparePlaces, placeKey } from "../../partition/entries/places.ts";
import { ReceivedMessage } from "../../partition/entries/received-message.ts";
import type { PartitionConsumer } from "../../partition/partition-consumer.ts";
import { laneKeyOf } from "../../subscription/letters/returned-letter.ts";
import type { DeliveryHistory } from "./delivery-history.ts";
import { Loan } from "./loan.ts";
import type { LoanTable } from "./loan-table.ts";

/** What the application can do with a delivery, and the verdicts on that. */
interface Verbs {
  /** Begins a call for a received message. `leave` also leaves the message to the broker. */
  start: "start" | "leave" | "ignore";
  giveBack: "requeue" | "ignore";
  /** `discard` sends nothing. `drop` lets the message come again, and `defer` waits for its next delivery. */
  ack: "send" | "discard" | "drop" | "defer";
  /** Acknowledges in a transaction. `conflict` and `switched` name the error. */
  transact: "join" | "conflict" | "switched";
  /** Fails the attempt. `delay` only applies the delay to an attempt that an abort has failed. */
  fail: "fail" | "delay" | "ignore";
  /** Stores a letter, and acknowledges. `copy` only stores it, and `share` gives the result of the first letter. */
  letter: "store" | "copy" | "share" | "ignore";
  /** Returns from a call whose attempt has ended. */
  late: "succeed" | "ignore";
}

/** How a delivery stands with the broker, or with the application. `VERDICTS` describes each standing. */
type Standing = BrokerStanding | "forwarded" | "timedOut" | "superseded" | "ended" | "failed" | "open";
type BrokerStanding = "otherCluster" | "rewound" | "outOfOrder" | "undecided" | "takenBack" | "repeated";

/**
 * What each verb does in each standing. Several standings can apply to a delivery, as when the broker takes back one that
 * has failed. The first of them that names the verb decides.
 */
const VERDICTS: Readonly<Record<Standing, Partial<Verbs>> & { open: Verbs }> = {
  // Its letter is stored, or on its way. A second one would double the message.
  forwarded: { letter: "share" },
  // From before a failover or a migration. Its id can belong to another message now.
  otherCluster: { start: "ignore", ack: "discard", transact: "switched", fail: "ignore", letter: "copy" },
  // From before a seek. A retry would bring a skipped message back, or double a repeated one.
  rewound: { start: "ignore", fail: "ignore", letter: "ignore", late: "ignore" },
  // Taken back, and an earlier message of its key may come again. `OldCalls` decides about this standing and the next.
  outOfOrder: { ack: "drop" },
  // Taken back, and the next delivery of its key will show whether an earlier message comes again.
  undecided: { ack: "defer" },
  // The broker has taken it back, so another consumer can have its message.
  takenBack: { transact: "conflict" },
  // The broker delivers its message again, to this consumer or to another one.
  repeated: { start: "leave" },
  // The ack timeout has failed it while its call goes on, and nothing else has settled its message since.
  timedOut: { late: "succeed" },
  // Its message has gone on to another attempt, or back to the broker.
  superseded: { giveBack: "ignore", fail: "delay", letter: "ignore" },
  // It has succeeded, or its message waits for the delay. After a success, a letter is the only copy of the work.
  ended: { giveBack: "ignore", fail: "delay" },
  // Its message has failed, through an id or another delivery, and the application has not received it again.
  failed: { fail: "delay" },
  open: {
    start: "start",
    giveBack: "requeue",
    ack: "send",
    transact: "join",
    fail: "fail",
    letter: "store",
    late: "ignore",
  },
};

/** The standings that name each verb, in their order. */
const DECIDING = /* @__PURE__ */ decidingStandings();

/** What the standings need of a partition's loans. */
interface Lender {
  readonly partition: PartitionConsumer;
  readonly table: LoanTable;
  readonly history: DeliveryHistory;
  readonly isShared: boolean;
  readonly canRedeliver: boolean;
  readonly comesAgain: boolean;
  find(target: AckPlace): Loan | undefined;
}

/** Decides whether the deliveries of one partition may still be settled. An id stands for a delivery too. */
export class Standings {
  /** For each of these standings, the first generation whose deliveries do not have it. */
  readonly before: Record<"rewound" | "outOfOrder" | "takenBack", number> = { rewound: 0, outOfOrder: 0, takenBack: 0 };
  /** The result of each delivery's letter. */
  readonly letters: WeakMap<AckPlace, Promise<void>> = new WeakMap();
  /** Whether single deliveries are out of order, whatever their generation. */
  outOfOrder: WeakMap<AckPlace, boolean> = new WeakMap();
  /** The undecided deliveries, by key. */
  readonly undecided: Map<string, ReceivedMessage[]> = new Map();
  /** The deliveries that have timed out, by their attempts. */
  readonly timedOut: Map<object, AckPlace> = new Map();
  /** The ids that the application had when the broker took all back, until they come again. A stored id has no generation. */
  readonly #ids = new Set<string>();
  readonly #loans: Lender;
  readonly #firstLife: number;

  constructor(loans: Lender) {
    this.#loans = loans;
    this.#firstLife = loans.partition.life;
  }

  verdictOn<V extends keyof Verbs>(verb: V, target: AckPlace): Verbs[V] {
    return (VERDICTS[this.standingOf(target, verb)] as Verbs)[verb];
  }

  /** Returns how a delivery stands, as far as that matters to a verb. */
  standingOf(target: AckPlace, verb: keyof Verbs): Standing {
    for (const standing of DECIDING[verb]) if (this.is(standing, target)) return standing;
    return "open";
  }

  is(standing: Standing, target: AckPlace): boolean {
    const loans = this.#loans;
    const { before } = this;
    switch (standing) {
      case "forwarded":
        return this.letters.has(target);
      case "otherCluster":
        return loans.partition.life > 0 && this.#isOfOtherCluster(target);
      case "rewound":
        return (target.generation ?? before.rewound) < before.rewound;
      case "outOfOrder": {
        const delivery = before.takenBack > 0 ? this.deliveryOf(target) : undefined;
        return delivery !== undefined && (this.outOfOrder.get(delivery) ?? delivery.generation < before.outOfOrder);
      }
      case "undecided": {
        const delivery = this.undecided.size > 0 ? this.deliveryOf(target) : undefined;
        return delivery !== undefined && this.undecided.get(laneKeyOf(delivery) as string)?.includes(delivery) === true;
      }
      case "takenBack":
        return loans.comesAgain && this.#isTakenBack(target);
      case "repeated":
        return target instanceof ReceivedMessage && !this.isCurrent(target);
      case "timedOut":
        return this.timedOut.values().some((delivery) => delivery === target);
      case "superseded": {
        const own = loanOf(target);
        const isLeft = own !== undefined && (own.place !== target || (own.stage === "released" && loans.canRedeliver));
        return isLeft && loans.find(target)?.awaitsDelay !== true;
      }
      case "ended":
        return loanOf(target)?.isOver === true || (loanOf(target)?.place ?? target) !== target;
      case "failed":
        return this.#hasFailed(target) && !loans.table.isUnsettled(target) && !loans.table.get(target)?.isInProgress;
      case "open":
        return true;
    }
  }

  /** Returns whether the broker has not begun to repeat a delivery, or the latest one of a loan. */
  isCurrent({ generation }: { readonly generation: number | undefined }): boolean {
    return generation !== undefined && (!this.#loans.comesAgain || generation === this.#loans.partition.generation);
  }

  /** Returns a delivery itself, and for an id the delivery that is in progress. */
  deliveryOf(target: AckPlace): ReceivedMessage | undefined {
    if (target instanceof ReceivedMessage) return target;
    const loan = this.#loans.table.get(target);
    return loan?.isInProgress && loan.place instanceof ReceivedMessage ? loan.place : undefined;
  }

  /** Records that the broker has taken all messages back. */
  onTakenBack(): void {
    this.before.takenBack = this.#loans.partition.generation;
    this.#ids.clear();
    for (const place of this.#loans.table.unsettledPlaces()) this.#ids.add(placeKey(place));
  }

  onDeliveredAgain(message: ReceivedMessage): void {
    if (this.#ids.size > 0) this.#ids.delete(placeKey(message));
  }

  /** Records a seek, a failover or a migration. */
  onMoved(): void {
    this.before.rewound = this.#loans.partition.generation;
    this.#ids.clear();
    this.timedOut.clear();
  }

  /** Records that the application has settled a message itself. */
  onDecided(place: AckPlace): void {
    for (const [attempt, own] of this.timedOut) if (comparePlaces(own, place) === 0) this.timedOut.delete(attempt);
  }

  /** A stored id does not name its cluster. After a change, it counts only while the application has its message. */
  #isOfOtherCluster(target: AckPlace): boolean {
    const { life, options } = this.#loans.partition;
    if (target.life !== undefined) return target.life !== life;
    if (life === this.#firstLife || !options.durable) return false;
    return !this.#loans.table.isUnsettled(target) && !this.#hasFailed(target);
  }

  #isTakenBack(target: AckPlace): boolean {
    const { takenBack } = this.before;
    if (target.generation === undefined ? this.#ids.has(placeKey(target)) : target.generation < takenBack) return true;
    // A Shared or Key_Shared broker also takes single entries back, until it delivers them to this consumer again.
    const loan = this.#loans.isShared ? (this.#loans.find(target) ?? loanOf(target)) : undefined;
    return loan !== undefined && loan.generation === undefined;
  }

  #hasFailed(place: AckPlace): boolean {
    return (this.#loans.table.get(place) ?? this.#loans.history.get(place))?.failure !== undefined;
  }
}

/** Returns the loan that a delivery has or had. */
function loanOf(target: AckPlace): Loan | undefined {
  const { note } = target as Partial<ReceivedMessage>;
  return note instanceof Loan ? note : undefined;
}

function decidingStandings(): Record<keyof Verbs, Standing[]> {
  const all = Object.keys(VERDICTS) as Standing[];
  const byVerb = Object.keys(VERDICTS.open).map((verb) => [verb, all.filter((standing) => verb in VERDICTS[standing])]);
  return Object.fromEntries(byVerb);
}
