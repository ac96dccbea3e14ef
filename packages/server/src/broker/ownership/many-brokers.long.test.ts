import { type CommandLookupTopicResponse, CommandType, ServerError, TopicName } from "@pulsewire/protocol";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { type RunningCluster, startRunningCluster } from "../../cluster/running-cluster.ts";
import { createTestRuntime, ProtocolClient, type TestRuntime } from "../connection/protocol-client-fixture.ts";
import type { IsolationPolicy } from "../policies/cluster-data.ts";
import { newPolicies } from "../resources/resources.ts";

let runtime: TestRuntime;
let cluster: RunningCluster;
beforeEach(async () => {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({ runtime, brokers: 2 });
});
afterEach(() => cluster.close());

const CONNECT = 1;
const REDIRECT = 0;
const urlOf = (i: number): string => cluster.brokers[i]?.urls.serviceUrl ?? "";

async function lookup(
  client: ProtocolClient,
  topic: string,
  authoritative = false,
): Promise<CommandLookupTopicResponse> {
  return (await client.request(CommandType.LOOKUP, { topic, authoritative })).body as CommandLookupTopicResponse;
}

/** Returns a topic that broker `index` should own. */
async function topicFor(index: number): Promise<string> {
  for (let i = 0; i < 100; i++) {
    const owner = await cluster.admin.ownerOf(TopicName.parse(`t${i}`));
    if (owner === cluster.brokers[index]) return `t${i}`;
  }
  throw new Error(`broker ${index} owns none of the tested topics`);
}

