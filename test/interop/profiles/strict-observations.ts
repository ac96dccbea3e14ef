// What a client can observe where our server is more forgiving than Pulsar, unless it has a version.
import { PulsarClient, type Transaction } from "@pulsewire/client";
import { CommandType, type MessageMetadata, TxnAction } from "@pulsewire/protocol";
import { startClusters } from "@pulsewire/server/regions";
import { WebSocket } from "ws";
import { entryOf } from "../../../packages/server/src/broker/connection/protocol-client-fixture.ts";
import { adminPath, sleep, until } from "../client/kit.ts";
import { arrival, entryIds, type OBSERVATIONS, type Subject } from "./observations.ts";

/** The time after which an observation concludes that something does not happen, in ms. */
const QUIET_MS = 5000;

export function happens(condition: () => boolean | Promise<boolean>, withinMs = QUIET_MS): Promise<boolean> {
  return until("the event", withinMs, condition).then(
    () => true,
    () => false,
  );
}

/** Creates a tenant and a namespace that only this observation uses. `other` is a second cluster of the tenant. */
export async function ownNamespace(
  subject: Subject,
  other?: { serviceUrl: string; adminUrl: string },
  policies: object = {},
) {
  const { name } = subject;
  if (other !== undefined) {
    const urls = { serviceUrl: other.adminUrl, brokerServiceUrl: other.serviceUrl };
    await subject.change("PUT", `/admin/v2/clusters/${name}`, urls);
  }
  const path = `/admin/v2/namespaces/${name}/ns`;
  const allowedClusters = other === undefined ? ["standalone"] : ["standalone", name];
  await subject.change("PUT", `/admin/v2/tenants/${name}`, { allowedClusters });
  await subject.change("PUT", path, { replication_clusters: ["standalone"], ...policies });
  const topics = async (list = ""): Promise<string[]> => {
    const names: string[] = await (await subject.request("GET", `/admin/v2/persistent/${name}/ns${list}`)).json();
    return names.filter((topic) => !topic.includes("__")).sort();
  };
  return { path, topics, topic: (local: string): string => `persistent://${name}/ns/${local}` };
}

/** Starts a cluster of ours that replicates the namespace of `ownNamespace` to the subject. */
async function startOther(subject: Subject) {
  const { name } = subject;
  const regions = await startClusters({ regions: [name], pulsarVersion: "none" });
  const cluster = regions.cluster(name);
  const put = (path: string, body: unknown): Promise<void> => subject.change("PUT", cluster.adminUrl + path, body);
  await put("/admin/v2/clusters/standalone", { serviceUrl: subject.adminUrl, brokerServiceUrl: subject.serviceUrl });
  await put(`/admin/v2/tenants/${name}`, { allowedClusters: ["standalone", name] });
  await put(`/admin/v2/namespaces/${name}/ns`, { replication_clusters: ["standalone", name] });
  return { serviceUrl: cluster.serviceUrl, adminUrl: cluster.adminUrl, [Symbol.asyncDispose]: () => regions.close() };
}

/** Fills ledgers, acknowledges all but the first message of each group, and returns the backlog after each unload. */
async function ackHoles(subject: Subject, groupSize: number, groupsOfLedgers: readonly number[]): Promise<number[]> {
  const backlogs: number[] = [];
  for (const groups of groupsOfLedgers) {
    const { client } = await subject.connect();
    await client.consumer(subject.topic, 1, {}, 0);
    await client.producer(subject.topic, 1);
    const ids = [];
    for (let i = 0; i < groups * groupSize; i++) client.publish(1, i);
    for (let i = 0; i < groups * groupSize; i++) ids.push((await client.next(CommandType.SEND_RECEIPT)).messageId);
    const messageId = ids.filter((_, i) => i % groupSize > 0);
    await client.request(CommandType.ACK, { consumerId: 1, ackType: 0, messageId });
    // Pulsar stores more ranges once the cursor has its ledger.
    await sleep(2000);
    await subject.change("PUT", `${adminPath(subject.topic)}/unload`);
    // Pulsar 3 stores one range more than its limit.
    backlogs.push(Math.ceil((await subject.subscription()).msgBacklog / 2) * 2);
  }
  return backlogs;
}

/** Returns a function that publishes as the Go client does, which names the transaction only in the command. */
async function goProducer(subject: Subject, { id }: Transaction) {
  const { client } = await subject.connect();
  const bits = { txnidMostBits: id.mostSigBits, txnidLeastBits: id.leastSigBits };
  await client.producer(subject.topic, 1, { txnEnabled: true });
  await client.request(CommandType.ADD_PARTITION_TO_TXN, { ...bits, partitions: [subject.topic] });
  return async (sequenceId: number, metadata: Partial<MessageMetadata> = {}): Promise<void> => {
    client.send(CommandType.SEND, { producerId: 1, sequenceId, ...bits }, entryOf(sequenceId, "x", metadata));
    await client.next(CommandType.SEND_RECEIPT);
  };
}

