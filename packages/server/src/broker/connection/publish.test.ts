import { CommandType, ServerError } from "@pulsewire/protocol";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type RunningCluster, startRunningCluster } from "../../cluster/running-cluster.ts";
import type { BrokerConnection } from "./broker-connection.ts";
import {
  createTestRuntime,
  entryOf,
  ProtocolClient,
  type TestRuntime,
  withOwnMessenger,
} from "./protocol-client-fixture.ts";

let runtime: TestRuntime;
let cluster: RunningCluster;
let client: ProtocolClient;
beforeEach(async () => {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({ runtime });
  client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
});
afterEach(() => cluster.close());

describe("a broker that receives messages", () => {
  it("confirms them in order, each with its position", async () => {
    await client.producer("t", 1);
    for (let i = 0; i < 100; i++) client.publish(1, i);
    const receipts = [];
    for (let i = 0; i < 100; i++) receipts.push(await client.next(CommandType.SEND_RECEIPT));
    expect(receipts.map((r) => r.sequenceId)).toEqual([...receipts.keys()]);
    expect(receipts.map((r) => r.messageId?.entryId)).toEqual([...receipts.keys()]);
  });

  it("answers a wrong checksum with ChecksumError and stores nothing", async () => {
    await client.producer("t", 1);
    const broken = entryOf(0, "hello");
    broken[broken.length - 1] = (broken[broken.length - 1] as number) ^ 1;
    client.send(CommandType.SEND, { producerId: 1, sequenceId: 0 }, broken);
    client.publish(1, 1, "fine");
    expect(await client.next(CommandType.SEND_ERROR)).toMatchObject({
      producerId: 1,
      sequenceId: 0,
      error: ServerError.ChecksumError,
    });
    expect((await client.next(CommandType.SEND_RECEIPT)).messageId?.entryId).toBe(0);
  });

  it("delivers an entry with exactly the bytes that were sent", async () => {
    await client.producer("t", 1);
    await client.consumer("t", 1);
    const entry = entryOf(0, "payload", { properties: [{ key: "a", value: "b" }], partitionKey: "k" });
    client.send(CommandType.SEND, { producerId: 1, sequenceId: 0 }, entry);
    expect((await client.nextWithEntry(CommandType.MESSAGE)).entry).toEqual(entry);
  });

  it("stops reading from a connection with too many pending messages, then continues", async () => {
    await using small = await startRunningCluster({
      runtime: withOwnMessenger(runtime),
      settings: { maxPendingPublishRequestsPerConnection: 4 },
    });
    const eager = await ProtocolClient.connect(runtime, small.serviceUrl);
    await eager.producer("t", 1);
    const [connection] = [...(small.brokers[0]?.connections ?? [])] as BrokerConnection[];
    let pendingMax = 0;
    const end = connection?.pendingPublishes.begin.bind(connection.pendingPublishes);
    if (connection !== undefined && end !== undefined) {
      connection.pendingPublishes.begin = () => {
        end();
        pendingMax = Math.max(pendingMax, connection.pendingPublishes.pending);
      };
    }
    for (let i = 0; i < 50; i++) eager.publish(1, i);
    for (let i = 0; i < 50; i++) expect((await eager.next(CommandType.SEND_RECEIPT)).sequenceId).toBe(i);
    expect(pendingMax).toBeGreaterThan(0);
    expect(pendingMax).toBeLessThanOrEqual(4);
    expect(connection?.pendingPublishes.pending).toBe(0);
  });

  it("does not resume a connection with too many pending messages when another pause ends", async () => {
    await using small = await startRunningCluster({
      runtime: withOwnMessenger(runtime),
      settings: { maxPendingPublishRequestsPerConnection: 1 },
    });
    const eager = await ProtocolClient.connect(runtime, small.serviceUrl);
    const [connection] = [...(small.brokers[0]?.connections ?? [])] as BrokerConnection[];
    connection?.pendingPublishes.begin();
    const pauses = [small.faults.broker(0).pause(), small.faults.broker(0).pause()];
    for (const pause of pauses) pause[Symbol.dispose]();
    eager.send(CommandType.PING, {});
    await runtime.clock.settle();
    expect(eager.pendingTypes).toEqual([]);
    connection?.pendingPublishes.end();
    await eager.next(CommandType.PONG);
  });
});

