// The cases of a batch with two consumers in which the broker gives no proof for the first part. test/scenario/contract has the others.
import { type ConsumerOptions, MessageId, type PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startTestCluster } from "@pulsewire/server/testing";
import { SignJWT } from "jose";
import { expect, it } from "vitest";
import { startService } from "../service-fixture.ts";

const SHARED = { topic: "orders", subscription: "billing", type: "Shared", initialPosition: "Earliest" } as const;
const settings = { transactionCoordinatorEnabled: true };

/** Acknowledges messages until the one with the index `last`, and closes. Returns their indexes. */
async function work(client: PulsarClient, last: number, options: Partial<ConsumerOptions> = {}): Promise<string> {
  await using consumer = await client.subscribe({ ...SHARED, ...options });
  let indexes = "";
  while (!indexes.endsWith(`${last}`)) {
    const message = await consumer.receive();
    await consumer.acknowledge(message);
    indexes += message.messageId.batchIndex;
  }
  return indexes;
}

/** Acknowledges the next message in a transaction, and returns that. */
async function hold(client: PulsarClient) {
  await using consumer = await client.subscribe(SHARED);
  const transaction = await client.newTransaction();
  await consumer.acknowledge(await consumer.receive(), { transaction });
  return transaction;
}

it.each([
  ["3.2", "billing", "012"],
  ["4.0", "team/billing", "012"],
  ["4.0", "team billing", "12"],
] as const)(
  "on %s, the second consumer of %j gets %s and empties the backlog",
  async (pulsarVersion, subscription, rest) => {
    const { t, client, place } = await startService({}, { pulsarVersion, settings });
    await place("aaa");
    await work(client, 0, { subscription });
    expect(await work(t.createClient(), 2, { subscription })).toBe(rest);
    expect((await t.admin.topics.stats("orders")).subscriptions[subscription]?.msgBacklog).toBe(0);
  },
);

it("repeats the batch for a role with permissions only for the topic", async () => {
  const secret = Buffer.alloc(32, 7);
  const as = async (sub: string) => ({
    authentication: tokenAuthentication(await new SignJWT({ sub }).setProtectedHeader({ alg: "HS256" }).sign(secret)),
  });
  await using t = await startTestCluster({
    pulsarVersion: "4.0",
    settings: {
      ...settings,
      authenticationEnabled: true,
      authorizationEnabled: true,
      authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
      tokenSecretKey: `data:;base64,${secret.toString("base64")}`,
      superUserRoles: "root",
    },
  });
  const admin = new PulsarAdmin({ serviceUrl: t.adminUrl, ...(await as("root")) });
  const producer = await t.createClient(await as("root")).createProducer({ topic: "orders" });
  await Promise.all([..."abc"].map((text) => producer.send(text)));
  await admin.request("POST", "/admin/v2/persistent/public/default/orders/permissions/ann", { body: ["consume"] });
  await work(t.createClient(await as("ann")), 0);
  expect(await work(t.createClient(await as("ann")), 2)).toBe("012");
  expect((await admin.topics.stats("orders")).subscriptions.billing?.msgBacklog).toBe(0);
});

it("reports a part on request, although the broker cannot be asked", async () => {
  const indexed = { ...settings, acknowledgmentAtBatchIndexLevelEnabled: true };
  const { t, client, place, backlog } = await startService({}, { pulsarVersion: "3.2", settings: indexed });
  await place("aaa");
  await work(t.client, 0, { batchIndexAckEnabled: true });
  expect([await work(client, 2), await backlog()]).toEqual(["12", 0]);
});

it.each([
  [true, 1],
  [false, 0],
])("on 2.10, with batchIndexAckEnabled %s, two parts leave a backlog of %d", async (batchIndexAckEnabled, left) => {
  const cluster = { pulsarVersion: "2.10", settings: { ...settings, systemTopicEnabled: true } };
  const { t, client, place, backlog } = await startService({}, cluster);
  await place("aa");
  const options = { ...SHARED, batchIndexAckEnabled };
  // Without any consumer, the broker would start again from the oldest message.
  await client.subscribe({ ...options, receiverQueueSize: 0 });
  for (const index of [0, 1]) {
    await using consumer = await client.subscribe(options);
    await consumer.acknowledge([await consumer.receive(), await consumer.receive()][index]);
  }
  void (await client.subscribe(options)).run(() => undefined);
  await t.time.advance(5000);
  expect(await backlog()).toBe(left);
});

it("names the broker's setting if another client has committed the first part", async () => {
  const { t, client, place, logs } = await startService({}, { pulsarVersion: "4.0", settings });
  await place("aaa");
  await (await hold(t.client)).commit();
  expect(await work(client, 2)).toBe("12");
  expect(logs).toEqual([expect.stringContaining("acknowledgmentAtBatchIndexLevelEnabled=true")]);
});

it("does not count a message that it has finished before a seek", async () => {
  const { t, client, place, done } = await startService({}, { pulsarVersion: "4.0", settings });
  await place("aaa");
  const seeking = await client.subscribe(SHARED);
  const first = await client.newTransaction();
  await seeking.acknowledge(await seeking.receive(), { transaction: first });
  await first.commit();
  await done(seeking.seek(MessageId.earliest));
  await seeking.close();
  const transaction = await hold(t.client);
  await work(client, 2);
  await transaction.abort();
  expect(await work(client, 0)).toBe("0");
});
