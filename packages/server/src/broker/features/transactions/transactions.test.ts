import { CommandType, ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { startRunningCluster } from "../../../cluster/running-cluster.ts";
import { createTestRuntime, ProtocolClient } from "../../connection/protocol-client-fixture.ts";
import { outcomeOf, TransactionFixture } from "./transaction-fixture.ts";

const ASSIGN = "persistent://pulsar/system/transaction_coordinator_assign";

it("an open transaction expires after a restart even if no client connects to its coordinator", async () => {
  await using fixture = await TransactionFixture.start();
  await fixture.client.producer("t", 1);
  const txn = await fixture.begin({ topics: ["t"], timeoutMs: 5000 });
  await fixture.publish(1, "a", txn);
  await fixture.publish(1, "b");
  await fixture.cluster.restore(await fixture.cluster.snapshot());
  const client = await ProtocolClient.connect(fixture.runtime, fixture.cluster.serviceUrl);
  await client.consumer("t", 1);
  await fixture.runtime.clock.advance(5000);
  const { messageId } = await client.next(CommandType.MESSAGE);
  expect(messageId.entryId).toBe(1);
});

it("a transaction ends even if its topics do not exist any more", async () => {
  await using fixture = await TransactionFixture.start();
  const txn = await fixture.begin({ topics: ["gone", "gone-partition-5"], acks: ["gone", "gone-partition-5"] });
  expect(await fixture.commit(txn)).toBe("ok");
  expect(fixture.cluster.admin.transactionCoordinators()[0]?.active.size).toBe(0);
});

it("clients cannot open the log of a coordinator as a topic", async () => {
  await using fixture = await TransactionFixture.start();
  const txn = await fixture.begin();
  const topic = "persistent://pulsar/system/__transaction_log_0";
  await fixture.client.request(CommandType.LOOKUP, { topic });
  const answer = await fixture.client.request(CommandType.PRODUCER, { topic, producerId: 1 });
  expect(outcomeOf(answer)).toBe("NotAllowedError");
  expect(await fixture.commit(txn)).toBe("ok");
});

it("clients cannot use transactions if transactionCoordinatorEnabled is false", async () => {
  await using fixture = await TransactionFixture.start({ transactionCoordinatorEnabled: false });
  const { body } = await fixture.client.request(CommandType.PARTITIONED_METADATA, { topic: ASSIGN });
  expect(body).toMatchObject({ partitions: 0, response: 0 });
  expect(await fixture.connect()).toBe("TransactionCoordinatorNotFound");
});

it("only the role that opened a transaction, or an administrator, can use it", async () => {
  const runtime = createTestRuntime();
  await using cluster = await startRunningCluster({
    runtime,
    authenticator: { authenticate: async (method) => method },
    authorizer: { authorize: (role, action) => role === "admin" || action !== "SUPER_USER" },
  });
  const connect = (role: string): Promise<ProtocolClient> =>
    ProtocolClient.connect(runtime, cluster.serviceUrl, { authMethodName: role });
  const [owner, other, admin] = await Promise.all(["owner", "other", "admin"].map(connect));
  await owner?.request(CommandType.LOOKUP, { topic: `${ASSIGN}-partition-0` });
  await owner?.request(CommandType.TC_CLIENT_CONNECT_REQUEST, { tcId: 0 });
  await owner?.request(CommandType.NEW_TXN, { tcId: 0, txnTtlMillis: 1000 });
  const end = { txnidMostBits: 0, txnidLeastBits: 0, txnAction: 0 } as const;
  expect((await other?.request(CommandType.END_TXN, end))?.body).toMatchObject({
    error: ServerError.AuthorizationError,
  });
  expect((await admin?.request(CommandType.END_TXN, end))?.body).not.toHaveProperty("error", expect.anything());
});

it("a role needs permission to look up the coordinators", async () => {
  const runtime = createTestRuntime();
  await using cluster = await startRunningCluster({
    runtime,
    authenticator: { authenticate: async (method) => method },
    authorizer: { authorize: (role) => role === "admin" },
  });
  const admin = await ProtocolClient.connect(runtime, cluster.serviceUrl, { authMethodName: "admin" });
  await admin.request(CommandType.LOOKUP, { topic: `${ASSIGN}-partition-0` });
  await admin.request(CommandType.TC_CLIENT_CONNECT_REQUEST, { tcId: 0 });
  const other = await ProtocolClient.connect(runtime, cluster.serviceUrl, { authMethodName: "other" });
  for (const type of [CommandType.TC_CLIENT_CONNECT_REQUEST, CommandType.NEW_TXN] as const)
    expect(outcomeOf(await other.request(type, { tcId: 0 }))).toBe("AuthorizationError");
});
