import type { Entry, EntrySource, ManagedCursor } from "../../../managed-ledger/index.ts";
import type { AckSet } from "../../../managed-ledger/managed-ledger.ts";
import type { DispatchPacing } from "../../limits/dispatch-pacing.ts";
import type { SubscriptionContext } from "../contracts.ts";
import type { ReadPacing } from "../read-pacing.ts";

/** A subscription as its dispatcher sees it. */
export interface DispatchedSubscription {
  /** The source that the dispatcher reads entries from. */
  readonly entries: EntrySource;
  /** The cursor that records acknowledgements. */
  readonly cursor: ManagedCursor;
  readonly context: SubscriptionContext;
  readonly reads: ReadPacing;
  readonly rates: DispatchPacing;
  /**
   * Returns whether consumers do not receive an entry. Acknowledges markers and messages of aborted transactions. Leaves
   * messages that an open transaction has acknowledged.
   */
  skipHidden(entry: Entry): boolean;
  /** Returns the messages of an entry to deliver, or `undefined` for all. */
  ackSetOf(entry: Entry): AckSet | undefined;
  /** Notifies the consumers if the topic is terminated and everything is acknowledged, or moves them. */
  checkEndOfTopic(): void;
  /** Set while another cluster takes over the subscription. */
  readonly moving: Promise<void> | undefined;
  /** Lets the current dispatcher read. */
  notify(): void;
  /** Schedules another read after a failed one. */
  readFailed(error: unknown): void;
}
