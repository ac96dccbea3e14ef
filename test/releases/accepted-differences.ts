const missing = (type: string, members: string): string[] =>
  members.split(/\s+/).map((member) => `${type}.${member} is missing`);

const required = (type: string, members: string): string[] =>
  members.split(/\s+/).map((member) => `${type}.${member} is required`);

// Programs of 0.2.0 rely on these members, and on options with only `startPosition`. No type serves both them and the fakes
// and literals of earlier releases.
const BEFORE_0_2: readonly string[] = [
  ...required("ConsumerStats", "deadLetters failedAttempts retryLetters"),
  ...required("PulsarClient", "reconnect"),
  ...required("Reader", "position"),
  "ReaderOptions.startMessageId has another type",
];

const BEFORE_EF05BC8: readonly string[] = [
  ...BEFORE_0_2,
  ...required("Consumer", "runBatches"),
  ...required("PulsarClient", "send"),
  ...required(
    "NamespacePolicyValues",
    "allowedTopicPropertyKeysForMetrics dispatcherPauseOnAckStatePersistent entryFilters schemaAutoUpdateCompatibilityStrategy",
  ),
  ...required("TopicPolicyValues", "dispatcherPauseOnAckStatePersistent entryFilters subscriptionExpirationTime"),
];

const OF_FIRST_RELEASE: readonly string[] = [
  // Internals, which its types showed by accident.
  ...missing("BookieNode", "bookie folder metadata monitor recovery session"),
  ...missing(
    "Broker",
    `[asyncDispose] abandon accept authenticator bundles clock connections entryCache interceptor lookup lookupTopic
    lookups ownership peer policiesOf resources throughServiceUrl topics topicsOf unloadBundle`,
  ),
  ...missing(
    "BrokerConnection",
    `answerError answerSuccess authentication broker channel client close connected connecting consumers fail keepAlive
    onClose onData onDrain onFrame producers proxy publishGate routeTo send sendEntry session state watchers writable write`,
  ),
  ...missing("Cluster", "admin"),
  ...missing("ClusterFaults", "metadataFor runtimeFor serve"),
  ...missing("ClusterOptions", "storageFor"),
  ...missing("TestClusterOptions", "storageFor"),
  ...missing("ClusterRecovery", "[dispose] statistics"),
  ...missing("CommandFaults", "incoming outgoing"),
  ...missing("RecoveryProgress.underReplicated", "version"),
  ...missing("SimulatedDisk", "checkSpace crashed hasSpace operate rot"),
  ...missing("SimulatedHosts", "crashed find pair register unregister world"),
  ...missing("WebSocketAcceptor", "accept messageBytesMax"),
  "HttpHandlers.upgrade needs more arguments",
  // The types leave out the bare strings and bytes that a schema of other values has always rejected.
  "Producer.send(message) has another type",
  "Sendable has another type",
  // Pulsar prints these as gauges.
  ...["in_messages", "in_bytes", "out_messages", "out_bytes"].map((name) => `metric pulsar_${name}_total counter`),
];

/**
 * What a program of each release can no longer use. The manual's upgrade steps name all of it. Do not add to these
 * lists: keep the old name, and mark it as `@deprecated`.
 */
export const ACCEPTED_DIFFERENCES: Readonly<Record<string, readonly string[]>> = {
  "0.1.0": [...OF_FIRST_RELEASE, ...BEFORE_EF05BC8],
  // It is a counter again, as in the release before.
  "0.1.0+380a327": ["metric pulsewire_subscription_read_failures_total gauge", ...BEFORE_EF05BC8],
  "0.1.0+05adf8c": BEFORE_EF05BC8,
  "0.1.0+ef05bc8": BEFORE_0_2,
};
