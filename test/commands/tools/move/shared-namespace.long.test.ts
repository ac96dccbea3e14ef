import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { addressesOf, type Side, send, startSide } from "./move-fixture.ts";

const SPACE = "public/default";
const THEIRS = `persistent://${SPACE}/invoices`;
const STRATEGY = "schemaCompatibilityStrategy";
const DELAYS = { active: true, tickTime: 1000, maxDeliveryDelayInMillis: 60_000 };
let source: Side;
let target: Side;
beforeEach(async () => {
  [source, target] = await Promise.all([startSide("old"), startSide("new")]);
  await source.admin.topics.createPartitioned("clicks", 3);
  await source.admin.subscriptions.create("clicks", "counter");
  await send(source, "clicks", 1, 5);
});
afterEach(async () => {
  await source[Symbol.asyncDispose]();
  await target[Symbol.asyncDispose]();
});

const move = (...flags: string[]): Promise<[code: number, output: string]> =>
  runCli("move", ...addressesOf(source, target), ...flags);

async function moved(...flags: string[]): Promise<void> {
  expect(await move(...flags)).toEqual([0, expect.stringContaining("found no difference")]);
}

/** Expects a refusal that leaves both namespaces and the target's topics as they are. Resolves with its text. */
async function refusal(...flags: string[]): Promise<string> {
  const state = (): Promise<unknown> =>
    Promise.all([
      source.admin.namespaces.get(SPACE),
      target.admin.namespaces.get(SPACE),
      target.admin.topics.list(SPACE),
    ]);
  const before = await state();
  const [code, output] = await move(...flags);
  expect([code, output]).toEqual([1, expect.stringMatching(/^Nothing was changed/)]);
  expect(await state()).toEqual(before);
  return output;
}

describe("a move into a namespace with other topics", { timeout: 120_000 }, () => {
  it.each([
    [THEIRS, `persistent/${SPACE}/invoices/partitions`, 3],
    [`non-persistent://${SPACE}/prices`, `non-persistent/${SPACE}/prices`, undefined],
    [`non-persistent://${SPACE}/clicks`, `non-persistent/${SPACE}/clicks/partitions`, 2],
    [`topic://${SPACE}/views`, `scalable/${SPACE}/views`, undefined],
    [`persistent://${SPACE}/__mine`, `persistent/${SPACE}/__mine`, undefined],
  ])("protects %s", async (name, path, body) => {
    await target.admin.request("PUT", `/admin/v2/${path}`, { body });
    await source.admin.namespaces.setPolicy(SPACE, "maxConsumersPerTopic", 1);
    expect(await refusal("--switch", "--ignore-differences")).toContain(`also for ${name}, which`);
  });

  it("accepts equal values and added permissions, and never changes the namespace's policies", async () => {
    await target.admin.topics.create(THEIRS);
    for (const { admin } of [source, target]) {
      await admin.namespaces.setPolicy(SPACE, "messageTTL", 3600);
      await admin.namespaces.setPolicy(SPACE, "delayedDelivery", DELAYS);
      await admin.namespaces.setPolicy(SPACE, STRATEGY, "FULL");
    }
    await source.admin.namespaces.grant(SPACE, "shop", ["consume"]);
    await source.admin.topics.setPolicy("clicks", STRATEGY, "ALWAYS_COMPATIBLE");
    for (const type of ["int", "string"]) {
      const schema = JSON.stringify({ type: "record", name: "Click", fields: [{ name: "id", type }] });
      await source.admin.schemas.post("clicks", { type: "AVRO", schema, properties: {} });
    }
    await source.admin.topics.removePolicy("clicks", STRATEGY);
    const policies = async (): Promise<object> => ({ ...(await target.admin.namespaces.get(SPACE)), auth_policies: 0 });
    const before = await policies();
    for (const flags of [[], [], ["--switch"]]) {
      await moved(...flags);
      expect(await policies()).toEqual(before);
    }
    expect(await target.admin.schemas.list("clicks")).toHaveLength(2);
    expect(await target.admin.topics.getPolicy("clicks", STRATEGY)).toBeFalsy();
    expect(await target.admin.request("GET", `/admin/v2/persistent/${SPACE}/clicks/properties`)).toEqual({});
  });

  it("adds a role to a subscription's name that the target has already reserved", async () => {
    await target.admin.subscriptions.create(THEIRS, "counter");
    await source.admin.namespaces.grantOnSubscription(SPACE, "counter", ["shop"]);
    await target.admin.namespaces.grantOnSubscription(SPACE, "counter", ["accounting"]);
    await moved();
    expect(await target.admin.namespaces.subscriptionPermissions(SPACE)).toEqual({ counter: ["accounting", "shop"] });
  });

  it("takes neither its own copies nor system topics for those of others", async () => {
    await source.admin.topics.create("temporary");
    await source.admin.topics.setPolicy("clicks", "maxConsumers", 9);
    await moved();
    await source.admin.topics.delete("temporary", { force: true });
    await source.admin.namespaces.setPolicy(SPACE, "messageTTL", 3600);
    await moved("--switch");
    expect(await target.admin.namespaces.getPolicy(SPACE, "messageTTL")).toBe(3600);
  });

  it("keeps a copied policy for a topic that has appeared since the last run", async () => {
    const retention = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };
    await source.admin.namespaces.setPolicy(SPACE, "retention", retention);
    await source.admin.namespaces.setPolicy(SPACE, "delayedDelivery", { ...DELAYS, maxDeliveryDelayInMillis: 0 });
    await moved();
    await target.admin.topics.create(THEIRS);
    await moved();
    expect(await target.admin.namespaces.getPolicy(SPACE, "delayedDelivery")).toMatchObject({ active: true });
    await source.admin.namespaces.removePolicy(SPACE, "retention");
    expect(await refusal()).toContain(`would remove the policy retention of ${SPACE}, also for ${THEIRS}`);
    await target.admin.namespaces.removePolicy(SPACE, "retention");
    await moved();
  });

  it.each([true, false])("continues a switch by what the namespace was at its start: shared=%s", async (isShared) => {
    await moved();
    const state = JSON.stringify({ stage: "switching", target: "new", isShared });
    await source.admin.namespaces.setPolicy(SPACE, "properties", { "pulsewire-move": state });
    await target.admin.topics.create(THEIRS);
    await source.admin.namespaces.setPolicy(SPACE, "maxProducersPerTopic", 2);
    expect((await move("--switch"))[0]).toBe(isShared ? 1 : 0);
    expect(await target.admin.namespaces.getPolicy(SPACE, "maxProducersPerTopic")).toBe(isShared ? undefined : 2);
  });
});
