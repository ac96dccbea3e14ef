import { CommandType, ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { ScalableFixture } from "../scalable/scalable-topic-fixture.ts";

const PARTITIONS = "persistent/public/default/t/partitions";
const asGuest = { authenticator: { authenticate: async () => "guest" } };

it("stores a client's message with replicated_from if the client may do everything", async () => {
  await using fixture = await ScalableFixture.start();
  await fixture.client.producer("t", 1);
  fixture.client.publish(1, 0, "x", { replicatedFrom: "west" });
  expect((await fixture.client.next(CommandType.SEND_RECEIPT)).messageId).toMatchObject({ entryId: 0 });
});

it("rejects a message with replicated_from from a role that is no super user", async () => {
  const authorizer = { authorize: (_role: unknown, action: string) => action !== "SUPER_USER" };
  await using fixture = await ScalableFixture.start({}, 1, { ...asGuest, authorizer });
  await fixture.client.producer("t", 1);
  fixture.client.publish(1, 0, "x", { replicatedFrom: "west" });
  expect((await fixture.client.next(CommandType.SEND_ERROR)).message).toBe("Only brokers can replicate messages");
});

it.each([
  ["missing/default/t", ServerError.TopicNotFound, 404],
  ["public/default/t", ServerError.AuthorizationError, 401],
])("answers a role without permissions that asks for the partitions of %s", async (topic, error, status) => {
  await using fixture = await ScalableFixture.start({ authorizationEnabled: true }, 1, asGuest);
  expect((await fixture.client.request(CommandType.PARTITIONED_METADATA, { topic })).body).toMatchObject({ error });
  expect((await fixture.admin("GET", `persistent/${topic}/partitions`)).status).toBe(status);
});

it.each(["persistent", "non-persistent"])("does not find a %s partition beyond the last one", async (domain) => {
  await using fixture = await ScalableFixture.start();
  await fixture.admin("PUT", `${domain}/public/default/t/partitions`, 2);
  const ask = async (index: number): Promise<unknown[]> => {
    const path = `public/default/t-partition-${index}`;
    const { body } = await fixture.client.request(CommandType.PARTITIONED_METADATA, { topic: `${domain}://${path}` });
    const { status } = await fixture.admin("GET", `${domain}/${path}/partitions?checkAllowAutoCreation=true`);
    return [(body as { error?: number }).error, status];
  };
  expect(await ask(1)).toEqual([undefined, 200]);
  expect(await ask(2)).toEqual([ServerError.TopicNotFound, 404]);
});

it("rejects an acknowledgement in a transaction while transactions are disabled", async () => {
  await using fixture = await ScalableFixture.start({ transactionCoordinatorEnabled: false });
  await fixture.client.consumer("t", 1);
  const messageId = [{ ledgerId: 1, entryId: 1 }];
  const ack = { consumerId: 1, ackType: 0, messageId, txnidMostBits: 0, txnidLeastBits: 1 } as const;
  expect((await fixture.client.request(CommandType.ACK, ack)).body).toMatchObject({
    error: ServerError.NotAllowedError,
  });
});

it.each([
  ["", 405],
  ["Pulsar-CPP-v1.20-SNAPSHOT", 405],
  ["Pulsar-CPP-v1.21", 200],
  ["Pulsar-CPP-v3.5.1", 200],
  ["Pulsar-Java-1.20", 200],
])("checks the version of the client %j before it reports partitions", async (agent, status) => {
  await using fixture = await ScalableFixture.start({ clientLibraryVersionCheckEnabled: true });
  await fixture.admin("PUT", PARTITIONS, 2);
  const request = new Request(`${fixture.cluster.adminUrl}/admin/v2/${PARTITIONS}`, {
    headers: { "user-agent": agent },
  });
  expect((await fixture.runtime.network.fetch(request)).status).toBe(status);
});

it("applies isolation policies although the load balancer is disabled", async () => {
  await using fixture = await ScalableFixture.start({ loadBalancerEnabled: false });
  await fixture.client.producer("t", 1);
  await fixture.admin("POST", "clusters/standalone/namespaceIsolationPolicies/p", {
    namespaces: ["public/default"],
    primary: ["elsewhere"],
    auto_failover_policy: { policy_type: "min_available", parameters: { min_limit: "1", usage_threshold: "100" } },
  });
  const { body } = await fixture.client.request(CommandType.LOOKUP, { topic: "t" });
  expect(body).toMatchObject({ error: ServerError.ServiceNotReady });
});
