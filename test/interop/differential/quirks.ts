import type { Step } from "./step.ts";
import type { SubscriptionModel } from "./subscription-model.ts";
import { CONSUMERS, type Rules, type Walk } from "./walk.ts";

/** A case in which Pulsar breaks its own rules and our server does not. Walks avoid it. */
export interface Quirk {
  readonly name: string;
  /** Returns whether the quirk would affect this step. */
  isMetBy(step: Step, model: SubscriptionModel): boolean;
  /** Returns whether the servers differ under these rules. Default: under all. */
  differsWith?(rules: Rules): boolean;
  /** A walk that reproduces the quirk. If the servers agree, Pulsar has fixed it. */
  readonly reproduction: { readonly walk: Partial<Walk>; readonly steps: readonly Step[] };
}

const message = (label: number): { label: number; key: string } => ({ label, key: "a" });
const BATCH: Step = { do: "produce", packing: "batch", messages: [message(0), message(1), message(2)] };
const OPEN: Step = { do: "open consumer", consumer: CONSUMERS[0] };
const CLOSE: Step = { do: "close consumer", consumer: CONSUMERS[0] };
const REDELIVER: Step = { do: "redeliver", consumer: CONSUMERS[0] };
const IN_CHUNKS: Step = { do: "produce", packing: "chunks", messages: [message(0)] };
const PARTLY: Step = { do: "acknowledge", labels: [1], copied: false };
const PARTLY_IN_TRANSACTION: Extract<Step, { do: "transaction" }> = {
  do: "transaction",
  packing: "single",
  messages: [message(3)],
  labels: [1],
  commits: true,
};

export const QUIRKS: readonly Quirk[] = [
  {
    name: "an unload forgets which messages of a batch were acknowledged, unless all of them were",
    differsWith: ({ version }) => version === undefined,
    isMetBy: (step, model) => step.do === "unload" && model.hasPartlyAcknowledgedEntry,
    reproduction: { walk: { type: "Shared" }, steps: [BATCH, OPEN, PARTLY, { do: "unload" }] },
  },
  {
    name: "a Shared subscription that moves back does not redeliver messages of a batch that were acknowledged one by one",
    differsWith: (rules) => rules.hasTransactions,
    isMetBy: (step, model) => isMove(step) && !model.singleActive && model.hasPartlyAcknowledgedEntry,
    reproduction: {
      walk: { type: "Shared" },
      steps: [BATCH, OPEN, PARTLY, { do: "seek", to: "earliest", copied: false }],
    },
  },
  {
    name: "a subscription that moves back does not redeliver messages of a batch that a transaction acknowledged one by one",
    differsWith: (rules) => rules.keepsBatchIndexes,
    isMetBy: (step, model) =>
      isMove(step) && model.singleActive && model.hasTransactionalAcks && model.hasPartlyAcknowledgedEntry,
    reproduction: {
      walk: { type: "Exclusive" },
      steps: [BATCH, OPEN, PARTLY_IN_TRANSACTION, { do: "reset over REST", to: "earliest" }],
    },
  },
  {
    name: "an aborted acknowledgement of a message of a batch counts the others twice as unacknowledged",
    isMetBy: (step, model) =>
      step.do === "transaction" && !step.commits && !model.singleActive && model.sharesEntry(step.labels),
    reproduction: {
      walk: { type: "Shared" },
      steps: [BATCH, OPEN, { ...PARTLY_IN_TRANSACTION, commits: false }],
    },
  },
  {
    name: "a cumulative acknowledgement inside a batch forgets those of later messages of the batch",
    differsWith: ({ version = "4.2" }) => version.startsWith("4.2"),
    isMetBy: (step, model) => step.do === "acknowledge cumulatively" && model.hasAcknowledgedBehind(step.label),
    reproduction: {
      walk: { type: "Exclusive" },
      // A consumer repeats its own acknowledgements in the cumulative one, so a new consumer has to send it.
      steps: [BATCH, OPEN, PARTLY, CLOSE, OPEN, { do: "acknowledge cumulatively", label: 0, copied: false }, REDELIVER],
    },
  },
  {
    name: "a Shared subscription does not deliver a chunk without the first one, which a seek to the last message needs",
    isMetBy: (step, { singleActive, log }) =>
      !singleActive && step.do === "seek" && step.to === "last message" && log.at(-1)?.id.chunks !== undefined,
    reproduction: {
      walk: { type: "Shared" },
      steps: [OPEN, IN_CHUNKS, { do: "seek", to: "last message", copied: false }],
    },
  },
  {
    name: "messages that a consumer holds when the backlog is skipped still count as unacknowledged",
    differsWith: ({ version = "4.2" }) => version < "4.2",
    isMetBy: (step, model) => step.do === "skip all over REST" && !model.singleActive && model.heldLabels.length > 0,
    reproduction: { walk: { type: "Shared" }, steps: [BATCH, OPEN, { do: "skip all over REST" }] },
  },
  {
    name: "an unload acknowledges again what a transaction had acknowledged before the subscription moved back",
    differsWith: ({ hasTransactions }) => hasTransactions,
    isMetBy: (step, model) => step.do === "unload" && model.hasTransactionalAcks && model.hasMoved,
    reproduction: {
      walk: { type: "Shared" },
      steps: [
        { do: "produce", packing: "single", messages: [message(0), message(1)] },
        OPEN,
        { ...PARTLY_IN_TRANSACTION, labels: [1] },
        { do: "seek", to: "earliest", copied: false },
        { do: "unload" },
      ],
    },
  },
];

function isMove({ do: what }: Step): boolean {
  return what === "seek" || what === "reset over REST" || what === "skip all over REST";
}
