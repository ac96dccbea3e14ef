import type { SubscriptionType } from "@pulsewire/client";
import type { Placement } from "./placement.ts";
import type { Position } from "./tally.ts";

/** A move that an order has made. The places are `shop`, `subscription`, `letters`, and the ids of nodes and workers. */
export interface Hop {
  readonly orderId: number;
  readonly from: string;
  /** Only copies go to several places. */
  readonly to: readonly string[];
  /** `failed` ends in a handler that has thrown, `retry` leaves it again, and `duplicate` ends at the broker. */
  readonly kind: "order" | "copy" | "failed" | "retry" | "duplicate";
}

/** The failed attempts of an order. */
export interface Failure {
  /** The worker of the latest attempt. */
  readonly worker: string;
  readonly attempts: number;
  readonly isDeadLetter: boolean;
}

const FAILURES_MAX = 100;

/** Turns the receipts, the workers' calls and the dead letters into hops, in the order in which each order made them. */
export class Journeys {
  onHop: (hop: Hop) => void = () => undefined;
  /** The latest orders that have failed, by their ids. */
  readonly failures: Map<number, Failure> = new Map();
  /** The later hops of the orders whose broker and bookies are still unknown. A worker can be faster than the receipt. */
  readonly #held = new Map<number, Hop[]>();
  readonly #receipts: { orderId: number; position: Position | undefined }[] = [];
  #owner: string | undefined;

  sending(orderId: number): void {
    this.#held.set(orderId, []);
  }

  /** @param position Undefined if the broker has confirmed a resent order, because that receipt has no position. */
  confirmed(orderId: number, position: Position | undefined): void {
    this.#receipts.push({ orderId, position });
  }

  /** Finds the way of the confirmed orders in a placement, which `read` must request after this call. */
  async locate(read: () => Promise<Placement>): Promise<Placement> {
    const known = this.#receipts.length;
    const placement = await read();
    for (const { orderId, position } of this.#receipts.splice(0, known)) {
      // Each owner opens a ledger of its own, so an entry in an earlier ledger went through the earlier owner.
      const isEarlier = position !== undefined && position.ledgerId !== placement.ledgerId;
      const broker = (isEarlier ? this.#owner : undefined) ?? placement.owner;
      const later = this.#held.get(orderId) ?? [];
      this.#held.delete(orderId);
      this.onHop({ orderId, kind: "order", from: "shop", to: [broker] });
      if (position !== undefined)
        this.onHop({ orderId, kind: "copy", from: broker, to: placement.bookiesOf(position) });
      this.onHop({ orderId, kind: "order", from: broker, to: ["subscription"] });
      for (const hop of later) this.onHop(hop);
    }
    this.#owner = placement.owner;
    return placement;
  }

  /** Records that the broker has dropped a second copy of an order. */
  dropped(orderId: number): void {
    if (this.#owner !== undefined) this.#add({ orderId, kind: "duplicate", from: "shop", to: [this.#owner] });
  }

  called(orderId: number, worker: string, type: SubscriptionType, hasFailed: boolean): void {
    const failure = this.failures.get(orderId);
    const earlier = failure?.isDeadLetter ? undefined : failure;
    // On Key_Shared, a failed order waits in its worker. The other types get it from the broker again.
    const from = type === "Key_Shared" && earlier?.worker === worker ? worker : "subscription";
    if (earlier !== undefined && from !== worker)
      this.#add({ orderId, kind: "retry", from: earlier.worker, to: [from] });
    this.#add({ orderId, kind: hasFailed ? "failed" : "order", from, to: [worker] });
    this.failures.delete(orderId);
    if (hasFailed) this.failures.set(orderId, { worker, attempts: (earlier?.attempts ?? 0) + 1, isDeadLetter: false });
    if (this.failures.size > FAILURES_MAX) this.failures.delete(this.failures.keys().next().value as number);
  }

  deadLettered(orderId: number): void {
    const failure = this.failures.get(orderId);
    if (failure === undefined || failure.isDeadLetter) return;
    this.failures.set(orderId, { ...failure, isDeadLetter: true });
    this.#add({ orderId, kind: "retry", from: failure.worker, to: ["letters"] });
  }

  #add(hop: Hop): void {
    const held = this.#held.get(hop.orderId);
    if (held === undefined) this.onHop(hop);
    else held.push(hop);
  }
}
