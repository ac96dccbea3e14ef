// The cells of the table: two verbs on the first delivery of a message, with an event between them.

export const CONSUMERS = ["queue", "Shared with retryEnable", "Key_Shared", "Key_Shared with retryEnable"] as const;

/**
 * `pause` is shorter than the delay of a retry, and `timeout` lasts until the call has exceeded its time limit. In a `failover`,
 * the client switches to a cluster where another message has the same id. In a `replicated failover`, that cluster has a copy.
 */
export const EVENTS = ["nothing", "pause", "timeout", "unload", "seek", "failover", "replicated failover"] as const;

/** `return` and `throw` end the handler's call. `transaction` acknowledges in a transaction, and commits it. */
const VERBS = ["return", "throw", "acknowledge", "negativeAcknowledge", "reconsumeLater", "transaction"] as const;

export type Verb = (typeof VERBS)[number] | "none";

export interface Cell {
  readonly consumer: (typeof CONSUMERS)[number];
  readonly first: Verb;
  readonly event: (typeof EVENTS)[number];
  readonly second: Verb;
}

const endsCall = (verb: Verb): boolean => verb === "return" || verb === "throw";

/** Returns a cell for each pair of verbs. A call ends only once, and a pause after no verb would add nothing. */
export function cellsOf(consumer: Cell["consumer"], event: Cell["event"]): Cell[] {
  const firsts: readonly Verb[] = event === "pause" ? VERBS : ["none", ...VERBS];
  return firsts.flatMap((first) =>
    VERBS.filter((second) => !(endsCall(first) && endsCall(second))).map((second) => ({
      consumer,
      first,
      event,
      second,
    })),
  );
}