describe("producers of a connection", () => {
  it("get different generated names", async () => {
    const first = await client.producer("t", 1);
    const second = await client.producer("t", 2);
    expect(first.producerName).toMatch(/^standalone-\d+-\d+$/);
    expect(second.producerName).not.toBe(first.producerName);
  });

  it("get the same answer to a repeated PRODUCER", async () => {
    const first = await client.producer("t", 1);
    expect((await client.producer("t", 1)).producerName).toBe(first.producerName);
  });

  it("cannot use the name of another producer until that producer closes", async () => {
    await client.producer("t", 1, { producerName: "n" });
    const taken = await client.request(CommandType.PRODUCER, { topic: "t", producerId: 2, producerName: "n" });
    expect(taken.body).toMatchObject({ error: ServerError.ProducerBusy });
    expect(taken.body).toMatchObject({ message: expect.stringContaining("'n' is already connected to topic") });
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 1 });
    await client.producer("t", 2, { producerName: "n" });
  });

  it("take over the name of a producer whose connection no longer answers", async () => {
    await client.producer("t", 1, { producerName: "n" });
    const other = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    const asked = other.request(CommandType.PRODUCER, { topic: "t", producerId: 1, producerName: "n" });
    await client.next(CommandType.PING);
    client.send(CommandType.PONG, {});
    expect((await asked).body).toMatchObject({ error: ServerError.ProducerBusy });

    const again = other.request(CommandType.PRODUCER, { topic: "t", producerId: 1, producerName: "n" });
    await client.next(CommandType.PING);
    await runtime.clock.advance(5000);
    expect((await again).body).toMatchObject({ producerName: "n", producerReady: true });
  });

  it("can reconnect with a generated name and a later epoch", async () => {
    const { producerName } = await client.producer("t", 1);
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 1 });
    const again = { producerName, userProvidedProducerName: false, epoch: 1 };
    expect((await client.producer("t", 1, again)).producerName).toBe(producerName);
  });

  it("are removed if the client closes them before they are open", async () => {
    await client.request(CommandType.LOOKUP, { topic: "t" });
    const opening = client.requestId();
    client.send(CommandType.PRODUCER, { topic: "t", producerId: 1, requestId: opening, producerName: "n" });
    const closed = await client.request(CommandType.CLOSE_PRODUCER, { producerId: 1 });
    expect(closed.type).toBe(CommandType.SUCCESS);
    // Wait until the topic has loaded.
    await client.producer("t", 2);
    await runtime.clock.settle();
    expect(client.pending).toEqual([]);
    // The broker has removed the producer, so another producer can use its name.
    await client.producer("t", 1, { producerName: "n" });
  });

  it("cannot use an id while another producer with that id is opening", async () => {
    await client.request(CommandType.LOOKUP, { topic: "t" });
    const first = client.requestId();
    client.send(CommandType.PRODUCER, { topic: "t", producerId: 1, requestId: first });
    const second = await client.request(CommandType.PRODUCER, { topic: "t", producerId: 1 });
    expect(second.body).toMatchObject({ error: ServerError.ServiceNotReady });
    expect((await client.answer(first)).type).toBe(CommandType.PRODUCER_SUCCESS);
  });

  it("free their names when the connection closes", async () => {
    await client.producer("t", 1, { producerName: "n" });
    client.close();
    await runtime.clock.settle();
    const other = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    await other.producer("t", 1, { producerName: "n" });
  });
});

