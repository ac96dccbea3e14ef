import { shareIdentity } from "@pulsewire/runtime";

/** The id of a transaction. */
export class TransactionId {
  static {
    shareIdentity(TransactionId, "TransactionId");
  }

  /** Identifies the transaction coordinator. */
  readonly mostSigBits: number;
  /** Identifies the transaction at its coordinator. */
  readonly leastSigBits: number;

  /** Creates an id from its two parts. */
  constructor(mostSigBits: number, leastSigBits: number) {
    this.mostSigBits = mostSigBits;
    this.leastSigBits = leastSigBits;
  }

  /** Returns `(most,least)`, as in Pulsar's tools. */
  toString(): string {
    return `(${this.mostSigBits},${this.leastSigBits})`;
  }
}

/** Returns a transaction's id in the form of the protocol. */
export function bits(id: TransactionId): { txnidMostBits: number; txnidLeastBits: number } {
  return { txnidMostBits: id.mostSigBits, txnidLeastBits: id.leastSigBits };
}
