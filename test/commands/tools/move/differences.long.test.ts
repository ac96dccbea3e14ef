import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { runsAll } from "../../../support/suite-options.ts";
import { addressesOf, type Side, send, startSide, take } from "./move-fixture.ts";
import { compact, trim } from "./random-namespace.ts";

const namespace = "acme/shop";
const topic = `persistent://${namespace}/orders`;
const path = `/admin/v2/persistent/${namespace}/orders`;
const billing = { topic, subscription: "billing" };
const STRING = { type: "STRING", schema: "", properties: {} } as const;
const HOUR_MS = 3_600_000;
let source: Side;
let target: Side;
beforeEach(async () => {
  [source, target] = await Promise.all([startSide("standalone"), startSide("standalone")]);
  await createNamespace(source);
  await source.admin.topics.create(topic);
  await source.admin.subscriptions.create(topic, "billing");
});
afterEach(async () => {
  await source[Symbol.asyncDispose]();
  await target[Symbol.asyncDispose]();
});

async function createNamespace({ admin }: Side, adminRoles: string[] = ["alice"]): Promise<void> {
  await admin.tenants.create("acme", { adminRoles, allowedClusters: ["standalone"] });
  await admin.namespaces.create(namespace);
}
const move = (...flags: string[]): Promise<[code: number, output: string]> =>
  runCli("move", ...addressesOf(source, target), "--namespaces", namespace, ...flags);
async function moved(...flags: string[]): Promise<string> {
  const [code, output] = await move(...flags);
  expect(code, output).toBe(0);
  return output;
}
async function blocked(text: string): Promise<void> {
  const [code, output] = await move("--switch");
  expect([code, output]).toEqual([1, expect.stringContaining(text)]);
  expect(output).toContain("The clients have not moved");
}

describe("the policies of a move", () => {
  it.runIf(runsAll)("limit the size and the delay only after older messages have arrived", async () => {
    const producer = await source.client.createProducer({ topic });
    await producer.send("1".padEnd(5000));
    await producer.send({ data: "2", deliverAfterMs: HOUR_MS });
    await producer.send("3");
    const delays = { active: true, tickTime: 500, maxDeliveryDelayInMillis: 1000 };
    await source.admin.topics.setPolicy(topic, "maxMessageSize", 1000);
    await source.admin.namespaces.setPolicy(namespace, "delayedDelivery", delays);
    expect(await moved("--dry-run", "--switch")).toContain("set the policy maxMessageSize");
    expect(await target.admin.tenants.list()).not.toContain("acme");
    await moved("--switch");
    expect(await take(await target.client.subscribe({ ...billing, type: "Exclusive" }), 3)).toEqual([1, 2, 3]);
    expect(await target.admin.topics.getPolicy(topic, "maxMessageSize")).toBe(1000);
    expect(await target.admin.namespaces.getPolicy(namespace, "delayedDelivery")).toEqual(delays);
  });

  it("are named and kept if only the target has them", async () => {
    const policies = Object.entries({
      messageTTL: 5,
      encryptionRequired: true,
      schemaValidationEnforced: true,
      schemaCompatibilityStrategy: "FULL_TRANSITIVE",
      isAllowAutoUpdateSchema: false,
      subscriptionAuthMode: "Prefix",
      offloadThreshold: 1000,
      dispatcherPauseOnAckStatePersistent: true,
    }) as [never, never][];
    const { namespaces } = target.admin;
    await createNamespace(target);
    for (const [policy, value] of policies) await namespaces.setPolicy(namespace, policy, value);
    await namespaces.setBacklogQuota(namespace, {
      limitSize: 1000,
      limitTime: -1,
      policy: "consumer_backlog_eviction",
    });
    await source.admin.schemas.post(topic, STRING);
    const plan = await moved("--dry-run");
    await blocked("its messageTTL is 5 instead of 0");
    const result = await moved("--switch", "--ignore-differences");
    expect(result).toContain("only the target sets the backlog quota");
    for (const [policy, value] of policies) {
      for (const output of [plan, result]) expect(output).toContain(`only the target sets the policy ${policy},`);
      expect(await namespaces.getPolicy(namespace, policy), policy).toBe(value);
    }
    expect(await namespaces.getPolicy(namespace, "properties")).toEqual({});
  });

  it("include values that turn something off", async () => {
    await source.admin.namespaces.setPolicy(namespace, "offloadDeletionLagMs", -1);
    await source.admin.namespaces.setPolicy(namespace, "maxTopicsPerNamespace", 0);
    await source.admin.namespaces.setPolicy(namespace, "schemaValidationEnforced", true);
    await source.admin.topics.setPolicy(topic, "schemaValidationEnforced", false);
    await moved("--switch");
    expect(await target.admin.namespaces.getPolicy(namespace, "offloadDeletionLagMs")).toBe(-1);
    expect(await target.admin.namespaces.get(namespace)).toMatchObject({
      max_topics_per_namespace: 0,
      schema_validation_enforced: true,
    });
    expect(await target.admin.request("GET", `${path}/schemaValidationEnforced`, { query: { applied: true } })).toBe(
      false,
    );
  });

  it("block the switch until the target has offloadPolicies of its own", async () => {
    const offload = {
      managedLedgerOffloadDriver: "S3",
      managedLedgerOffloadBucket: "cold",
      managedLedgerOffloadServiceEndpoint: source.cluster.adminUrl,
    };
    await source.admin.namespaces.setPolicy(namespace, "offloadPolicies", offload);
    await blocked("cannot copy the policy offloadPolicies");
    await target.admin.namespaces.setPolicy(namespace, "offloadPolicies", offload);
    await moved("--switch");
  });

  it("leave the type Exclusive to a namespace with transactions", async () => {
    await source.admin.namespaces.setPolicy(namespace, "subscriptionTypesEnabled", ["Shared"]);
    await blocked("cannot copy the policy subscriptionTypesEnabled");
    await moved("--switch", "--ignore-differences");
    expect(await target.admin.namespaces.getPolicy(namespace, "subscriptionTypesEnabled")).toEqual([]);
  });
});

