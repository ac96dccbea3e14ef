// Compares the whole log of a cluster, with the time of each line.
import { CommandType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { createTestRuntime, ProtocolClient } from "../broker/connection/protocol-client-fixture.ts";
import { startRunningCluster } from "./running-cluster.ts";

async function start(options) {
  const runtime = createTestRuntime();
  const lines = [];
  const write = (level) => (text) =>
    lines.push(
      `${Math.floor(runtime.clock.monotonicMs() / 1000)} s ${level} ${text.replaceAll("persistent://public/default/", "")}`,
    );
  const logger = { debug: () => undefined, info: write("info"), warn: write("warn"), error: write("error") };
  const cluster = await startRunningCluster({ runtime, logger, ...options });
  const request = (method, path, body) =>
    runtime.network.fetch(new Request(`${cluster.adminUrl}${path}`, { method, body: JSON.stringify(body) }));
  const ask = async (method, path, body) => {
    const response = await request(method, `/admin/v2/persistent/public/default${path}`, body);
    expect(response.status, path).toBeLessThan(300);
    return response;
  };
  /** Creates a topic with subscriptions and messages. */
  const fill = async (topic, subscriptions, count) => {
    await ask("PUT", `/${topic}`);
    for (const name of subscriptions) await ask("PUT", `/${topic}/subscription/${name}`, "earliest");
    const messages = Array.from({ length: count }, (_, i) => ({ payload: "x".repeat(100), key: `${i % 2}` }));
    await request("POST", `/topics/persistent/public/default/${topic}`, { messages });
  };
  const after = (seconds) => runtime.clock.advance(seconds * 1000).then(() => lines.splice(0));
  return { runtime, cluster, request, ask, fill, after, [Symbol.asyncDispose]: () => cluster.close() };
}

it("the sweep applies each policy to an unloaded topic when it is due, and measures what remains", async () => {
  const settings = {
    defaultRetentionTimeInMinutes: -1,
    defaultRetentionSizeInMB: -1,
    messageExpiryCheckIntervalInMinutes: 1,
    retentionCheckIntervalInSeconds: 30,
    subscriptionExpiryCheckIntervalInMinutes: 1,
  };
  await using s = await start({ bookies: 2, settings });
  const retention = (retentionTimeInMinutes) => ({ retentionTimeInMinutes, retentionSizeInMB: -1 });
  const inactive = {
    inactiveTopicDeleteMode: "delete_when_subscriptions_caught_up",
    maxInactiveDurationSeconds: 200,
    deleteWhileInactive: true,
  };
  const topics = [
    ["expiring", ["a", "b"], 4, "messageTTL?messageTTL=100"],
    ["young", ["a"], 3, "messageTTL?messageTTL=1000"],
    ["old", [], 5, "retention", retention(2)],
    ["needed", ["a"], 6, "retention", retention(2)],
    ["evicted", ["a"], 8, "backlogQuota", { limitSize: 500, policy: "consumer_backlog_eviction" }],
    ["inactive", [], 0, "inactiveTopicPolicies", inactive],
    ["behind", ["a"], 1, "inactiveTopicPolicies", inactive],
  ];
  for (const [topic, subscriptions, count, policy, value] of topics) {
    await s.fill(topic, subscriptions, count);
    await s.ask("PUT", `/${topic}/unload`);
    await s.ask("POST", `/${topic}/${policy}`, value);
    if (topic === "expiring") await s.ask("POST", "/expiring/subscription/b/skip/1");
    await s.ask("PUT", `/${topic}/unload`);
  }
  await s.after(0);
  expect(await s.after(320)).toMatchInlineSnapshot(`
    [
      "70 s info The sweep deleted from evicted: 4 entries of the backlog of a.",
      "130 s info The sweep deleted from expiring: 4 entries of the backlog of a; 3 entries of the backlog of b.",
      "130 s info The sweep deleted from old: 5 entries beyond the retention.",
      "250 s info The sweep deleted the inactive topic inactive.",
    ]
  `);
  const metrics = await (await s.request("GET", "/metrics/")).text();
  const measured = [
    ...metrics.matchAll(
      /^pulsar_(subscription_back_log|storage_size|storage_logical_size)\{.*default\/([a-z]+)"(?:,subscription="(\w+)")?\} (\d+)$/gm,
    ),
  ];
  expect(measured.map((match) => match.slice(1).filter(Boolean).join(" ")).sort()).toMatchInlineSnapshot(`
    [
      "storage_logical_size behind 149",
      "storage_logical_size evicted 1192",
      "storage_logical_size expiring 596",
      "storage_logical_size needed 894",
      "storage_logical_size old 0",
      "storage_logical_size young 447",
      "storage_size behind 298",
      "storage_size evicted 2384",
      "storage_size expiring 1192",
      "storage_size needed 1788",
      "storage_size old 0",
      "storage_size young 894",
      "subscription_back_log behind a 1",
      "subscription_back_log evicted a 4",
      "subscription_back_log expiring a 0",
      "subscription_back_log expiring b 0",
      "subscription_back_log needed a 6",
      "subscription_back_log young a 3",
    ]
  `);
  expect(topics.filter(([topic]) => s.cluster.brokers[0].topics.holds(`persistent://public/default/${topic}`))).toEqual(
    [],
  );
});

it("the log has the beginning and the end of each trouble of a topic", async () => {
  const settings = {
    managedLedgerMaxEntriesPerLedger: 4,
    managedLedgerMinLedgerRolloverTimeMinutes: 0,
    managedLedgerMaxUnackedRangesToPersist: 1,
    keepAliveIntervalSeconds: 3600,
  };
  await using s = await start({ bookies: 1, settings });
  await s.fill("pinned", ["stuck", "slow", "done"], 7);
  await s.ask("POST", "/pinned/subscription/stuck/skip/2");
  await s.ask("POST", "/pinned/subscription/done/skip_all");
  for (const [topic, type, quota] of [
    ["large", "destination_storage", { limitSize: 200, policy: "producer_exception" }],
    ["old", "message_age", { limitTime: 70, policy: "producer_exception" }],
    ["evicted", "destination_storage", { limitSize: 320, policy: "consumer_backlog_eviction" }],
  ]) {
    await s.fill(topic, ["s"], 5);
    await s.ask("POST", `/${topic}/backlogQuota?backlogQuotaType=${type}`, quota);
  }
  // The ledgers of this topic are larger than its quota, but its backlog is not.
  await s.fill("read", ["s"], 3);
  await s.ask("POST", "/read/subscription/s/skip/2");
  await s.ask("POST", "/read/backlogQuota", { limitSize: 200, policy: "producer_exception" });
  const client = await ProtocolClient.connect(s.runtime, s.cluster.serviceUrl);
  await s.fill("holes", ["s"], 6);
  await client.consumer("holes", 1);
  const ids = [];
  for (let i = 0; i < 6; i++) ids.push((await client.next(CommandType.MESSAGE)).messageId);
  client.send(CommandType.ACK, { consumerId: 1, ackType: 0, messageId: [ids[1], ids[3], ids[5]] });
  await s.after(0);
  const lines = await s.after(305);
  for (const path of [
    "large/subscription/s/skip_all",
    "old/subscription/s/skip_all",
    "holes/subscription/s/skip_all",
    "pinned/subscription/slow/skip/1",
  ])
    await s.ask("POST", `/${path}`);
  expect([...lines, ...(await s.after(320))]).toMatchInlineSnapshot(`
    [
      "10 s warn Subscription "s" of "holes" has too many ack holes. A restart loses the acknowledged ranges beyond managedLedgerMaxUnackedRangesToPersist.",
      "10 s warn Topic "large" exceeds its backlog quota. It has 745 bytes, and the limit is 200.",
      "10 s warn Topic "evicted" exceeds its backlog quota. It has 745 bytes, and the limit is 320.",
      "120 s warn Topic "old" exceeds its backlog quota. A message is older than 70 s.",
      "180 s info Ended after 170 s: Topic "evicted" exceeds its backlog quota.",
      "310 s info Ended after 300 s: Subscription "s" of "holes" has too many ack holes.",
      "310 s info Ended after 300 s: Topic "large" exceeds its backlog quota.",
      "360 s info Ended after 240 s: Topic "old" exceeds its backlog quota.",
      "610 s warn Subscription "stuck" of "pinned" pins storage. Message 0:2 has been unacknowledged for 10 minutes or more, and keeps all later ledgers.",
    ]
  `);
});

it("the log has the beginning and the end of each failure of a node", async () => {
  await using s = await start({ brokers: 2, bookies: 3, zones: 2, ensembleSize: 2 });
  const { faults } = s.cluster;
  await s.fill("t", ["s"], 2);
  await s.after(15);
  const lines = [];
  const pause = faults.bookie(0).pause();
  lines.push(...(await s.after(10)));
  pause[Symbol.dispose]();
  lines.push(...(await s.after(10)));
  for (const node of [faults.bookie(1), faults.bookie(2), faults.broker(1)]) await node.kill();
  lines.push(...(await s.after(60)));
  for (const node of [faults.bookie(1), faults.bookie(2), faults.broker(1)]) await node.restart();
  lines.push(...(await s.after(60)));
  expect(lines).toMatchInlineSnapshot(`
    [
      "20 s warn Bookie 127.0.0.1:3181 is slow or does not answer. Broker broker-0 waited more than 400 ms for an answer.",
      "30 s info Ended after 10 s: Bookie 127.0.0.1:3181 is slow or does not answer.",
      "40 s warn Bookie 127.0.0.1:3182 is slow or does not answer. Broker broker-0 waited more than 400 ms for an answer.",
      "40 s warn Bookie 127.0.0.1:3183 is slow or does not answer. Broker broker-0 waited more than 400 ms for an answer.",
      "60 s warn Bookie 127.0.0.1:3182 is lost. Its metadata session expired. New ledgers do not use it.",
      "60 s warn Zone /zone-1 is lost. Its bookies: 127.0.0.1:3182.",
      "60 s warn Ledgers are under-replicated. Auto-recovery copies their entries once it has an intact copy and a bookie for them.",
      "60 s warn Bookie 127.0.0.1:3183 is lost. Its metadata session expired. New ledgers do not use it.",
      "60 s warn Not enough bookies for ledgers that need 2. Writable bookies: 1 of 3.",
      "60 s warn Broker broker-1 is lost. Its metadata session expired. The next owners of its topics fence their ledgers.",
      "65 s error ReadFailed: cannot read entry 0 of ledger 0: bookie 127.0.0.1:3182 did not respond, bookie 127.0.0.1:3183 did not respond",
      "95 s info Ended after 35 s: Bookie 127.0.0.1:3182 is lost.",
      "95 s info Ended after 35 s: Zone /zone-1 is lost.",
      "95 s info Ended after 35 s: Not enough bookies for ledgers that need 2.",
      "95 s info Ended after 35 s: Bookie 127.0.0.1:3183 is lost.",
      "95 s info Ended after 35 s: Broker broker-1 is lost.",
      "100 s info Ended after 60 s: Bookie 127.0.0.1:3182 is slow or does not answer.",
      "100 s info Ended after 60 s: Bookie 127.0.0.1:3183 is slow or does not answer.",
      "110 s info Ended after 50 s: Ledgers are under-replicated.",
    ]
  `);
});
