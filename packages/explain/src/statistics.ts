/** The statistics of a consumer that matter here. Older brokers do not return all of them. */
export interface ConsumerStatistics {
  readonly consumerName?: string;
  readonly address?: string;
  readonly availablePermits: number;
  readonly unackedMessages: number;
  readonly msgOutCounter?: number;
  readonly blockedConsumerOnUnackedMsgs?: boolean;
  readonly lastAckedTimestamp?: number;
  readonly connectedSince?: string;
  readonly drainingHashes?: readonly {
    readonly hash: number;
    readonly unackMsgs: number;
    readonly blockedAttempts: number;
  }[];
  /** The ranges of a classic Key_Shared subscription, such as `[0, 99]`. */
  readonly keyHashRanges?: readonly string[];
  readonly keyHashRangeArrays?: readonly (readonly [first: number, last: number])[];
}

/** The statistics of a subscription that matter here. */
export interface SubscriptionStatistics {
  readonly type?: string;
  readonly keySharedMode?: string;
  readonly activeConsumerName?: string;
  readonly msgBacklog: number;
  readonly msgDelayed?: number;
  readonly msgInReplay?: number;
  readonly msgOutCounter: number;
  readonly unackedMessages?: number;
  readonly blockedSubscriptionOnUnackedMsgs?: boolean;
  /** When the position moved up to which everything is acknowledged, in ms since 1970. 0 if it has never moved. */
  readonly lastMarkDeleteAdvancedTimestamp?: number;
  readonly subscriptionProperties?: Readonly<Record<string, string>>;
  readonly consumers: readonly ConsumerStatistics[];
  readonly [field: string]: unknown;
}

export interface CursorStatistics {
  readonly markDeletePosition: string;
  readonly readPosition: string;
  /** The acknowledged ranges after `markDeletePosition`, such as `[(3:1..3:4]]`. */
  readonly individuallyDeletedMessages?: string;
  readonly waitingReadOp?: boolean;
  readonly pendingReadOps?: number;
  /** Whether the object storage has archived the next entries. Only Pulsewire reports this. */
  readonly waitsForRestore?: boolean;
}

export interface InternalStatistics {
  readonly lastConfirmedEntry: string;
  /** Brokers do not count the entries of the last ledger. */
  readonly ledgers: readonly { readonly ledgerId: number; readonly entries?: number; readonly offloaded?: boolean }[];
  readonly cursors: Readonly<Record<string, CursorStatistics>>;
}

/** An open transaction of the topic. */
export interface OpenTransaction {
  readonly id: string;
  readonly openedMs: number;
}

/** What one look at the statistics of a subscription shows. */
export interface Glance {
  readonly subscription: string;
  /** Whether the topic stores its messages. */
  readonly isPersistent: boolean;
  readonly stats: SubscriptionStatistics;
  readonly cursor?: CursorStatistics | undefined;
  readonly internal?: InternalStatistics | undefined;
}

/** Everything that is known about a subscription of a topic or partition at one moment. */
export interface Look extends Glance {
  readonly topic: string;
  readonly nowMs: number;
  /** The position up to which consumers may read, if a transaction is open. */
  readonly maxReadPosition: string | undefined;
  /** The oldest open transaction that has published to the topic, if its coordinator could be asked. */
  readonly transaction: OpenTransaction | undefined;
  /** The oldest open transaction that has acknowledged messages of the subscription, if they are all delivered. */
  readonly acknowledging: OpenTransaction | undefined;
  /** When the first delayed message is due, in ms since 1970, if known. */
  readonly nextDueMs: number | undefined;
}

/** Two looks at a subscription. */
export interface Evidence extends Look {
  /** The statistics about a second later. */
  readonly later: SubscriptionStatistics;
}
