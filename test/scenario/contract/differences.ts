/** The rules in which the ways to consume differ on purpose, with their headings in the manual. */
export const TRAITS = {
  holdsKey: "a key waits for its failed message",
  logsErrors: "logs a handler's error",
  knowsFinalError: "`FinalError` ends the attempts",
  pauses: "pauses in an outage",
  usesRetryTopic: "a failure uses the retry topic",
  getsReturns: "gets a returned dead letter",
  hasTransactions: "has the option `transaction`",
  drains: "can drain",
  awaitsDelays: "waits for a delayed message without a `type`",
  acknowledgesParts: "acknowledges a part of a batch",
} as const;

export type Trait = keyof typeof TRAITS;

const LOOP: readonly Trait[] = ["drains", "acknowledgesParts", "getsReturns", "awaitsDelays"];
const HANDLER: readonly Trait[] = [...LOOP, "logsErrors", "knowsFinalError", "pauses"];
const SERVICE: readonly Trait[] = [...HANDLER, "holdsKey", "usesRetryTopic", "hasTransactions"];

export type Way =
  | "run"
  | "runBatches"
  | "NestJS"
  | "listener"
  | "ordered listener"
  | "RxJS"
  | "ordered RxJS"
  | "receive"
  | "compat"
  | "JSON WebSocket";

interface Row {
  /** The name of the way in the manual. */
  readonly label: string;
  readonly traits: readonly Trait[];
  /** A trait that the way has only if the broker has batch indexes. */
  readonly withBatchIndexes?: Trait;
}

/** Scenarios take their expected results from this table. */
export const DIFFERENCES: Readonly<Record<Way, Row>> = {
  run: { label: "`run`", traits: SERVICE },
  runBatches: { label: "`runBatches`", traits: SERVICE },
  NestJS: { label: "NestJS", traits: SERVICE },
  listener: { label: "`messageListener`", traits: HANDLER },
  "ordered listener": { label: "The same with `messageListenerConcurrency`", traits: [...HANDLER, "holdsKey"] },
  "ordered RxJS": { label: "`acknowledging` of RxJS", traits: [...HANDLER, "holdsKey"] },
  RxJS: { label: 'The same with `order: "none"`', traits: HANDLER },
  receive: { label: "`receive`", traits: LOOP },
  compat: { label: "`receive` of `compat`", traits: [] },
  "JSON WebSocket": { label: "JSON WebSocket", traits: [], withBatchIndexes: "acknowledgesParts" },
};