/** Returns the status with which the JSON WebSocket API answers a handshake. */
function handshake(subject: Subject, kind: string, rest: string): Promise<number | undefined> {
  const path = `/ws/v2/${kind}/${subject.topic.replace("://", "/")}${rest}`;
  const socket = new WebSocket(subject.adminUrl.replace("http", "ws") + path);
  return new Promise<number | undefined>((resolve, reject) => {
    socket.on("open", () => resolve(101));
    socket.on("unexpected-response", (_, response) => resolve(response.statusCode));
    socket.on("error", reject);
  }).finally(() => socket.terminate());
}

async function endAfterTermination(subject: Subject, txnAction: TxnAction): Promise<unknown> {
  await using client = new PulsarClient({ serviceUrl: subject.serviceUrl });
  const consumer = await subject.subscribe({});
  const transaction = await client.newTransaction();
  await (await client.createProducer({ topic: subject.topic })).send({ data: "x", transaction });
  await subject.change("POST", `${adminPath(subject.topic)}/terminate`);
  const { mostSigBits: txnidMostBits, leastSigBits: txnidLeastBits } = transaction.id;
  consumer.send(CommandType.END_TXN, { requestId: 99, txnidMostBits, txnidLeastBits, txnAction });
  const isAnswered = await happens(() => consumer.pendingTypes.includes(CommandType.END_TXN_RESPONSE));
  const path = `/admin/v3/transactions/transactionMetadata/${txnidMostBits}/${txnidLeastBits}`;
  const { status } = await (await subject.request("GET", path)).json();
  return { isAnswered, status, delivered: entryIds(consumer) };
}

/** Returns which of a loaded and an unloaded topic outlast a policy that deletes inactive topics. */
async function inactiveTopics(subject: Subject): Promise<string[]> {
  const { path, topic, topics } = await ownNamespace(subject);
  for (const name of ["loaded", "unloaded"]) await subject.change("PUT", adminPath(topic(name)));
  await subject.change("PUT", `${adminPath(topic("unloaded"))}/unload`);
  await subject.change("POST", `${path}/inactiveTopicPolicies`, {
    inactiveTopicDeleteMode: "delete_when_no_subscriptions",
    maxInactiveDurationSeconds: 1,
    deleteWhileInactive: true,
  });
  await happens(async () => !(await topics()).includes(topic("loaded")));
  await sleep(QUIET_MS);
  return topics();
}

const WITHOUT_TRANSACTIONS: typeof OBSERVATIONS = {
  "an inactive topic that is not loaded": inactiveTopics,
  "more acknowledged ranges than the limit": (subject) => ackHoles(subject, 2, [1100, 600, 100]),
  "more acknowledged messages than the limit, in many ranges": (subject) => ackHoles(subject, 3, [1100, 100]),
  "more acknowledged messages than the limit, in few ranges": (subject) => ackHoles(subject, 200, [10, 1]),

  async "the dispatch rate of a resource group"(subject) {
    const { path, topic } = await ownNamespace(subject);
    await subject.change("PUT", `/admin/v2/resourcegroups/${subject.name}`, { dispatchRateInMsgs: 1 });
    await subject.change("POST", `${path}/resourcegroup/${subject.name}`);
    const { client } = await subject.connect();
    await client.consumer(topic("t"), 1);
    await client.producer(topic("t"), 1);
    for (let i = 0; i < 30; i++) {
      client.publish(1, i);
      await client.next(CommandType.SEND_RECEIPT);
    }
    return { isIgnored: await happens(() => entryIds(client).length === 30) };
  },

  async "a subscription with the name of a replicated one"(subject) {
    await using other = await startOther(subject);
    const { path, topic } = await ownNamespace(subject, other);
    await subject.change("POST", `${path}/replication`, ["standalone", subject.name]);
    const { client } = await subject.connect();
    await client.consumer(topic("t"), 1, {}, 0);
    await using there = new PulsarClient({ serviceUrl: other.serviceUrl });
    const consumer = await there.subscribe({ topic: topic("t"), subscription: "s", replicateSubscriptionState: true });
    const producer = await there.createProducer({ topic: topic("t") });
    const isMoved = await happens(async () => {
      await producer.send("x");
      await consumer.acknowledge(await consumer.receive());
      const { cursors } = await (await subject.request("GET", `${adminPath(topic("t"))}/internalStats`)).json();
      return !cursors.s.markDeletePosition.endsWith(":-1");
    }, 60_000);
    await subject.change("POST", `${path}/replication`, ["standalone"]);
    return { isMoved };
  },

  async "a loaded topic of a namespace that is migrated"(subject) {
    const { path, topic } = await ownNamespace(subject);
    const { client } = await subject.connect();
    await client.producer(topic("t"), 1);
    const urls = { serviceUrl: subject.adminUrl, brokerServiceUrl: subject.serviceUrl };
    await subject.request("POST", "/admin/v2/clusters/standalone/migrate?migrated=false", urls);
    if (!(await subject.request("POST", `${path}/migration`, true)).ok) return "not supported";
    const isMigrated = await happens(() => client.pendingTypes.includes(CommandType.TOPIC_MIGRATED));
    const { type } = await client.request(CommandType.PRODUCER, { topic: topic("t"), producerId: 2 });
    return { isMigrated, nextProducer: type };
  },

  async "invalid parameters of the JSON WebSocket API"(subject) {
    return {
      valid: await handshake(subject, "consumer", "/a?ackTimeoutMillis=1000"),
      noTimeout: await handshake(subject, "consumer", "/b?ackTimeoutMillis=0"),
      shortTimeout: await handshake(subject, "consumer", "/c?ackTimeoutMillis=999"),
      noCount: await handshake(subject, "consumer", "/d?subscriptionType=Shared&deadLetterTopic=letters"),
      emptyName: await handshake(subject, "producer", "?producerName="),
    };
  },

  async "the topics of a namespace that leaves the cluster and returns"(subject) {
    await using other = await startOther(subject);
    const { path, topic, topics } = await ownNamespace(subject, other);
    await subject.change("PUT", `${adminPath(topic("parts"))}/partitions`, 1);
    const { client } = await subject.connect();
    for (const [id, name] of ["loaded", "unloaded", "parts-partition-0"].entries())
      await client.consumer(topic(name), id);
    await subject.change("PUT", `${adminPath(topic("unloaded"))}/unload`);
    await subject.change("POST", `${path}/replication`, [subject.name]);
    await sleep(QUIET_MS);
    await subject.change("POST", `${path}/replication`, ["standalone"]);
    // Pulsar's deletion can wait for the timeout of an unload, which is 30 seconds.
    await happens(async () => (await topics()).length <= 1, 75_000);
    return topics();
  },
};

