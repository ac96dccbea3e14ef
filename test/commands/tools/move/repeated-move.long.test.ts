import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { Changes } from "../../../../packages/tools/src/move/changes.ts";
import { readStates, readTopics } from "../../../../packages/tools/src/move/inventory.ts";
import { Report } from "../../../../packages/tools/src/move/report.ts";
import { connectSides, type Sides } from "../../../../packages/tools/src/move/sides.ts";
import { completeSubscriptions } from "../../../../packages/tools/src/move/subscriptions.ts";
import { finish, switchClients } from "../../../../packages/tools/src/move/switch-clients.ts";
import { killAll, spawnCli } from "../../../support/spawn-cli.ts";
import { runsAll } from "../../../support/suite-options.ts";
import { addressesOf, range, type Side, send, startSide, take } from "./move-fixture.ts";

const NAMESPACE = "public/default";
const ORDERS = `persistent://${NAMESPACE}/orders`;

let source: Side;
let target: Side;
beforeEach(async () => {
  [source, target] = await Promise.all([startSide("standalone"), startSide("standalone")]);
});
afterEach(async () => {
  await killAll();
  await source[Symbol.asyncDispose]();
  await target[Symbol.asyncDispose]();
});

const move = (...flags: string[]): Promise<[code: number, output: string]> =>
  runCli("move", ...addressesOf(source, target), ...flags);
const cancel = (): Promise<[code: number, output: string]> =>
  runCli("move", "--admin-url", source.cluster.adminUrl, "--cancel");
const entriesOf = async (topic: string): Promise<number> =>
  (await target.admin.topics.internalStats(topic)).numberOfEntries;

function connect(): Promise<Sides> {
  const options = {
    adminUrl: source.cluster.adminUrl,
    to: target.cluster.serviceUrl,
    toAdminUrl: target.cluster.adminUrl,
  };
  return connectSides(options, createNodeRuntime(), new Report({}));
}

/** Starts to move the clients, and interrupts the command when it waits for a consumer. */
async function interruptSwitch(): Promise<void> {
  const cli = spawnCli("move", ...addressesOf(source, target), "--switch");
  await expect.poll(() => cli.stderr).toContain("Waiting for 1 topics");
  await cli.stop("SIGKILL");
}

