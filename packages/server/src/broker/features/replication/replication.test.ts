// Runs regions in memory, and compares what each of them stores with what was done in the others.
import { PulsarAdmin } from "@pulsewire/client/admin";
import { CommandType, parseEntry } from "@pulsewire/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { startRunningCluster } from "../../../cluster/running-cluster.ts";
import { connectRegions, replicateNamespace } from "../../../regions/connect-regions.ts";
import { remoteClients } from "../../../regions/remote-clients.ts";
import { createTestRuntime, ProtocolClient, withOwnMessenger } from "../../connection/protocol-client-fixture.ts";

const runtime = createTestRuntime();
const { clock } = runtime;
const clusters = new Map();
const errors = [];
let [east, west, north] = [];
let ids = 0;

async function start(clusterName) {
  const cluster = await startRunningCluster({
    clusterName,
    runtime: withOwnMessenger(runtime),
    connectToCluster: remoteClients({ runtime, networkTo: () => runtime.network }),
    bookies: 1,
    settings: { keepAliveIntervalSeconds: 1_000_000 },
    onError: (error) => errors.push(error),
  });
  clusters.set(clusterName, cluster);
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, runtime });
  return { name: clusterName, cluster, admin, client: await ProtocolClient.connect(runtime, cluster.serviceUrl) };
}

beforeAll(async () => {
  [east, west, north] = [await start("east"), await start("west"), await start("north")];
  await connectRegions(clusters);
  await replicateNamespace(clusters, "public/default");
});
afterAll(async () => {
  for (const cluster of clusters.values()) await cluster.close();
});

/** Returns a function that stores a message, and lets the other regions get it. */
async function producerIn({ client }, topic) {
  const id = ++ids;
  const { producerName } = await client.producer(topic, id);
  let sequenceId = 0;
  return async (text, metadata) => {
    client.publish(id, sequenceId++, text, { producerName, publishTime: clock.now(), ...metadata });
    await client.next(CommandType.SEND_RECEIPT);
    await clock.advance(0);
  };
}

/** Returns the messages that a new consumer gets. */
async function read({ client }, topic, options) {
  const consumerId = ++ids;
  await client.consumer(topic, consumerId, options);
  await clock.advance(0);
  const found = [];
  while (client.pendingTypes.includes(CommandType.MESSAGE)) {
    const { body, entry } = await client.nextWithEntry(CommandType.MESSAGE);
    const { metadata, payload } = parseEntry(entry);
    found.push({ ...metadata, consumerId, messageId: body.messageId, text: new TextDecoder().decode(payload) });
  }
  return found;
}

it("each region gets the messages that are meant for it once, with its own versions of their schemas", async () => {
  const regions = [east, west, north];
  const topic = "persistent://public/default/typed";
  for (const { admin } of regions)
    await admin.namespaces.setPolicy("public/default", "schemaCompatibilityStrategy", "ALWAYS_COMPATIBLE");
  // The same type gets another version in each region.
  const types = { east: ["STRING", "INT32"], west: ["INT32", "INT8"], north: [] };
  for (const { name, admin } of regions)
    for (const type of types[name]) await admin.schemas.post(topic, { type, schema: "" });
  const sent = [
    { from: "east", type: "INT32" },
    { from: "east", type: "STRING" },
    { from: "east", type: "INT32", to: ["north"] },
    { from: "west", type: "INT8" },
    { from: "west", to: ["__local__"] },
    { from: "north", to: ["east", "north"] },
    { from: "east", type: "STRING" },
  ];
  const send = {};
  for (const region of regions) send[region.name] = await producerIn(region, topic);
  for (const [i, { from, type, to }] of sent.entries()) {
    const schemaVersion = type && Uint8Array.of(0, 0, 0, 0, 0, 0, 0, types[from].indexOf(type));
    await send[from](`${i}`, { schemaVersion, replicateTo: to, partitionKey: `key ${i}` });
  }
  for (const region of regions) {
    const { name, admin } = region;
    const schemas = await admin.schemas.list(topic);
    const found = (await read(region, topic)).map(({ text, partitionKey, replicatedFrom, schemaVersion }) => [
      ...[text, partitionKey, replicatedFrom],
      schemas.find(({ version }) => version === schemaVersion?.at(-1))?.type,
    ]);
    expect(found, name).toEqual(
      sent.flatMap(({ from, type, to = [name] }, i) =>
        from === name || to.includes(name) ? [[`${i}`, `key ${i}`, from === name ? undefined : from, type]] : [],
      ),
    );
    const { replication } = await admin.topics.stats(topic);
    expect(Object.entries(replication).map(([other, one]) => [other, one.connected, one.replicationBacklog])).toEqual(
      regions.filter((other) => other !== region).map((other) => [other.name, true, 0]),
    );
  }
  expect(errors).toEqual([]);
});

