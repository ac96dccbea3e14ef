// Every case in which a checker excuses a broken promise. If several excuse one violation, it counts for the first here.
import type { What } from "./run-options.ts";

export interface Allowance {
  /** The simulations whose checkers apply it. */
  readonly of: readonly What[];
  readonly excuses: string;
  /** Whose behaviour justifies it. */
  readonly limitOf: "Pulsar" | "client";
  readonly because: string;
  /** Where that behaviour is described: a page below `docs`, or a class of Pulsar's source. */
  readonly source: string;
}

const LIST = {
  queuedCopy: {
    of: ["cluster", "offload", "regions", "scalable"],
    excuses: "A consumer that was already open gets a message within 20 seconds of its confirmed acknowledgement.",
    limitOf: "Pulsar",
    because: "A broker pushes messages into receiver queues, and has no command that recalls one.",
    source: "reference/delivery.md#receiver-queue",
  },
  batchFollowsFirstKey: {
    of: ["cluster", "offload", "regions"],
    excuses: "On Key_Shared, a message overtakes one of its key if either is in a batch that starts with another key.",
    limitOf: "Pulsar",
    because: "A broker dispatches a batch as a whole, by a single key.",
    source: "reference/producers.md#batches-and-order",
  },
  selectiveReplication: {
    of: ["regions"],
    excuses: "A replicated subscription passes an unacknowledged message that names its regions.",
    limitOf: "Pulsar",
    because: "Regions exchange only positions, which say nothing about a message that one of them never got.",
    source: "guides/geo-replication.md#replicated-subscriptions",
  },
  flippedBits: {
    of: ["storage"],
    excuses: "An entry lacks its copy on the disk that flips bits.",
    limitOf: "Pulsar",
    because: "A copy that fails its checksum is unreadable. Only the other copies protect the entry.",
    source: "reference/storage.md#damaged-entries",
  },

  lostAcknowledgement: {
    of: ["workers", "queues"],
    excuses: "A finished message returns, or a drain fails, after a fault. The same holds after a failed drain.",
    limitOf: "Pulsar",
    because: "A broker redelivers every message whose acknowledgement it has not stored.",
    source: "reference/delivery.md#several-workers",
  },
  newOwner: {
    of: ["workers"],
    excuses: "A worker retries a message early that another one has lost or given up.",
    limitOf: "Pulsar",
    because: "Only the client knows the delay of a negative acknowledgement.",
    source: "reference/guarantees.md#conditions",
  },
  formerOwner: {
    of: ["workers"],
    excuses: "A handler that has outlived its ownership overwrites a newer version, or stores a second retry letter.",
    limitOf: "Pulsar",
    because: "A broker passes messages on without waiting for the handlers of their former consumer.",
    source: "guides/consuming.md#several-workers",
  },
  rewind: {
    of: ["workers"],
    excuses:
      "On Exclusive and Failover, a message that a loop or listener holds returns early, uncounted or once more.",
    limitOf: "Pulsar",
    because: "On these types, a request for one message makes the broker send all unacknowledged ones again.",
    source: "decisions/0020-borrowed-messages.md",
  },
  failoverRewind: {
    of: ["workers"],
    excuses: "A Failover worker repeats a message whose acknowledgement was on its way when a worker joined or left.",
    limitOf: "Pulsar",
    because:
      "A broker rewinds and notifies only after the failover delay, when the first consumer can be active again.",
    source: "PersistentDispatcherSingleActiveConsumer",
  },
  abortRedelivers: {
    of: ["workers"],
    excuses: "Another worker gets the message of an aborted transaction without its delay.",
    limitOf: "Pulsar",
    because: "The broker itself redelivers the messages of an aborted transaction.",
    source: "reference/delivery.md#transactions",
  },
  openTransaction: {
    of: ["workers"],
    excuses: "Later messages of a key overtake one that is in the transaction of another worker or a timed-out call.",
    limitOf: "Pulsar",
    because: "A broker holds back such a message until its transaction ends, but not the later ones.",
    source: "reference/delivery.md#transactions",
  },
  missedConflict: {
    of: ["workers"],
    excuses: "Two workers commit the same message of a batch, if neither has learned of a takeover or a conflict.",
    limitOf: "Pulsar",
    because: "A broker accepts every part of a batch once open transactions hold all of its messages.",
    source: "reference/pulsar-versions.md#conflicts-between-transactions",
  },
  committedIsNotRepeated: {
    of: ["workers"],
    excuses: "A worker repeats a message, but not a later one of its key that a transaction has acknowledged.",
    limitOf: "Pulsar",
    because: "A commit stores its acknowledgements, even if an earlier plain acknowledgement is lost.",
    source: "guides/transactions.md",
  },
  sharedBatch: {
    of: ["workers", "queues"],
    excuses: "A message is repeated, or retried early, after its batch has reached two workers.",
    limitOf: "Pulsar",
    because: "Shared and Key_Shared subscriptions redeliver a whole batch if one of its messages fails.",
    source: "reference/delivery.md#failed-attempts",
  },
  repeatedBatch: {
    of: ["workers", "queues"],
    excuses: "A finished message is handled again because its unfinished batch has returned.",
    limitOf: "Pulsar",
    because:
      "Up to 4.0, brokers store no batch indexes by default. From 3.0 on, only shared subscriptions leave out the finished part.",
    source: "reference/pulsar-versions.md#batches-that-several-workers-finish",
  },
  repeatedMixedBatch: {
    of: ["workers"],
    excuses: "A message of a batch with several keys returns after a later one of its key, which does not.",
    limitOf: "Pulsar",
    because: "Up to 4.2, a topic that loads has forgotten the acknowledged part of a batch.",
    source: "reference/test-kit.md#versions-of-pulsar",
  },
  splitBatch: {
    of: ["workers", "queues"],
    excuses: "A batch of which several workers have each finished a part stays in the backlog.",
    limitOf: "Pulsar",
    because: "With transactions enabled and without batch indexes, 2.10 does not add up the parts.",
    source: "reference/pulsar-versions.md#batches-that-several-workers-finish",
  },
  drainFinishesBatch: {
    of: ["workers", "queues"],
    excuses: "A drain starts the rest of a begun batch and the messages that must precede it, or fails to finish it.",
    limitOf: "Pulsar",
    because: "Up to 4.0, the next worker would get the whole batch again, so the client finishes it.",
    source: "reference/delivery.md#closing",
  },
  leavingCounts: {
    of: ["workers"],
    excuses: "A dead letter lacks one attempt for each consumer that has left with the message.",
    limitOf: "Pulsar",
    because: "2.10 counts a redelivery for the messages of a Shared or Key_Shared consumer that leaves.",
    source: "reference/pulsar-versions.md#pulsar-210",
  },
  classicKeyOvertakes: {
    of: ["workers"],
    excuses: "A worker gets a message while another one holds an earlier message of its key.",
    limitOf: "Pulsar",
    because: "Up to 3.2, a Key_Shared consumer that joins gets the waiting messages of its keys at once.",
    source: "reference/pulsar-versions.md#up-to-pulsar-32",
  },
  classicJoinerWaits: {
    of: ["workers"],
    excuses:
      "A message stays in the broker while a worker that has joined waits for an earlier message of another key.",
    limitOf: "Pulsar",
    because: "Up to 3.2, a Key_Shared consumer that joins gets no new message until all earlier ones are acknowledged.",
    source: "reference/settings.md",
  },
  permitsCountMessages: {
    of: ["workers"],
    excuses: "A worker exceeds its memory limit by what its permits can bring, and by four entries for each partition.",
    limitOf: "Pulsar",
    because: "Permits count messages and cannot be withdrawn, and a broker can answer each with a whole batch.",
    source: "decisions/0020-borrowed-messages.md",
  },
  separateRetryCounts: {
    of: ["workers"],
    excuses: "A message that fails both with and without the retry topic gets more attempts.",
    limitOf: "client",
    because: "As in Java, redeliveries and retry letters have separate counts.",
    source: "reference/delivery.md#the-number-of-attempts",
  },
  letterCannotBeStored: {
    of: ["workers"],
    excuses: "A message gets more attempts while its dead-letter topic is missing.",
    limitOf: "client",
    because: "The message stays unacknowledged until its letter is stored. Only order by key keeps it from returning.",
    source: "reference/delivery.md#the-dead-letter-topic",
  },
  earlyJobTakesTurn: {
    of: ["workers", "queues"],
    excuses:
      "A worker of a queue starts many jobs of one topic in a row, while the other topic sends jobs that are not due.",
    limitOf: "Pulsar",
    because: "A broker sends delayed messages up to a second early, and before the rest of its backlog.",
    source: "InMemoryDelayedDeliveryTracker",
  },
  blockedWorkerLooksCrashed: {
    of: ["workers", "queues"],
    excuses: "A worker counts as crashed for the jobs that it holds while its event loop is blocked.",
    limitOf: "Pulsar",
    because: "A broker closes the connection of a silent worker and passes its jobs on, exactly as after a crash.",
    source: "reference/delivery.md#crashes",
  },
  timedOutCall: {
    of: ["workers", "queues"],
    excuses: "A call that has timed out overlaps its retry, later messages of its key, or the end of a loop's drain.",
    limitOf: "client",
    because: "The client cannot stop a call, and gives up its message at the time limit. A batch gets another minute.",
    source: "reference/delivery.md#slow-calls",
  },
  failingKeyFillsMemory: {
    of: ["workers"],
    excuses: "All keys wait behind a poison message whose key fills the memory, if `health()` and the log name it.",
    limitOf: "client",
    because: "The messages behind a failing one wait in the client.",
    source: "reference/delivery.md#several-workers",
  },
  dueRetriesComeFirst: {
    of: ["workers"],
    excuses: "On Exclusive and Failover, messages wait behind poison messages that are always due in a loop.",
    limitOf: "client",
    because: "A loop gets failed messages before later ones.",
    source: "reference/delivery.md#failed-attempts",
  },
  runningBatchesAreFree: {
    of: ["workers"],
    excuses: "A worker with `runBatches` exceeds its memory limit by the messages of its running calls.",
    limitOf: "client",
    because: "The limit covers only queues and waiting retries, to which these messages can return.",
    source: "reference/delivery.md#receiver-queue",
  },

  emptyPartition: {
    of: ["clients"],
    excuses: "A reader whose partition was empty at its position misses a gap, or reports one that does not exist.",
    limitOf: "Pulsar",
    because: "Only a ledger id identifies an empty partition. An unload changes it, and another life can use it again.",
    source: "reference/positions.md#what-the-protocol-cannot-tell",
  },
  compactedReader: {
    of: ["clients"],
    excuses: "A connected reader with `readCompacted` has no report of trimmed messages.",
    limitOf: "Pulsar",
    because: "A broker moves the reader on without notice, which looks like a jump between compacted entries.",
    source: "reference/positions.md#what-the-protocol-cannot-tell",
  },
  idOfAnotherLife: {
    of: ["clients"],
    excuses: "A start or seek at an id of another life leads anywhere.",
    limitOf: "Pulsar",
    because: "An id names neither its cluster nor the life of its topic.",
    source: "reference/positions.md#what-the-protocol-cannot-tell",
  },
  unorderedPublishTimes: {
    of: ["clients"],
    excuses: "A start or seek at a time skips a newer message that is stored before an older one.",
    limitOf: "Pulsar",
    because: "A broker uses a binary search, which can end at any place where the publish times cross the time.",
    source: "OpFindNewest",
  },
  deadConnectionKeepsCursor: {
    of: ["clients"],
    excuses: "A non-durable consumer gets messages again after a silent or blocked link.",
    limitOf: "Pulsar",
    because: "A broker keeps the subscription until it notices the dead connection, which has lost acknowledgements.",
    source: "reference/connections.md#silent-connections",
  },
  recreatedLooksTrimmed: {
    of: ["clients"],
    excuses: "After a topic is created again, a durable consumer applies `Latest`, and a table view keeps old keys.",
    limitOf: "Pulsar",
    because: "The protocol does not tell a new topic from a trimmed one, or from a deleted subscription.",
    source: "reference/positions.md#durable-consumers",
  },
  trimmedKey: {
    of: ["clients"],
    excuses: "A table view has an older value, or none, if the last message of a key was trimmed.",
    limitOf: "Pulsar",
    because: "Retention removes ledgers whether or not a reader has read them.",
    source: "reference/positions.md#table-views",
  },
  hiddenTombstone: {
    of: ["clients"],
    excuses: "A table view keeps a deleted key if a compaction removes its tombstone while the view loads.",
    limitOf: "Pulsar",
    because: "A broker continues in the new compacted ledger without notice.",
    source: "reference/positions.md#what-the-protocol-cannot-tell",
  },
  silentConnection: {
    of: ["clients"],
    excuses: "Calls wait or fail for 65 seconds of a silence, or for 7 after the timeout of a sender with one broker.",
    limitOf: "Pulsar",
    because: "A broker throttles a producer by not reading its connection, which is then silent too.",
    source: "reference/connections.md#silent-connections",
  },
  takenProducerName: {
    of: ["clients"],
    excuses: "A producer whose name is taken waits 10 seconds, or 90 on Pulsar 2.10.",
    limitOf: "Pulsar",
    because: "A broker keeps the name for the producer's own dead connection until it notices that it is dead.",
    source: "reference/producers.md#another-topic-with-the-same-name",
  },
  fencingRejectsWaiters: {
    of: ["clients"],
    excuses: "A producer that waits for exclusive access fails with `ProducerFenced`.",
    limitOf: "Pulsar",
    because: "From 3.0 on, `ExclusiveWithFencing` also rejects the producers that wait.",
    source: "AbstractTopic",
  },
  deposedLeader: {
    of: ["clients"],
    excuses: "The sends of a leader wait or fail after its rival has got the topic, or after a switch of clusters.",
    limitOf: "Pulsar",
    because: "A broker gives the topic to a waiting producer while the current one reconnects.",
    source: "reference/producers.md#exclusive-access",
  },
  tableNeedsRoundTrips: {
    of: ["clients"],
    excuses: "A call of a table view takes a round trip for each entry.",
    limitOf: "Pulsar",
    because: "A broker sends only as many messages as it has permits, and some views have a receiver queue of 2.",
    source: "reference/delivery.md#receiver-queue",
  },
  latePartition: {
    of: ["clients"],
    excuses: "A partition that is newer than a reader has no report of a gap, and `hasMessageAvailable` ignores it.",
    limitOf: "client",
    because: "The client finds partitions at intervals, and cannot know what one has lost before.",
    source: "reference/positions.md#what-the-protocol-cannot-tell",
  },
  unprovenPosition: {
    of: ["clients"],
    excuses: "A position that was stored within a second of a start or seek continues at its id in another life.",
    limitOf: "client",
    because: "The client has not read the entry at this position yet.",
    source: "reference/positions.md#what-the-protocol-cannot-tell",
  },
  callMeetsTwoLives: {
    of: ["clients"],
    excuses: "`refresh` or `hasMessageAvailable` has a wrong result during a switch of clusters or a deletion.",
    limitOf: "client",
    because: "The call can get its answers from either life. The manual promises only how a view or a reader ends up.",
    source: "reference/guarantees.md#readers-and-changing-topics",
  },
  reloadDropsTrimmedKey: {
    of: ["clients"],
    excuses: "After a compaction, a table view removes a key whose message was trimmed.",
    limitOf: "client",
    because: "A view that reads its topic again removes the keys that the topic no longer has.",
    source: "reference/positions.md#table-views",
  },
  timeoutRejectsLaterSends: {
    of: ["clients"],
    excuses: "A send fails together with an earlier one that has met an outage.",
    limitOf: "client",
    because: "A timeout also rejects the messages behind it, so that they can be sent again in order.",
    source: "reference/producers.md#the-send-timeout",
  },
  droppedPartition: {
    of: ["clients"],
    excuses:
      "A send rejects for a missing partition, if its topic has come back with fewer while the process was frozen.",
    limitOf: "Pulsar",
    because:
      "The client chooses the partition, hears of a deletion only while it runs, and the broker refuses the producer.",
    source: "reference/producers.md#another-topic-with-the-same-name",
  },
  shortSendTimeout: {
    of: ["clients"],
    excuses: "A send with a limit of 1 second fails after a lost connection.",
    limitOf: "client",
    because: "The client may take 3 seconds to reconnect.",
    source: "reference/guarantees.md#after-an-outage",
  },
  limitAfterFreeze: {
    of: ["clients"],
    excuses: "The time limit of a call that meets a freeze grows by an eighth, at least by 250 ms.",
    limitOf: "client",
    because: "The client gives the broker time to answer after the freeze.",
    source: "reference/producers.md#the-send-timeout",
  },
  unusedToken: {
    of: ["clients"],
    excuses: "Calls wait or fail for 2 seconds if an OAuth token is retired before its first use.",
    limitOf: "client",
    because: "That looks like wrong credentials, so the client pauses. The manual describes only the single retry.",
    source: "reference/connections.md#credentials",
  },
  failoverProbes: {
    of: ["clients"],
    excuses: "A client with `autoClusterFailover` opens one more connection for each check of a cluster that is down.",
    limitOf: "client",
    because: "Its probes are connections.",
    source: "guides/credentials.md#failover-between-clusters",
  },
} as const;

export type AllowanceName = keyof typeof LIST;

export const ALLOWANCES: Readonly<Record<AllowanceName, Allowance>> = LIST;
