import { Writable } from "node:stream";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { expect, it, vi } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { type RunningCluster, startRunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";
import { runTail } from "../../../../packages/tools/src/messages/run-tail.ts";
import { Terminal } from "./messages-fixture.ts";

const terminal = new Terminal();

async function sendTo({ serviceUrl }: RunningCluster, texts: readonly string[]): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const producer = await client.createProducer({ topic: "k" });
  for (const text of texts) await producer.send(text);
}

it("fails if the messages that the filter rejects block a Shared subscription", async () => {
  const { adminUrl } = terminal.cluster;
  await terminal.admin.namespaces.create("public/limited");
  await terminal.admin.request("POST", "/admin/v2/namespaces/public/limited/maxUnackedMessagesPerConsumer", {
    body: 10,
  });
  const topic = "public/limited/haystack";
  const subscriptions = ["ending", "following", "without-admin"];
  for (const name of subscriptions) await terminal.admin.subscriptions.create(topic, name);
  const messages = [...Array.from({ length: 200 }, () => "hay"), "needle"].map((data) => ({ data }));
  await terminal.produce({ topic, batchingEnabled: false }, messages);
  const shared = { filter: "needle", subscriptionType: "Shared" } as const;
  const output = new Writable({ write: (_, __, done) => done() });
  const codes = await Promise.all([
    terminal.run(topic, { ...shared, subscription: "ending", adminUrl, untilEnd: true }, output),
    terminal.run(topic, { ...shared, subscription: "following", adminUrl }, output),
    terminal.run(topic, { ...shared, subscription: "without-admin", untilEnd: true }, output),
  ]);
  expect(codes).toEqual([1, 1, 1]);
  expect(terminal.errors.filter((line) => /stopped delivering.* filter has rejected \d+/.test(line))).toHaveLength(2);
  expect(terminal.errors.join()).toMatch(/not delivered the last message.* --admin-url.* can block a consumer/);
  const stats = await terminal.admin.topics.stats(topic);
  expect(subscriptions.map((name) => stats.subscriptions[name]?.msgBacklog)).toEqual([201, 201, 201]);
  expect(await terminal.tail(topic, { filter: "needle", subscription: "ending", adminUrl })).toEqual(["needle"]);
});

it("reaches the end of a subscription whose last message is delayed", async () => {
  const topic = await terminal.topic();
  await terminal.produce({ topic }, [{ data: "now" }, { data: "later", deliverAfterMs: 3_600_000 }]);
  const { adminUrl } = terminal.cluster;
  expect(await terminal.tail(topic, { subscription: "keep", subscriptionType: "Shared", adminUrl })).toEqual(["now"]);
});

it("refuses a misspelled subscription, and announces a new one", async () => {
  const [topic, { adminUrl }] = [await terminal.topic(2), terminal.cluster];
  await expect(terminal.tail(topic, { subscription: "kep", adminUrl })).rejects.toThrow(
    "has no subscription kep. Did you mean keep? To create it, add --create-subscription",
  );
  expect(await terminal.admin.subscriptions.list(topic)).toEqual(["keep"]);
  terminal.errors.length = 0;
  await terminal.tail(topic, { subscription: "keep", adminUrl });
  await terminal.tail(topic, { subscription: "kep", adminUrl, createSubscription: true });
  await terminal.tail(topic, { subscription: "audit", adminUrl });
  await terminal.tail(topic, { subscription: "blind" });
  expect(terminal.errors).toEqual([
    expect.stringMatching(
      /^Created the subscription kep .*`pulsewire admin --.+ topics unsubscribe topic-\d+ --subscription kep`/,
    ),
    expect.stringMatching(/^Created the subscription audit /),
    expect.stringMatching(/^If .* had no subscription blind, it has one now/),
  ]);
});

it.each([
  { stored: [], before: ["a1", "a2", "a3"], later: ["b1", "b2", "b3", "c"] },
  { stored: [], before: ["a1", "a2", "a3"], later: ["b1"] },
  { stored: ["old1", "old2"], before: [], later: ["b1", "b2", "b3"] },
])("prints $later after a restart that has lost $stored and $before", async ({ stored, before, later }) => {
  const first = await startRunningCluster();
  await sendTo(first, stored);
  const lines: string[] = [];
  const output = new Writable({
    write(chunk, _, done) {
      lines.push(...String(chunk).trim().split("\n"));
      done();
    },
  });
  const options = { url: first.serviceUrl, count: String(before.length + later.length) };
  const tailing = runTail(["k"], options, createNodeRuntime(), output);
  await vi.waitUntil(() => terminal.errors.length > 0, 10_000);
  await sendTo(first, before);
  await vi.waitUntil(() => lines.length === before.length, 10_000);
  await first.close();
  await using second = await startRunningCluster({ port: Number(new URL(first.serviceUrl).port) });
  await sendTo(second, later);
  expect([await tailing, lines]).toEqual([0, [...before, ...later]]);
});

it.each([
  ["2.10", "partitioned"],
  ["2.10", "non-partitioned"],
  ["3.2", "partitioned"],
  ["3.2", "non-partitioned"],
] as const)(
  "creates no topic on Pulsar %s, whose lookups create %s ones",
  async (pulsarVersion, allowAutoTopicCreationType) => {
    await using cluster = await startRunningCluster({ pulsarVersion, settings: { allowAutoTopicCreationType } });
    const target = ["--url", cluster.serviceUrl, "--admin-url", cluster.adminUrl];
    for (const topic of ["typo", "typo-partition-0", "__typo", "non-persistent://public/default/typo"]) {
      for (const args of [
        ["tail", topic],
        ["tail", topic, "-s", "s", "--acknowledge"],
        ["topics", topic],
        ["dead-letters", topic, "s"],
      ]) {
        expect(await runCli(...args, ...target), args.join(" ")).toEqual([
          1,
          expect.stringContaining("does not exist"),
        ]);
      }
    }
    const { topics } = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
    const lists = (["persistent", "non-persistent"] as const).flatMap((domain) => [
      topics.list("public/default", domain),
      topics.listPartitioned("public/default", domain),
    ]);
    expect((await Promise.all(lists)).flat().filter((name) => name.includes("typo"))).toEqual([]);
  },
);
