/** The place of an entry in its topic. */
export interface Position {
  readonly ledgerId: number;
  readonly entryId: number;
}

/** What the broker has reported about the topic and its subscription. */
export interface Progress {
  readonly lastEntry: Position;
  /** The subscription has finished all entries up to this one. Undefined if the subscription does not exist. */
  readonly finishedUpTo: Position | undefined;
}

export interface Counts {
  /** Orders that the broker has confirmed to the shop. */
  readonly sent: number;
  readonly handled: number;
  /** Orders that wait in the shop or in the subscription, including returned letters. */
  readonly waiting: number;
  /** Dead letters that are neither returned nor dismissed. */
  readonly dead: number;
  /** How often a worker has charged an order that was already finished. */
  readonly repeated: number;
  /** Confirmed orders that are neither handled, nor dead letters, nor waiting in the subscription. */
  readonly lost: number;
}

/** What the broker has reported about the dead letters. */
export interface Letters {
  /** The order of each letter that is neither returned nor dismissed. Undefined for a letter that is not an order. */
  readonly open: readonly (number | undefined)[];
  /** The number of returned letters that no worker has finished yet. */
  readonly returned: number;
}

/** An order that is neither handled nor a dead letter. */
interface OpenOrder {
  state: "sending" | "waiting" | "lost";
  /** The order is in this entry or in an earlier one. */
  position: Position | undefined;
}

const OPEN_ORDERS_MAX = 5000;

/** Counts what becomes of the orders. It remembers only the open and the failed ones. */
export class Tally {
  letters: Letters = { open: [], returned: 0 };
  readonly #open = new Map<number, OpenOrder>();
  /** The orders that became dead letters, and can still return. */
  readonly #failed = new Set<number>();
  readonly #totals = { sent: 0, handled: 0, repeated: 0 };
  #lastId = 0;

  get counts(): Counts {
    const open = { sending: 0, waiting: 0, lost: 0 };
    for (const { state } of this.#open.values()) open[state]++;
    const waiting = open.sending + open.waiting + this.letters.returned;
    return { ...this.#totals, dead: this.letters.open.length, waiting, lost: open.lost };
  }

  /** Returns what has become of an order of the shop. The letter of a `closed` order was returned or dismissed. */
  stateOf(id: number): OpenOrder["state"] | "dead" | "closed" | "handled" {
    if (this.#failed.has(id)) return this.letters.open.includes(id) ? "dead" : "closed";
    return this.#open.get(id)?.state ?? "handled";
  }

  /** The number of orders that no broker has confirmed yet. */
  get unsent(): number {
    return this.#lastId - this.#totals.sent;
  }

  /** Whether the shop must wait, so that the memory of the page stays bounded. */
  get isFull(): boolean {
    return this.#open.size >= OPEN_ORDERS_MAX;
  }

  /** Returns the id of a new order. */
  begin(): number {
    this.#open.set(++this.#lastId, { state: "sending", position: undefined });
    return this.#lastId;
  }

  /** @param position Undefined if the broker has confirmed a resent order, because that receipt has no position. */
  confirmed(id: number, position: Position | undefined): void {
    this.#totals.sent++;
    // A worker can be faster than the receipt.
    if (this.#open.has(id)) this.#open.set(id, { state: "waiting", position });
  }

  /** Ignores ids that the shop has not used, which a visitor can send from the console. */
  charged(id: number): void {
    if (this.#open.delete(id) || this.#failed.delete(id)) this.#totals.handled++;
    else if (id >= 1 && id <= this.#lastId) this.#totals.repeated++;
  }

  deadLettered(id: number | undefined): void {
    this.letters = { ...this.letters, open: [...this.letters.open, id] };
    if (id !== undefined && this.#open.delete(id)) this.#failed.add(id);
  }

  /** Compares the confirmed orders with a report, which `read` must request after this call. */
  async check(read: () => Promise<Progress>): Promise<void> {
    const confirmed = [...this.#open.values()].filter(({ state }) => state !== "sending");
    const { lastEntry, finishedUpTo } = await read();
    for (const order of confirmed) {
      order.position ??= lastEntry;
      order.state = finishedUpTo !== undefined && isAfter(order.position, finishedUpTo) ? "waiting" : "lost";
    }
  }
}

function isAfter(a: Position, b: Position): boolean {
  return (a.ledgerId - b.ledgerId || a.entryId - b.entryId) > 0;
}
