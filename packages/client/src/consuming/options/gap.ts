/** A place where a reader or a non-durable consumer may have missed messages. */
export interface Gap {
  /** The full name of the topic or partition. */
  readonly topic: string;
  /**
   * - `removed`: the topic no longer has the position, so messages after it may have been removed too.
   * - `replaced`: the position belongs to another cluster, or to an earlier topic of the same name. Messages can also repeat.
   */
  readonly reason: "removed" | "replaced";
  /** A sentence for logs. */
  readonly message: string;
}

const EXPLANATIONS: Readonly<Record<Gap["reason"], string>> = {
  removed: "the topic no longer has the position that was read last",
  replaced: "the position belongs to another cluster, or to an earlier topic of this name",
};

export function gapOf(topic: string, reason: Gap["reason"], explanation: string = EXPLANATIONS[reason]): Gap {
  return { topic, reason, message: `${topic}: messages may be missing, because ${explanation}` };
}