describe("a later run of a move", () => {
  it("follows changed roles, and deleted properties and schemas", async () => {
    const { admin } = source;
    const owners = [`/admin/v2/namespaces/${namespace}`, path, `${path}/subscription/billing`];
    for (const owner of owners) await admin.request("PUT", `${owner}/properties`, { body: { a: "1", "b c": "2" } });
    await admin.schemas.post(topic, STRING);
    await admin.namespaces.setPolicy(namespace, "subscriptionAuthMode", "Prefix");
    await moved();
    await target.admin.request("PUT", `${path}/properties`, { body: { own: "3" } });
    await admin.request("DELETE", `${owners[0]}/property/b%20c`);
    await admin.request("DELETE", `${path}/properties`, { query: { key: "b c" } });
    await admin.request("PUT", `${owners[2]}/properties`, { body: {} });
    await admin.schemas.delete(topic);
    await admin.namespaces.setPolicy(namespace, "subscriptionAuthMode", "None");
    await admin.tenants.update("acme", { ...(await admin.tenants.get("acme")), adminRoles: ["bob"] });
    await moved("--switch");
    const properties = await Promise.all(owners.map((owner) => target.admin.request("GET", `${owner}/properties`)));
    expect(properties).toEqual([{ a: "1" }, { a: "1", own: "3" }, {}]);
    expect((await target.admin.tenants.get("acme")).adminRoles).toEqual(["bob"]);
    expect(await target.admin.namespaces.get(namespace)).toMatchObject({
      subscription_auth_mode: "None",
      schema_compatibility_strategy: "UNDEFINED",
    });
    await expect(target.admin.schemas.get(topic)).rejects.toMatchObject({ status: 404 });
  });

  it.runIf(runsAll)("names a replaced schema until the topic is copied again", async () => {
    await source.admin.schemas.post(topic, STRING);
    await moved();
    await source.admin.schemas.delete(topic);
    await source.admin.schemas.post(topic, { ...STRING, type: "INT32" });
    await blocked("only the target has 1 schema");
    await target.admin.topics.delete(topic, { force: true });
    await moved("--switch");
  });

  it.runIf(runsAll)(
    "starts again with a topic that was created again, but not with one that was loaded again",
    async () => {
      await send(source, topic, 1, 2);
      await moved();
      await source.admin.topics.unload(topic);
      expect(await moved()).not.toContain("start again");
      await source.admin.topics.delete(topic, { force: true });
      await send(source, topic, 3, 3);
      await moved("--switch");
      expect(
        await take(await target.client.subscribe({ topic, subscription: "new", initialPosition: "Earliest" }), 1),
      ).toEqual([3]);
    },
  );
});

describe("the result of a move", () => {
  it("names the administrators that an existing tenant lacks", async () => {
    await createNamespace(target, ["carol"]);
    await blocked("the adminRoles of the tenant lack alice");
    expect((await target.admin.tenants.get("acme")).adminRoles).toEqual(["carol"]);
  });

  it("has the acknowledgements of a Shared-only topic that ends with a delayed message", async () => {
    await source.admin.topics.setPolicy(topic, "subscriptionTypesEnabled", ["Shared"]);
    const producer = await source.client.createProducer({ topic });
    for (const data of ["1", "2"]) {
      await producer.send(data);
      await producer.send({ data: "late", deliverAfterMs: HOUR_MS });
    }
    const consumer = await source.client.subscribe({ ...billing, type: "Shared" });
    await take(consumer, 2);
    await consumer.close();
    await moved("--switch");
    expect((await target.admin.topics.stats(topic)).subscriptions.billing?.msgBacklog).toBe(2);
  });

  it.runIf(runsAll)("names a subscription with an open batch", async () => {
    const producer = await source.client.createProducer({ topic });
    await Promise.all(["1", "2", "3"].map((data) => producer.send(data)));
    expect(await moved("--json")).toMatch(/"leftOut".*within the batches that the subscription billing/s);
    await source.admin.subscriptions.skipAll(topic, "billing");
    expect(await moved("--json")).not.toContain("leftOut");
  });

  it.runIf(runsAll)("names a subscription that has not read the compacted ledger", async () => {
    await (await source.client.createProducer({ topic })).send({ key: "a", data: "1" });
    await source.admin.subscriptions.delete(topic, "billing");
    await compact(source, topic);
    await trim(source, topic);
    const consumer = await source.client.subscribe({ ...billing, readCompacted: true, initialPosition: "Earliest" });
    await blocked("with readCompacted, the subscription billing would miss 1 ");
    expect(await take(consumer, 1)).toEqual([1]);
    await consumer.close();
    await moved("--switch");
  });
});
