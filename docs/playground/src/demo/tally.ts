import type { Message } from "@pulsewire/client";
import type { Order } from "./contract.ts";

/** The place of an entry in its topic. */
export interface Position {
  readonly ledgerId: number;
  readonly entryId: number;
}

/** The topics through which the workers get orders. Only returned letters use the retry topic. */
export type Way = "orders" | "retries";

/** What the broker has reported about a topic and its subscription. */
export interface Progress {
  readonly lastEntry: Position;
  /** The subscription has finished all entries up to this one. Undefined if the subscription does not exist. */
  readonly finishedUpTo: Position | undefined;
}

/** Each order that was sent counts in exactly one of `handled`, `waiting`, `dead`, `dismissed` and `lost`. */
export interface Counts {
  readonly sent: number;
  readonly handled: number;
  /** Orders that wait in the shop or in the subscription, including returned letters. */
  readonly waiting: number;
  /** Orders whose dead letter is neither returned nor dismissed. */
  readonly dead: number;
  readonly dismissed: number;
  /** How often a worker has charged an order that was already finished. */
  readonly repeated: number;
  /** Confirmed orders that the subscription no longer has, although no worker has finished them. */
  readonly lost: number;
}

/** An order that no worker has charged. */
interface OpenOrder {
  state: "sending" | "waiting" | "lost" | "dead" | "dismissed";
  readonly way: Way;
  /** The order is in this entry or in an earlier one. */
  position?: Position | undefined;
}

const OPEN_ORDERS_MAX = 5000;

/** The property in which a dead letter, and each copy of it, names the message that has failed first. */
const ORIGIN = "ORIGIN_MESSAGE_ID";

/** An order, its dead letter, or a copy of that letter. */
export type OrderMessage = Pick<Message<Order>, "value" | "properties">;

/** Counts what becomes of the orders. It forgets the charged ones. */
export class Tally {
  readonly #open = new Map<number, OpenOrder>();
  /** The id of each order that has had a dead letter, by the origin of that letter. */
  readonly #failed = new Map<string | undefined, number>();
  #lastId = 0;
  #confirmed = 0;
  #repeated = 0;

  get counts(): Counts {
    const open = { sending: 0, waiting: 0, lost: 0, dead: 0, dismissed: 0 };
    for (const { state } of this.#open.values()) open[state]++;
    const { sending, waiting, ...ended } = open;
    const sent = this.#lastId;
    return { sent, handled: sent - this.#open.size, waiting: sending + waiting, ...ended, repeated: this.#repeated };
  }

  /** Returns the id under which a message counts. A correction can have another id than the order that it replaces. */
  idOf({ value, properties }: OrderMessage): number {
    return this.#failed.get(properties[ORIGIN]) ?? value.id;
  }

  /** Returns what has become of an order of the shop. */
  stateOf(id: number): OpenOrder["state"] | "handled" {
    return this.#open.get(id)?.state ?? "handled";
  }

  /** The number of orders that no broker has confirmed yet. */
  get unsent(): number {
    return this.#lastId - this.#confirmed;
  }

  /** Whether the shop must wait, so that the memory of the page stays bounded. */
  get isFull(): boolean {
    return this.#open.size >= OPEN_ORDERS_MAX;
  }

  /** Returns the id of a new order. */
  begin(): number {
    this.#open.set(++this.#lastId, { state: "sending", way: "orders" });
    return this.#lastId;
  }

  /** @param position Undefined if the broker has confirmed a resent order, because that receipt has no position. */
  confirmed(id: number, position: Position | undefined): void {
    this.#confirmed++;
    // A worker can be faster than the receipt.
    if (this.stateOf(id) === "sending") this.#open.set(id, { state: "waiting", way: "orders", position });
  }

  /** Ignores ids that the shop has not used, which a visitor can send from the console. */
  charged(id: number): void {
    if (!this.#open.delete(id) && id >= 1 && id <= this.#lastId) this.#repeated++;
  }

  deadLettered(letter: OrderMessage): void {
    const id = this.idOf(letter);
    if (!this.#open.has(id)) return;
    this.#open.set(id, { state: "dead", way: "orders" });
    if (ORIGIN in letter.properties) this.#failed.set(letter.properties[ORIGIN], id);
  }

  /** Records that an order has no open letter any more. Without a `copy` for the workers, the letter was dismissed. */
  closed(id: number, copy: { readonly way: Way; readonly position: Position } | undefined): void {
    if (this.stateOf(id) !== "dead") return;
    this.#open.set(id, copy === undefined ? { state: "dismissed", way: "orders" } : { state: "waiting", ...copy });
  }

  /**
   * Compares the orders on their way with the reports of their topics.
   * @param readLetters Runs last, because a worker stores a dead letter before it acknowledges the order. In the other
   *   order, an order that moves in between would seem lost.
   */
  async check(read: (way: Way) => Promise<Progress>, readLetters: () => Promise<void>): Promise<void> {
    const confirmed = [...this.#open.values()].filter(({ state }) => state === "waiting" || state === "lost");
    const reports: [OpenOrder[], Progress][] = [];
    for (const [way, orders] of Map.groupBy(confirmed, ({ way }) => way)) reports.push([orders, await read(way)]);
    await readLetters();
    for (const [orders, { lastEntry, finishedUpTo }] of reports) {
      // An order that has moved on meanwhile has a new record.
      for (const order of orders) {
        order.position ??= lastEntry;
        order.state = finishedUpTo !== undefined && isAfter(order.position, finishedUpTo) ? "waiting" : "lost";
      }
    }
  }
}

function isAfter(a: Position, b: Position): boolean {
  return (a.ledgerId - b.ledgerId || a.entryId - b.entryId) > 0;
}
