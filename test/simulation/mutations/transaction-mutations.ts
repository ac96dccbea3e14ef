import type { Mutation } from "./mutation.ts";

const TRANSACTIONS = "packages/server/src/broker/features/transactions";
const BUFFER = `${TRANSACTIONS}/transaction-buffer.ts`;
const PENDING_ACKS = `${TRANSACTIONS}/pending-acks.ts`;

/** Known ways to break transactions. */
export const TRANSACTION_MUTATIONS: readonly Mutation[] = [
  {
    name: "transaction: deliver uncommitted messages",
    breaks: "consumers receive the messages of a transaction before it is committed",
    of: "cluster",
    seedsMax: 60,
    edits: [
      {
        file: BUFFER,
        from: "return this.#maxRead ?? this.#options.ledger.lastConfirmed;",
        to: "return this.#options.ledger.lastConfirmed;",
      },
    ],
  },
  {
    name: "transaction: keep blocking after its end",
    breaks: "messages behind a finished transaction stay blocked",
    of: "cluster",
    seedsMax: 60,
    edits: [
      {
        file: BUFFER,
        from: "    this.#limitReads();\n    this.snapshots.finished();",
        to: "    this.snapshots.finished();",
      },
    ],
  },
  {
    name: "transaction: forget where aborted messages start",
    breaks: "after a reload, aborted messages become visible if an older transaction was open",
    of: "cluster",
    seedsMax: 200,
    edits: [{ file: BUFFER, from: "this.#aborted.get(key)?.first ?? this.#open", to: "this.#open" }],
  },
  {
    name: "transaction: forget the decision",
    breaks: "a coordinator does not store that a transaction is being committed before it notifies the topics",
    of: "cluster",
    seedsMax: 200,
    edits: [
      {
        file: `${TRANSACTIONS}/coordinator.ts`,
        from: 'if (isFirst) await this.#write({ kind: "ending", id, action });',
        to: "if (isFirst) await this.#stored;",
      },
    ],
  },
  {
    name: "transaction: apply aborted acknowledgements",
    breaks: "the acknowledgements of an aborted transaction take effect",
    of: "cluster",
    seedsMax: 60,
    edits: [
      {
        file: PENDING_ACKS,
        from: 'if (action === "commit") await target.commit(acks);',
        to: "await target.commit(acks);",
      },
    ],
  },
  {
    name: "transaction: lose acknowledgements during an unload",
    breaks: "a topic that is being unloaded confirms acknowledgements without storing them",
    of: "cluster",
    seedsMax: 200,
    edits: [
      {
        file: PENDING_ACKS,
        from: "    const { held, target } = this.#openOf(subscription);\n    const transaction",
        to:
          "    if (this.#options.subscription(subscription) === undefined) return;\n" +
          "    const { held, target } = this.#openOf(subscription);\n    const transaction",
      },
    ],
  },
  {
    name: "transaction: acknowledge part of a batch twice",
    breaks: "a transaction can acknowledge a message of a batch that an earlier one has acknowledged",
    of: "cluster",
    seedsMax: 200,
    edits: [
      {
        file: `${TRANSACTIONS}/held-acks.ts`,
        from: "this.#overlaps(ack, this.#cursor.ackSetOf(ack.position));",
        to: "false;",
      },
      {
        file: `${TRANSACTIONS}/held-acks.ts`,
        from: "return this.unheld(position, this.#cursor.ackSetOf(position));",
        to: "return this.unheld(position, undefined);",
      },
    ],
  },
];