describe("several brokers", () => {
  it("redirect a client to the broker that owns the topic", async () => {
    const asked = await ProtocolClient.connect(runtime, urlOf(0));
    const topic = await topicFor(1);
    expect(await lookup(asked, topic)).toMatchObject({ response: REDIRECT, brokerServiceUrl: urlOf(1) });
    const owner = await ProtocolClient.connect(runtime, urlOf(1));
    expect(await lookup(owner, topic)).toMatchObject({
      response: CONNECT,
      brokerServiceUrl: urlOf(1),
      authoritative: true,
      proxyThroughServiceUrl: false,
    });
    const refused = await asked.request(CommandType.PRODUCER, { topic, producerId: 1 });
    expect(refused.body).toMatchObject({
      error: ServerError.ServiceNotReady,
      message: expect.stringContaining("Please redo the lookup"),
    });
    await owner.producer(topic, 1);
  });

  it("assign a free bundle to the broker that receives an authoritative lookup", async () => {
    const clients = [await ProtocolClient.connect(runtime, urlOf(0)), await ProtocolClient.connect(runtime, urlOf(1))];
    const first = await lookup(clients[0] as ProtocolClient, "fresh");
    if (first.response === CONNECT) {
      expect(await lookup(clients[1] as ProtocolClient, "fresh")).toMatchObject({ response: REDIRECT });
      return;
    }
    expect(first).toMatchObject({ authoritative: true, brokerServiceUrl: urlOf(1) });
    expect(await lookup(clients[1] as ProtocolClient, "fresh", true)).toMatchObject({ response: CONNECT });
  });

  it("agree on one owner if two of them receive a lookup at the same time", async () => {
    const topic = TopicName.parse("contested");
    const answers = await Promise.all(cluster.brokers.map((broker) => broker.lookup.lookup(topic, true)));
    expect(answers.map((a) => a.kind).sort()).toEqual(["connect", "redirect"]);
    expect(answers[0]?.broker.brokerId).toBe(answers[1]?.broker.brokerId);
  });

  it("distribute the bundles among themselves", async () => {
    for (let i = 0; i < 100; i++) await cluster.admin.ownerOf(TopicName.parse(`t${i}`));
    for (const broker of cluster.brokers) expect(broker.ownership.owned.size).toBeGreaterThan(0);
  });

  it("serve each other's topics to WebSocket clients", async () => {
    const topic = await topicFor(1);
    const front = await ProtocolClient.connect(runtime, cluster.webSocketUrl);
    expect(await lookup(front, topic)).toMatchObject({
      response: CONNECT,
      brokerServiceUrl: urlOf(1),
      proxyThroughServiceUrl: true,
    });
    const hostPort = new URL(urlOf(1)).host;
    const routed = await ProtocolClient.connect(runtime, cluster.webSocketUrl, { proxyToBrokerUrl: hostPort });
    await routed.producer(topic, 1);
    await routed.consumer(topic, 1);
    routed.publish(1, 0);
    await routed.next(CommandType.SEND_RECEIPT);
    await routed.next(CommandType.MESSAGE);
    expect(cluster.brokers[1]?.connections.size).toBe(1);
  });

  it("move a topic with all its messages when its broker closes", async () => {
    const topic = await topicFor(1);
    const owner = await ProtocolClient.connect(runtime, urlOf(1));
    await owner.producer(topic, 1);
    await owner.consumer(topic, 1, {}, 0);
    owner.publish(1, 0);
    await owner.next(CommandType.SEND_RECEIPT);
    await cluster.brokers[1]?.close();
    await owner.next(CommandType.CLOSE_PRODUCER);
    await runtime.clock.settle();
    expect(owner.closed).toBe(true);
    const other = await ProtocolClient.connect(runtime, urlOf(0));
    expect(await lookup(other, topic)).toMatchObject({ response: CONNECT, brokerServiceUrl: urlOf(0) });
    await other.consumer(topic, 1);
    expect((await other.next(CommandType.MESSAGE)).messageId.entryId).toBe(0);
  });

  it("reject clients that reconnect while a broker closes", async () => {
    const topic = await topicFor(1);
    const owner = await ProtocolClient.connect(runtime, urlOf(1));
    await owner.producer(topic, 1);
    const closing = cluster.brokers[1]?.close();
    await owner.next(CommandType.CLOSE_PRODUCER);
    const requestId = owner.requestId();
    owner.send(CommandType.PRODUCER, { topic, producerId: 1, requestId });
    const answer = await owner.answer(requestId).catch(() => undefined);
    if (answer !== undefined) expect(answer.body).toMatchObject({ error: ServerError.ServiceNotReady });
    await closing;
    expect(cluster.brokers[1]?.topics.loaded.size).toBe(0);
  });

  it("assign a new owner to an unloaded bundle at the next lookup", async () => {
    const topic = await topicFor(0);
    const client = await ProtocolClient.connect(runtime, urlOf(0));
    await client.producer(topic, 1);
    const name = TopicName.parse(topic);
    await cluster.admin.unloadBundle("public/default", await cluster.admin.bundleOf(name));
    await client.next(CommandType.CLOSE_PRODUCER);
    const refused = await client.request(CommandType.PRODUCER, { topic, producerId: 1 });
    expect(refused.body).toMatchObject({ error: ServerError.ServiceNotReady });
    await client.producer(topic, 1);
  });

  it("name the next owner to the clients of a bundle that moves, and that owner waits for the bundle", async () => {
    const topic = await topicFor(0);
    const [from, to] = cluster.brokers;
    const client = await ProtocolClient.connect(runtime, urlOf(0));
    await client.producer(topic, 1);
    await client.consumer(topic, 1);
    const next = await ProtocolClient.connect(runtime, urlOf(1));
    const moving = from?.unloadBundle(await from.bundles.bundleOf(TopicName.parse(topic)), to);
    const address = { assignedBrokerServiceUrl: urlOf(1) };
    expect(await client.next(CommandType.CLOSE_PRODUCER)).toMatchObject(address);
    expect(await client.next(CommandType.CLOSE_CONSUMER)).toMatchObject(address);
    await next.producer(topic, 1);
    expect(await lookup(client, topic)).toMatchObject({ response: REDIRECT, brokerServiceUrl: urlOf(1) });
    await moving;
  });

  it("unload a namespace with many bundles quickly", async () => {
    const { namespaces } = cluster.admin.resources;
    await namespaces.create("public/many", newPolicies("standalone", 65_536));
    await cluster.admin.topic(TopicName.parse("public/many/t"), true);
    await cluster.admin.unloadNamespace("public/many");
    expect(cluster.admin.loadedTopics()).toEqual([]);
  });

  it("keep the topics of a bundle loaded while it is split", async () => {
    const topic = await topicFor(0);
    const name = TopicName.parse(topic);
    const client = await ProtocolClient.connect(runtime, urlOf(0));
    await client.producer(topic, 1);
    const before = await cluster.admin.bundleOf(name);
    const halve = { algorithm: "range_equally_divide", unload: false } as const;
    await cluster.admin.splitBundle("public/default", before, halve);
    expect(await cluster.admin.bundleOf(name)).not.toBe(before);
    expect((await cluster.admin.resources.namespaces.get("public/default"))?.bundles.numBundles).toBe(5);
    client.publish(1, 0);
    await client.next(CommandType.SEND_RECEIPT);
    expect(await lookup(client, topic)).toMatchObject({ response: CONNECT, brokerServiceUrl: urlOf(0) });
    expect([...(cluster.brokers[0]?.ownership.owned.keys() ?? [])]).not.toContain(`public/default/${before}`);
  });

  it.each([true, false])("leave no topic loaded without an owner if a split fails (stored: %s)", async (isStored) => {
    const name = TopicName.parse(await topicFor(0));
    const [broker] = cluster.brokers;
    await cluster.admin.topic(name, true);
    const { namespaces } = broker.resources;
    const update = namespaces.update.bind(namespaces);
    vi.spyOn(namespaces, "update").mockImplementationOnce(async (...given) => {
      if (isStored) await update(...given);
      throw new Error("no answer");
    });
    const halve = { algorithm: "range_equally_divide", unload: false } as const;
    const splitting = cluster.admin.splitBundle("public/default", await cluster.admin.bundleOf(name), halve);
    await expect(splitting).rejects.toThrow("no answer");
    const isOwned = broker.ownership.owns(await broker.bundles.bundleOf(name));
    expect([isOwned, broker.topics.loaded.has(name.toString())]).toEqual([!isStored, !isStored]);
  });

  it("only own the namespaces that the isolation policies of the cluster assign to them", async () => {
    const { isolationPolicies, namespaces } = cluster.admin.resources;
    const policy = (primary: string): IsolationPolicy => ({
      namespaces: ["public/a"],
      primary: [primary],
      secondary: [],
      auto_failover_policy: { policy_type: "min_available", parameters: { min_limit: "1" } },
    });
    await namespaces.create("public/a", newPolicies("standalone", 8));
    const first = cluster.brokers[0]?.urls.brokerId as string;
    await isolationPolicies.put("standalone", { a: policy(first) });
    for (let i = 0; i < 20; i++) {
      for (const [namespace, owner] of [
        ["public/a", 0],
        ["public/default", 1],
      ] as const) {
        const topic = TopicName.parse(`persistent://${namespace}/t${i}`);
        expect(await cluster.admin.ownerOf(topic)).toBe(cluster.brokers[owner]);
      }
    }
    await cluster.admin.unloadNamespace("public/a");
    await isolationPolicies.put("standalone", { a: policy("elsewhere") });
    await expect(cluster.admin.ownerOf(TopicName.parse("public/a/t"))).rejects.toMatchObject({
      code: ServerError.ServiceNotReady,
      message: expect.stringContaining("Check the isolation policies"),
    });
  });

  it("serve topics again after an expired session", async () => {
    const topic = await topicFor(1);
    const owner = await ProtocolClient.connect(runtime, urlOf(1));
    await owner.producer(topic, 1);
    cluster.metadata.expire(cluster.sessionOf(cluster.brokers[1] as RunningCluster["brokers"][0]));
    await owner.next(CommandType.CLOSE_PRODUCER);
    const other = await ProtocolClient.connect(runtime, urlOf(0));
    const answer = await lookup(other, topic);
    await (answer.brokerServiceUrl === urlOf(0) ? other : owner).producer(topic, 1);

    const ids = cluster.brokers.map((broker) => broker.urls.brokerId).sort();
    const observer = cluster.metadata.session();
    await vi.waitFor(async () => expect(await observer.children("/loadbalance/brokers")).toEqual(ids));
    await cluster.admin.unloadNamespace("public/default");
    const again = await topicFor(1);
    const later = await ProtocolClient.connect(runtime, urlOf(1));
    await later.producer(again, 2);
    expect(cluster.brokers[1]?.topics.loaded.size).toBe(1);
    await observer.close();
  });
});