describe("a repeated move", () => {
  it("deletes and repeats nothing in the target if some clients already use it", async () => {
    const stuck = await source.client.subscribe({ topic: "stuck", subscription: "billing" });
    await send(source, "stuck", 1, 3);
    const orders = { topic: "orders", subscription: "billing" };
    const consumer = await source.client.subscribe(orders);
    await source.admin.subscriptions.create("orders", "batch", "earliest");
    await send(source, "orders", 1, 10);
    expect(await take(consumer, 10)).toEqual(range(1, 10));
    await interruptSwitch();

    await send(source, "orders", 11, 60);
    expect(await take(consumer, 50)).toEqual(range(11, 60));
    await consumer.close();
    // A job that already has the new URL.
    const batch = await target.client.subscribe({ topic: "orders", subscription: "batch" });
    expect(await take(batch, 30)).toEqual(range(1, 30));
    await batch.close();
    await target.admin.subscriptions.create("orders", "new", "latest");
    await target.admin.subscriptions.delete("stuck", "pulsewire-move");
    expect(await cancel()).toEqual([1, expect.stringContaining("clients already move to the target: public/default")]);
    expect(await move()).toEqual([0, expect.stringContaining("To move the others, add --switch")]);
    await source.admin.topics.delete("orders", { force: true });
    const moving = move("--switch");
    expect(await take(stuck, 3)).toEqual([1, 2, 3]);
    expect(await moving).toEqual([0, expect.stringContaining("All clients use")]);

    expect(await entriesOf("orders")).toBe(60);
    const { subscriptions } = await target.admin.topics.stats("orders");
    const backlogs = Object.entries(subscriptions).map(([name, { msgBacklog }]) => [name, msgBacklog]);
    expect(Object.fromEntries(backlogs)).toEqual({ billing: 0, batch: 30, new: 0 });
    // The command runs in a process of its own, which starts slowly on a busy machine.
  }, 180_000);

  it("copies topics and subscriptions that were created shortly before the clients moved", async () => {
    await send(source, "old", 1, 10);
    expect((await move())[0]).toBe(0);
    await using sides = await connect();
    const state = (await readStates(sides.source)).get(NAMESPACE);
    const namespaces = [{ name: NAMESPACE, state, topics: await readTopics(sides.source, NAMESPACE), otherTopics: [] }];
    await source.admin.topics.createPartitioned("fresh", 2);
    for (const topic of ["old", "fresh-partition-0", "fresh-partition-1"]) {
      await source.admin.subscriptions.create(topic, "billing", "earliest");
    }
    await source.admin.subscriptions.create("old", "idle", "latest");
    await send(source, "fresh", 1, 10);

    await switchClients(sides, new Changes(false, sides.report), namespaces);
    await finish(sides, namespaces);
    for (const topic of ["old", "fresh"]) {
      const consumer = await target.client.subscribe({ topic, subscription: "billing" });
      expect((await take(consumer, 10)).sort((a, b) => a - b)).toEqual(range(1, 10));
    }
    expect((await target.admin.subscriptions.list("old")).sort()).toEqual(["billing", "idle"]);
  });

  it("creates a subscription after the switch only if it has a backlog and the target still has its topic", async () => {
    await send(source, "orders", 1, 3);
    expect((await move())[0]).toBe(0);
    await source.admin.subscriptions.create("orders", "behind", "earliest");
    await source.admin.subscriptions.create("orders", "done", "latest");
    await using sides = await connect();
    await completeSubscriptions(sides, new Changes(false, sides.report), [ORDERS, `${ORDERS}-deleted`]);
    const { subscriptions } = await target.admin.topics.stats("orders");
    expect([subscriptions.behind?.msgBacklog, subscriptions.done]).toEqual([3, undefined]);
  });

  it.runIf(runsAll)("copies all messages again if a topic was deleted in the target", async () => {
    await send(source, "orders", 1, 10);
    await source.admin.subscriptions.create("orders", "billing", "earliest");
    expect((await move())[0]).toBe(0);
    await target.admin.topics.delete("orders", { force: true });
    await send(source, "orders", 11, 20);
    expect(await move()).toEqual([0, expect.stringContaining(`start again with ${ORDERS}`)]);
    expect(await take(await target.client.subscribe({ topic: "orders", subscription: "billing" }), 20)).toEqual(
      range(1, 20),
    );
    expect(await source.admin.topics.getPolicy("orders", "replication")).toBeUndefined();
  });

  it.runIf(runsAll)("keeps a topic that was deleted in the source if the target has messages of its own", async () => {
    for (const topic of ["orders", "old"]) await send(source, topic, 1, 5);
    expect((await move())[0]).toBe(0);
    await send(target, "orders", 6, 6);
    for (const topic of ["orders", "old"]) await source.admin.topics.delete(topic, { force: true });
    expect(await move()).toEqual([0, expect.stringContaining(`keep the topic ${ORDERS} in the target`)]);
    expect(await target.admin.topics.list(NAMESPACE)).toEqual([ORDERS]);
    expect(await entriesOf("orders")).toBe(6);
  });

  it("removes what the source has deleted, but nothing that a used copy needs", async () => {
    const retention = { retentionTimeInMinutes: 60, retentionSizeInMB: 10 };
    for (const topic of ["old", "watched", "split"]) await source.admin.topics.createPartitioned(topic, 1);
    for (const name of ["billing", "former"]) await source.admin.subscriptions.create("split", name);
    await source.admin.subscriptions.create("orders", "billing");
    for (const topic of ["orders", "split"]) await source.admin.topics.setPolicy(topic, "retention", retention);
    await source.admin.topics.grant("split", "app", ["consume"]);
    await source.admin.namespaces.grantOnSubscription(NAMESPACE, "billing", ["app", "former"]);
    expect((await move())[0]).toBe(0);
    await send(target, "orders", 1, 2);
    await target.client.subscribe({ topic: "watched", subscription: "new" });
    for (const topic of ["old", "watched"]) await source.admin.topics.deletePartitioned(topic, { force: true });
    await source.admin.topics.delete("orders", { force: true });
    await source.admin.topics.removePolicy("split", "retention");
    await source.admin.subscriptions.delete("split", "former");
    await source.admin.topics.revoke("split", "app");
    await source.admin.namespaces.revokeOnSubscription(NAMESPACE, "billing", "former");
    expect((await move())[0]).toBe(0);

    const { topics, namespaces } = target.admin;
    expect((await topics.listPartitioned(NAMESPACE)).sort()).toEqual(
      ["split", "watched"].map((name) => `persistent://${NAMESPACE}/${name}`),
    );
    expect((await target.admin.subscriptions.list("split")).sort()).toEqual(["billing", "pulsewire-move"]);
    expect([await topics.getPolicy("split", "retention"), await topics.permissions("split")]).toEqual([undefined, {}]);
    expect((await namespaces.get(NAMESPACE)).auth_policies).toMatchObject({
      subscription_auth_roles: { billing: ["app"] },
    });
    expect([
      (await topics.stats("orders")).subscriptions.billing?.msgBacklog,
      await topics.getPolicy("orders", "retention"),
    ]).toEqual([2, retention]);
  });

  it("neither resets a subscription with consumers in the target, nor replaces their topic", async () => {
    await source.admin.subscriptions.create("orders", "billing");
    await send(source, "orders", 1, 3);
    await using original = await source.client.subscribe({
      topic: "orders",
      subscription: "billing",
      ackReceiptEnabled: true,
    });
    await original.receive(5000);
    await take(original, 1);
    expect((await move())[0]).toBe(0);
    const early = await target.client.subscribe({ topic: "orders", subscription: "billing", ackReceiptEnabled: true });
    expect(await take(early, 1)).toEqual([1]);
    await take(original, 1);
    await original.close();
    await move();
    const { cursors } = await target.admin.topics.internalStats("orders");
    expect(cursors.billing).toMatchObject({
      markDeletePosition: expect.stringMatching(/:1$/),
      individuallyDeletedMessages: "[]",
    });

    await source.admin.topics.delete("orders", { force: true });
    await send(source, "orders", 4, 4);
    expect(await move()).toEqual([1, expect.stringContaining("but its copy may be in use")]);
    expect(await entriesOf("orders")).toBeGreaterThanOrEqual(3);
  });

  it.runIf(runsAll)(
    "copies more than 1000 acknowledgements after a gap, and keeps a copy that is too long to examine",
    async () => {
      const consumer = await source.client.subscribe({ topic: "orders", subscription: "billing" });
      await send(source, "orders", 1, 500);
      await send(source, "orders", 501, 1003);
      await consumer.receive(5000);
      await take(consumer, 1001);
      await consumer.close();
      expect((await move())[0]).toBe(0);
      const copy = await target.client.subscribe({ topic: "orders", subscription: "billing" });
      expect(await take(copy, 2)).toEqual([1, 1003]);
      await copy.close();
      await source.admin.topics.delete("orders", { force: true });
      expect(await move()).toEqual([0, expect.stringContaining(`keep the topic ${ORDERS} in the target`)]);
    },
  );

  it.runIf(runsAll)("adds partitions that a topic got in the source since the last run", async () => {
    await source.admin.topics.createPartitioned("orders", 2);
    await source.client.subscribe({ topic: "orders", subscription: "billing" });
    expect((await move())[0]).toBe(0);
    await source.admin.topics.updatePartitions("orders", 3);
    await send(source, "orders", 1, 9);
    expect((await move())[0]).toBe(0);
    expect(await target.admin.topics.partitions("orders")).toBe(3);
    const consumer = await target.client.subscribe({ topic: "orders", subscription: "billing" });
    expect((await take(consumer, 9)).sort((a, b) => a - b)).toEqual(range(1, 9));
  });
});