describe("a broker with exclusive producers", () => {
  const [Shared, Exclusive, WaitForExclusive, ExclusiveWithFencing] = [0, 1, 2, 3] as const;

  async function attach(producerId: number, mode: 0 | 1 | 2 | 3, topicEpoch?: number): Promise<unknown> {
    const body = { topic: "t", producerId, producerAccessMode: mode, topicEpoch };
    return (await client.request(CommandType.PRODUCER, body)).body;
  }

  beforeEach(async () => {
    await client.request(CommandType.LOOKUP, { topic: "t" });
  });

  it("rejects other producers while one producer has exclusive access", async () => {
    expect(await attach(1, Exclusive)).toMatchObject({ topicEpoch: 0, producerReady: true });
    expect(await attach(2, Shared)).toMatchObject({ error: ServerError.ProducerBusy });
    expect(await attach(3, Exclusive)).toMatchObject({ error: ServerError.ProducerFenced });
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 1 });
    expect(await attach(2, Shared)).toMatchObject({ producerReady: true });
  });

  it("rejects exclusive access while a shared producer is connected", async () => {
    await attach(1, Shared);
    expect(await attach(2, Exclusive)).toMatchObject({
      error: ServerError.ProducerFenced,
      message: "Topic has existing shared producers",
    });
  });

  it("fences the current producer if another one requests it, and drops the fenced producer's messages", async () => {
    await attach(1, Exclusive);
    expect(await attach(2, ExclusiveWithFencing)).toMatchObject({ topicEpoch: 1 });
    expect(await client.next(CommandType.CLOSE_PRODUCER)).toMatchObject({ producerId: 1 });
    client.publish(1, 0);
    client.publish(2, 0);
    expect(await client.next(CommandType.SEND_RECEIPT)).toMatchObject({ producerId: 2, messageId: { entryId: 0 } });
    expect(client.pendingTypes).toEqual([]);
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 2 });
    expect(await attach(1, Exclusive, 0)).toMatchObject({
      error: ServerError.ProducerFenced,
      message: "Topic epoch has already moved. Current epoch: 1, Producer epoch: 0",
    });
    expect(await attach(1, Exclusive, 1)).toMatchObject({ topicEpoch: 1 });
  });

  it("rejects a fenced producer even after the topic was unloaded", async () => {
    await attach(1, Exclusive);
    await attach(2, ExclusiveWithFencing);
    await cluster.brokers[0]?.topics.unload("persistent://public/default/t");
    expect(await attach(3, Exclusive, 0)).toMatchObject({ error: ServerError.ProducerFenced });
  });

  it("notifies a waiting producer when it gets access", async () => {
    await attach(1, Exclusive);
    expect(await attach(2, WaitForExclusive)).toMatchObject({ producerReady: false });
    expect(await attach(3, Shared)).toMatchObject({ error: ServerError.ProducerBusy });
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 1 });
    expect(await client.next(CommandType.PRODUCER_SUCCESS)).toMatchObject({ producerReady: true, topicEpoch: 1 });
    client.publish(2, 0);
    await client.next(CommandType.SEND_RECEIPT);
  });

  it("drops messages of a producer that still waits for exclusive access", async () => {
    await attach(1, Exclusive);
    await attach(2, WaitForExclusive);
    client.publish(2, 0);
    client.publish(1, 0);
    expect(await client.next(CommandType.SEND_RECEIPT)).toMatchObject({ producerId: 1, messageId: { entryId: 0 } });
    expect(client.pendingTypes).toEqual([]);
  });

  it("notifies a waiting producer that it was fenced out", async () => {
    await attach(1, Exclusive);
    await attach(2, WaitForExclusive);
    await attach(3, ExclusiveWithFencing);
    expect(await client.next(CommandType.ERROR)).toMatchObject({ message: "Fenced out" });
  });

  it.each([
    [Shared, { error: ServerError.ProducerBusy }],
    [Exclusive, { error: ServerError.ProducerFenced }],
    [WaitForExclusive, { producerReady: false }],
    [ExclusiveWithFencing, { producerReady: true, topicEpoch: 1 }],
  ] as const)("lets the access mode %i decide about a producer with the same name", async (mode, answer) => {
    await client.producer("t", 1, { producerName: "n", producerAccessMode: Exclusive });
    const other = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    const body = { topic: "t", producerId: 1, producerName: "n", producerAccessMode: mode };
    expect((await other.request(CommandType.PRODUCER, body)).body).toMatchObject(answer);
  });

  it("does not tell a waiting producer that it has access when it asks again", async () => {
    await attach(1, Exclusive);
    await attach(2, WaitForExclusive);
    expect(await attach(2, WaitForExclusive)).toMatchObject({ error: ServerError.ServiceNotReady });
  });

  it("tells a standby the last sequence id of its name, including messages that were still being stored", async () => {
    await using own = await startRunningCluster({
      runtime: withOwnMessenger(runtime),
      settings: { brokerDeduplicationEnabled: true },
    });
    const [first, second] = [
      await ProtocolClient.connect(runtime, own.serviceUrl),
      await ProtocolClient.connect(runtime, own.serviceUrl),
    ];
    const options = { producerName: "p", producerAccessMode: WaitForExclusive };
    await first.producer("t", 1, options);
    await second.producer("t", 1, options);
    for (let id = 0; id < 100; id++) first.publish(1, id);
    first.close();
    expect(await second.next(CommandType.PRODUCER_SUCCESS)).toMatchObject({ producerReady: true, lastSequenceId: 99 });
  });

  it("skips a producer that closed while it waited", async () => {
    await attach(1, Exclusive);
    await attach(2, WaitForExclusive);
    await attach(3, WaitForExclusive);
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 2 });
    await client.request(CommandType.CLOSE_PRODUCER, { producerId: 1 });
    await client.next(CommandType.PRODUCER_SUCCESS);
    client.publish(3, 0);
    expect((await client.next(CommandType.SEND_RECEIPT)).producerId).toBe(3);
  });
});
