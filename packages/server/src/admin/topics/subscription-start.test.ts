import { CommandType, encodeBatch } from "@pulsewire/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import {
  createTestRuntime,
  ProtocolClient,
  type TestRuntime,
} from "../../broker/connection/protocol-client-fixture.ts";
import { type RunningCluster, startRunningCluster } from "../../cluster/running-cluster.ts";

const BATCH_SIZE = 10;
const TOPIC = "persistent/public/default/t";

let runtime: TestRuntime;
let cluster: RunningCluster;
let client: ProtocolClient;
let ledgerId: number;
beforeAll(async () => {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({ runtime });
  client = await ProtocolClient.connect(runtime, cluster.serviceUrl);
  await client.producer("t", 1);
  const payload = new Uint8Array(1);
  const batch = encodeBatch(Array.from({ length: BATCH_SIZE }, () => ({ metadata: { payloadSize: 1 }, payload })));
  for (const sequenceId of [0, 1]) {
    const text = new TextDecoder().decode(batch);
    client.publish(1, sequenceId, text, { numMessagesInBatch: BATCH_SIZE, uncompressedSize: batch.length });
    ledgerId = (await client.next(CommandType.SEND_RECEIPT)).messageId?.ledgerId ?? -1;
  }
});
afterAll(() => cluster.close());

const admin = (method: string, path: string, body?: unknown): Promise<Response> =>
  runtime.network.fetch(
    new Request(`${cluster.adminUrl}/admin/v2/${TOPIC}/${path}`, {
      method,
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    }),
  );

let subscriptions = 0;

// The expected values come from a Pulsar 4.2 broker.
it.each([
  [{ batchIndex: 6 }, "0 from 6, 1"],
  [{ batchIndex: 6, excluded: true }, "0 from 7, 1"],
  [{ batchIndex: 0 }, "0, 1"],
  [{ batchIndex: 9, excluded: true }, "1"],
  [{ batchIndex: 20 }, "0, 1"],
  [{ batchIndex: -1 }, "0, 1"],
  [{ batchIndex: -1, excluded: true }, "1"],
])("a reset to %j of the first batch delivers entries %s", async (place, expected) => {
  const subscription = `s${subscriptions++}`;
  expect((await admin("PUT", `subscription/${subscription}`)).status).toBe(204);
  const reset = await admin("POST", `subscription/${subscription}/resetcursor`, { ledgerId, entryId: 0, ...place });
  expect(reset.status).toBe(204);
  await client.consumer("t", subscriptions, { subscription });
  const got: string[] = [];
  while (!got.some((entry) => entry.startsWith("1"))) {
    const { messageId, ackSet = [] } = await client.next(CommandType.MESSAGE);
    const first = Array.from({ length: BATCH_SIZE }, (_, i) => i).find((i) => (ackSet[0]?.low ?? 1) & (1 << i));
    got.push(first ? `${messageId.entryId} from ${first}` : `${messageId.entryId}`);
  }
  expect(got.join(", ")).toBe(expected);
});

it("expiry by position stays in the ledger of the position", async () => {
  const call = async (method: string, path: string, body?: unknown): Promise<Response> => {
    const url = `${cluster.adminUrl}/admin/v2/persistent/public/default/later/${path}`;
    const response = await runtime.network.fetch(new Request(url, { method, body: JSON.stringify(body) ?? null }));
    expect(response.ok).toBe(true);
    return response;
  };
  const publish = async (producerId: number): Promise<number | undefined> => {
    const sender = await ProtocolClient.connect(runtime, cluster.serviceUrl);
    await sender.producer("later", producerId);
    sender.publish(producerId, 0, "x");
    return (await sender.next(CommandType.SEND_RECEIPT)).messageId?.ledgerId;
  };
  const backlogAfter = async (ledger: number | undefined): Promise<number> => {
    await call("POST", "subscription/s/expireMessages", { ledgerId: ledger, entryId: 0, excluded: true });
    const stats = (await (await call("GET", "stats")).json()) as { subscriptions: { s: { msgBacklog: number } } };
    return stats.subscriptions.s.msgBacklog;
  };
  await call("PUT", "subscription/s", "earliest");
  const first = await publish(1);
  await call("PUT", "unload");
  await publish(2);
  // The ledger of another topic, which is older.
  expect(await backlogAfter(ledgerId)).toBe(2);
  expect(await backlogAfter(first)).toBe(1);
});