describe("a cancelled move", () => {
  it("ends the replication, and the next move copies all messages", async () => {
    for (const topic of ["own", "plain"]) {
      await send(source, topic, 1, 10);
      await source.admin.subscriptions.create(topic, "billing", "earliest");
    }
    await source.admin.topics.setPolicy("own", "replication", ["standalone"]);
    expect((await move())[0]).toBe(0);
    // Topics that are not loaded still remember what they have sent.
    await source.admin.namespaces.unload(NAMESPACE);
    expect(await cancel()).toEqual([0, expect.stringContaining("The target keeps its copies")]);
    expect(await source.admin.topics.getPolicy("own", "replication")).toEqual(["standalone"]);
    expect(await source.admin.namespaces.getPolicy(NAMESPACE, "replication")).toEqual(["standalone"]);
    expect(await source.admin.brokers.dynamicConfiguration()).toEqual({});
    for (const topic of ["own", "plain"]) {
      expect((await source.admin.topics.stats(topic)).replication).toEqual({});
      expect(Object.keys((await source.admin.topics.internalStats(topic)).cursors)).toEqual(["billing"]);
    }
    expect(await cancel()).toEqual([0, "No namespace is being copied."]);

    expect(await move()).toEqual([1, expect.stringContaining("already has messages in the target")]);
    for (const topic of ["own", "plain"]) await target.admin.topics.delete(topic, { force: true });
    expect((await move())[0]).toBe(0);
    expect([await entriesOf("own"), await entriesOf("plain")]).toEqual([10, 10]);
  });
});

