/** A message that a consumer has received. */
export interface Receipt {
  client: "ours" | "official";
  key: string;
  /** The client that sent the message and its number, such as `ours:17`. */
  value: string;
  timeMs: number;
  /** Whether an official stream consumer received the message after it had released the segment. */
  isLate?: boolean;
}

/** The messages that both clients have received, by subscription or reader. */
export class Receipts {
  readonly #received = new Map<string, Receipt[]>();

  add(name: string, receipt: Receipt): void {
    const receipts = this.#received.get(name);
    if (receipts === undefined) this.#received.set(name, [receipt]);
    else receipts.push(receipt);
  }

  /** Returns the messages of both clients, or those of one. */
  of(name: string, client?: Receipt["client"]): Receipt[] {
    const receipts = this.#received.get(name) ?? [];
    return client === undefined ? receipts : receipts.filter((r) => r.client === client);
  }
}

/** Returns the values that have not arrived. */
export function missing(receipts: readonly Receipt[], sent: readonly string[]): string[] {
  const arrived = new Set(receipts.map(({ value }) => value));
  return sent.filter((value) => !arrived.has(value));
}

/** Returns the values that have arrived several times. */
export function repeated(receipts: readonly Receipt[]): string[] {
  const seen = new Set<string>();
  return receipts.filter(({ value }) => seen.size === seen.add(value).size).map(({ value }) => value);
}

/** Returns the messages that arrived after a later one with the same key and producer. Ignores repetitions. */
export function disordered(receipts: readonly Receipt[]): string[] {
  const latest = new Map<string, number>();
  const seen = new Set<string>();
  const numberOf = ({ value }: Receipt): number => Number(value.split(":")[1]);
  // Two processes measure the time in whole milliseconds.
  const sorted = [...receipts].sort((a, b) => a.timeMs - b.timeMs || numberOf(a) - numberOf(b));
  return sorted.flatMap((receipt) => {
    if (seen.size === seen.add(receipt.value).size) return [];
    const order = `${receipt.key} ${receipt.value.split(":")[0]}`;
    const before = latest.get(order) ?? -1;
    latest.set(order, Math.max(before, numberOf(receipt)));
    return before > numberOf(receipt) ? [`${receipt.key} ${receipt.value} after ${before}`] : [];
  });
}