const WITH_TRANSACTIONS: typeof OBSERVATIONS = {
  "a policy for inactive topics if the broker deletes none": inactiveTopics,
  "a commit after its topic was terminated": (subject) => endAfterTermination(subject, TxnAction.COMMIT),
  "an abort after its topic was terminated": (subject) => endAfterTermination(subject, TxnAction.ABORT),

  async "an aborted message of the Go client"(subject) {
    await using client = new PulsarClient({ serviceUrl: subject.serviceUrl });
    const consumer = await subject.subscribe({});
    const transaction = await client.newTransaction();
    await (await goProducer(subject, transaction))(0);
    const isEarly = await happens(() => entryIds(consumer).length > 0, 1000);
    await transaction.abort();
    await subject.publish();
    await arrival(1, consumer);
    return { isEarly, first: entryIds(consumer)[0] };
  },

  async "an uncommitted message of the Go client after an unload"(subject) {
    await using client = new PulsarClient({ serviceUrl: subject.serviceUrl });
    await subject.subscribe({});
    await (await goProducer(subject, await client.newTransaction()))(0);
    await subject.change("PUT", `${adminPath(subject.topic)}/unload`);
    const consumer = await subject.subscribe({});
    await subject.publish();
    return { isDelivered: await happens(() => entryIds(consumer).length === 2) };
  },

  async "a batch of the Go client after its transaction"(subject) {
    await using client = new PulsarClient({ serviceUrl: subject.serviceUrl });
    const consumer = await subject.subscribe({});
    const transaction = await client.newTransaction();
    const publish = await goProducer(subject, transaction);
    await publish(0, { numMessagesInBatch: 1 });
    await transaction.commit();
    await publish(1, { numMessagesInBatch: 1 });
    const atOnce = await happens(() => entryIds(consumer).length === 2);
    await subject.change("PUT", `${adminPath(subject.topic)}/unload`);
    const next = await subject.subscribe({});
    return { atOnce, afterUnload: await happens(() => entryIds(next).length === 2) };
  },
};

/** Observations, with the settings that they need on both servers. */
export interface StrictSuite {
  readonly settings: Readonly<Record<string, boolean | number>>;
  readonly observations: typeof OBSERVATIONS;
}

export const STRICT_SUITES: Readonly<Record<string, StrictSuite>> = {
  "without transactions": {
    settings: {
      transactionCoordinatorEnabled: false,
      // With system topics, Pulsar can fail to finish deleting the topics of a namespace that has left the cluster.
      systemTopicEnabled: false,
      topicLevelPoliciesEnabled: false,
      webSocketServiceEnabled: true,
      brokerDeleteInactiveTopicsFrequencySeconds: 1,
      brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 3600,
      managedLedgerMaxUnackedRangesToPersist: 1500,
    },
    observations: WITHOUT_TRANSACTIONS,
  },
  "with transactions": {
    settings: {
      transactionCoordinatorEnabled: true,
      systemTopicEnabled: true,
      brokerDeleteInactiveTopicsEnabled: false,
      brokerDeleteInactiveTopicsFrequencySeconds: 1,
    },
    observations: WITH_TRANSACTIONS,
  },
};