it.runIf(runsAll)("cancels one namespace, while another one goes on to its target from the first message", async () => {
  await source.admin.namespaces.create("public/other");
  expect((await move())[0]).toBe(0);
  await runCli("move", "--admin-url", source.cluster.adminUrl, "--cancel", "--namespaces", "public/other");
  expect(await source.admin.namespaces.getPolicy("public/other", "replication")).toEqual(["standalone"]);
  expect(await source.admin.brokers.dynamicConfiguration()).toEqual({ replicationStartAt: "earliest" });
  await using third = await startSide("third");
  expect(await runCli("move", ...addressesOf(source, third))).toEqual([
    1,
    expect.stringContaining(`${NAMESPACE} is already being copied`),
  ]);
});

describe("the move command", () => {
  it("changes nothing if --to is another URL of the source", async () => {
    await send(source, "orders", 1, 3);
    const [serviceUrl, adminUrl] = [source.cluster.serviceUrl, source.cluster.adminUrl].map((url) =>
      url.replace("127.0.0.1", "localhost"),
    ) as [string, string];
    expect(serviceUrl).not.toBe(source.cluster.serviceUrl);
    const flags = ["--admin-url", source.cluster.adminUrl, "--to", serviceUrl, "--to-admin-url", adminUrl, "--switch"];
    const [code, output] = await runCli("move", ...flags);
    expect([code, output]).toEqual([1, expect.stringContaining("the source and the target are the same cluster")]);
    expect(await source.admin.clusters.list()).toEqual(["standalone"]);
    expect((await source.admin.namespaces.get(NAMESPACE)).properties ?? {}).toEqual({});
    await send(source, "orders", 4, 4);
  });

  it.each([
    [["--cancel", "--switch"], "option '--cancel' cannot be used with option '--switch'"],
    [["--switch"], "required option '--to <url>' not specified"],
  ])("rejects %j", async (flags, message) => {
    expect(await runCli("move", ...flags)).toEqual([1, expect.stringContaining(message)]);
  });
});