it("a replicated subscription continues in each region after the last snapshot that it has passed", async () => {
  const topic = "persistent://public/default/orders";
  const replicated = { replicateSubscriptionState: true };
  await east.client.consumer(topic, ++ids, replicated, 0);
  await east.client.request(CommandType.CLOSE_CONSUMER, { consumerId: ids });
  const [inEast, inWest] = [await producerIn(east, topic), await producerIn(west, topic)];
  // The regions take a snapshot after each group, and have different positions.
  await inWest("local", { replicateTo: ["__local__"] });
  for (const group of ["ab", "cd", "e"]) {
    for (const text of group) await inEast(text);
    await clock.advance(1000);
  }
  const messages = await read(east, topic, replicated);
  expect(messages.map(({ text }) => text)).toEqual([..."abcde"]);
  for (const { consumerId, messageId } of messages.slice(0, 3)) {
    east.client.send(CommandType.ACK, { consumerId, ackType: 0, messageId: [messageId] });
    await clock.advance(0);
  }
  for (const region of [west, north]) {
    expect((await region.admin.topics.stats(topic)).subscriptions).toMatchObject({ s: { isReplicated: true } });
    expect((await read(region, topic)).map(({ text }) => text)).toEqual([..."cde"]);
  }
  const stored = async () => (await east.admin.topics.internalStats(topic)).numberOfEntries;
  // A topic without new messages gets no more snapshots.
  await clock.advance(2000);
  const entries = await stored();
  await clock.advance(2000);
  expect([await stored(), errors]).toEqual([entries, []]);
});

it("all regions get the global policies of a topic and their removal, but not the local ones", async () => {
  const path = "/admin/v2/persistent/public/default/limited";
  const rate = { dispatchThrottlingRateInMsg: 5, dispatchThrottlingRateInByte: 2 ** 40, ratePeriodInSecond: 2 };
  await east.admin.topics.create("limited");
  await east.admin.topics.setPolicy("limited", "maxProducers", 3);
  const model = { maxProducers: undefined };
  for (const [{ admin }, name, body] of [
    [east, "maxConsumers", 7],
    [west, "s/dispatchRate", { ...rate, relativeToPublishRate: false }],
    [north, "maxConsumers", 0],
    [west, "maxConsumers", undefined],
  ]) {
    await admin.request(body === undefined ? "DELETE" : "POST", `${path}/${name}`, { query: { isGlobal: true }, body });
    await clock.advance(10);
    model[name] = body;
  }
  for (const region of [east, west, north]) {
    const found = {};
    for (const name in model)
      found[name] = await region.admin.request("GET", `${path}/${name}`, { query: { isGlobal: true } });
    expect(found).toEqual(model);
    expect(await region.admin.topics.getPolicy("limited", "maxProducers")).toBe(region === east ? 3 : undefined);
  }
  expect(errors).toEqual([]);
});

it("a migrated topic sends producers away at once, and consumers when they have no backlog", async () => {
  const topic = "persistent://public/moved/t";
  const { admin, client } = east;
  await admin.namespaces.create("public/moved");
  await (await producerIn(east, topic))("left");
  const producerId = ids;
  const [{ consumerId, messageId }] = await read(east, topic);
  const brokerServiceUrl = west.cluster.serviceUrl;
  await admin.request("POST", "/admin/v2/clusters/east/migrate?migrated=false", { body: { brokerServiceUrl } });
  await admin.request("POST", "/admin/v2/namespaces/public/moved/migration", { body: true });
  const moved = async () => {
    await clock.advance(0);
    const commands = client.pending.filter(({ command }) => command.type === CommandType.TOPIC_MIGRATED);
    return commands.map(({ command: { body } }) => [body.resourceType, body.resourceId, body.brokerServiceUrl]);
  };
  const producer = [0, producerId, brokerServiceUrl];
  expect(await moved()).toEqual([producer]);
  client.send(CommandType.ACK, { consumerId, ackType: 0, messageId: [messageId] });
  expect(await moved()).toEqual([producer, [1, consumerId, brokerServiceUrl]]);
  await admin.topics.unload(topic);
  await client.request(CommandType.LOOKUP, { topic });
  client.send(CommandType.PRODUCER, { topic, producerId: ++ids, requestId: client.requestId() });
  expect((await moved()).slice(2)).toEqual([[0, ids, brokerServiceUrl]]);
});

it("a subscription of a migrated topic continues in the other region with what it has not acknowledged", async () => {
  const topic = "persistent://public/handed/t";
  await replicateNamespace(new Map([east, west].map(({ name, cluster }) => [name, cluster])), "public/handed");
  const send = await producerIn(east, topic);
  // A consumer moves without the delayed messages, which leave gaps between its acknowledgements.
  for (const text of "abcde") await send(text, { deliverAtTime: "bd".includes(text) ? clock.now() + 3000 : undefined });
  for (const { consumerId, messageId } of await read(east, topic))
    east.client.send(CommandType.ACK, { consumerId, ackType: 0, messageId: [messageId] });
  const body = { brokerServiceUrl: west.cluster.serviceUrl, serviceUrl: west.cluster.adminUrl };
  await east.admin.request("POST", "/admin/v2/clusters/east/migrate?migrated=false", { body });
  await east.admin.request("POST", "/admin/v2/namespaces/public/handed/migration", { body: true });
  await clock.advance(1000);
  await (await producerIn(west, topic))("f");
  await clock.advance(3000);
  expect((await read(west, topic, { initialPosition: 0 })).map(({ text }) => text)).toEqual([..."bdf"]);
  // The other region can no longer replicate in return.
  expect(errors.splice(0).filter(({ message }) => !message.includes("to the cluster east"))).toEqual([]);
});
