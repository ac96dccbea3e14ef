/** A place where a reader or a non-durable consumer may have missed messages. */
export interface Gap {
  /** The full name of the topic or partition. */
  readonly topic: string;
  /**
   * - `removed`: the topic no longer has the position, so messages after it may have been removed too.
   * - `replaced`: the position belongs to another cluster, or to an earlier topic of the same name. Messages can also repeat.
   */
  readonly reason: "removed" | "replaced";
  /**
   * True if the client has evidence of missed entries or of another topic. False if it cannot rule them out, which is
   * usual on a topic without a retention. The client always sets it.
   */
  readonly isCertain?: boolean;
  /** A sentence for logs. */
  readonly message: string;
}

/** A gap of a table view. With `outdatesKeys`, the topic's content is the truth, also about the keys that it lacks. */
export interface ViewGap extends Gap {
  readonly outdatesKeys?: boolean;
}

const EXPLANATIONS: Readonly<Record<Gap["reason"], string>> = {
  removed: "the topic no longer has the position that was read last",
  replaced: "the position belongs to another cluster, or to an earlier topic of this name",
};

export function gapOf(
  topic: string,
  reason: Gap["reason"],
  isCertain: boolean,
  explanation: string = EXPLANATIONS[reason],
): Gap {
  const doubt = isCertain ? "" : " (this can be a false alarm)";
  return { topic, reason, isCertain, message: `${topic}: messages may be missing, because ${explanation}${doubt}` };
}
