import { createNodeRuntime } from "@pulsewire/runtime/node";
import { Changes } from "@pulsewire/tools/move/changes";
import { readStates, readTopics } from "@pulsewire/tools/move/inventory";
import { Report } from "@pulsewire/tools/move/report";
import { connectSides } from "@pulsewire/tools/move/sides";
import { finish, switchClients } from "@pulsewire/tools/move/switch-clients";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { killAll, runCli, spawnCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { runsAll } from "../../suite.ts";
import { addressesOf, range, type Side, send, startSide, take } from "./move-fixture.ts";

const NAMESPACE = "public/default";
const ORDERS = `persistent://${NAMESPACE}/orders`;

let source: Side;
let target: Side;
beforeEach(async () => {
  [source, target] = await Promise.all([startSide("standalone"), startSide("standalone")]);
});
afterEach(async () => {
  killAll();
  await source[Symbol.asyncDispose]();
  await target[Symbol.asyncDispose]();
});

const move = (...flags: string[]): Promise<[code: number, output: string]> =>
  runCli("move", ...addressesOf(source, target), ...flags);
const cancel = (): Promise<[code: number, output: string]> =>
  runCli("move", "--admin-url", source.cluster.adminUrl, "--cancel");
const entriesOf = async (topic: string): Promise<number> =>
  (await target.admin.topics.internalStats(topic)).numberOfEntries;

/** Starts to move the clients, and interrupts the command when it waits for a consumer. */
async function interruptSwitch(): Promise<void> {
  const cli = spawnCli("move", ...addressesOf(source, target), "--switch");
  await expect.poll(() => cli.errors()).toContain("Waiting for 1 topics");
  cli.child.kill("SIGKILL");
  await cli.exit;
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
    const [, adminUrl, , to, , toAdminUrl] = addressesOf(source, target) as [
      string,
      string,
      string,
      string,
      string,
      string,
    ];
    await using sides = await connectSides({ adminUrl, to, toAdminUrl }, createNodeRuntime(), new Report({}));
    const state = (await readStates(sides.source)).get(NAMESPACE);
    const namespaces = [{ name: NAMESPACE, state, topics: await readTopics(sides.source, NAMESPACE) }];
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