describe("brokers with the extensible load manager", () => {
  const EXTENSIBLE = "org.apache.pulsar.broker.loadbalance.extensions.ExtensibleLoadManagerImpl";

  it.each([true, false])("move a bundle with loadBalancerMultiPhaseBundleUnload=%s", async (multiPhase) => {
    const settings = { loadManagerClassName: EXTENSIBLE, loadBalancerMultiPhaseBundleUnload: multiPhase } as const;
    const others = createTestRuntime();
    await using moved = await startRunningCluster({ runtime: others, brokers: 2, settings });
    const name = TopicName.parse("moving");
    const from = await moved.admin.ownerOf(name);
    const to = moved.brokers.find((broker) => broker !== from) as typeof from;
    const client = await ProtocolClient.connect(others, from.urls.serviceUrl);
    await client.producer("moving", 1);
    await client.consumer("moving", 1);
    client.publish(1, 0);
    await client.next(CommandType.SEND_RECEIPT);
    await client.next(CommandType.MESSAGE);
    const load = vi.spyOn(to.topics, "load");
    let loadedBefore: boolean | undefined;
    load.mockImplementationOnce(async (...topic) => {
      // The old owner has closed the topic, and its clients are still connected.
      loadedBefore =
        !from.topics.loaded.has(name.toString()) && !client.pendingTypes.includes(CommandType.CLOSE_PRODUCER);
      client.publish(1, 1);
      await others.clock.settle();
      return to.topics.load(...topic);
    });
    await from.unloadBundle(await from.bundles.bundleOf(name), to);
    const address = { assignedBrokerServiceUrl: to.urls.serviceUrl };
    expect(await client.next(CommandType.CLOSE_PRODUCER)).toMatchObject(address);
    expect(await client.next(CommandType.CLOSE_CONSUMER)).toMatchObject(address);
    expect(loadedBefore).toBe(multiPhase ? true : undefined);
    expect(client.pendingTypes).not.toContain(CommandType.SEND_RECEIPT);
    const next = await ProtocolClient.connect(others, to.urls.serviceUrl);
    await next.producer("moving", 1);
    await next.consumer("moving", 1);
    next.publish(1, 1);
    // The first message was never acknowledged. The second one is stored once, by the new owner.
    expect((await next.next(CommandType.MESSAGE)).messageId.entryId).toBe(0);
    await next.next(CommandType.SEND_RECEIPT);
    expect(to.topics.loaded.size).toBe(1);
    expect([...to.topics.persistent()][0]?.ledger.entryCount).toBe(2);
  });
});
