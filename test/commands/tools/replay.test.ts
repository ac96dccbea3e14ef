// What the command says, and its rare cases. `test/oracles/repairs.test.ts` checks what it repeats in generated clusters.
import { defineQueue } from "@pulsewire/client";
import { pause } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { inWorld } from "../../oracles/world.ts";

const MINUTE_MS = 60_000;
const said = (code, pattern) => ({ code, text: expect.stringMatching(pattern) });

/** Declares a test with a topic of four partitions, ten minutes after the minute 0. */
function test(name, body, settings = {}) {
  it(name, () =>
    inWorld(settings, async (world) => {
      const { admin, clock, command } = world;
      await admin.namespaces.setPolicy("public/default", "retention", {
        retentionTimeInMinutes: -1,
        retentionSizeInMB: -1,
      });
      await admin.topics.createPartitioned("orders", 4);
      await admin.subscriptions.create("orders", "billing");
      const startMs = clock.now() - 10 * MINUTE_MS;
      const at = (minute) => new Date(startMs + minute * MINUTE_MS).toISOString();
      const replay = (since, ...flags) => command(["replay", "orders", "-s", "billing", "--since", since, ...flags]);
      const publish = async (partition, ...minutes) => {
        for (const minute of minutes) {
          await using past = world.clientAt(Date.parse(at(minute)));
          await past.send(`orders-partition-${partition}`, `${minute}`);
        }
      };
      await body({ ...world, at, replay, publish, skipAll: () => admin.subscriptions.skipAll("orders", "billing") });
    }),
  );
}

test("suggests a time that drops nothing, also in the partitions that only an earlier time moves", async ({
  publish,
  replay,
  at,
}) => {
  // The backlogs of the partitions 0, 1 and 2 overlap in a chain. That of partition 3 ends before all of them.
  for (const [minute, partition] of [3, 2, 1, 2, 0, 1, 0].entries()) await publish(partition, minute);
  expect(await replay(at(6), "--yes")).toMatchObject(said(1, `drop 1 entry from before ${at(6)}.* --since ${at(1)} `));
});

test("keeps a waiting message that lies among older ones, because its producer's clock is ahead", async (s) => {
  await s.publish(0, 1);
  await s.skipAll();
  await s.publish(0, 9, 2, 2, 2, 2, 2, 6);
  expect(await s.replay(s.at(5), "--yes")).toMatchObject(
    said(0, /^This repeats 0 entries.*keeps its 7 entries.*\n.*out of order/),
  );
});

test("says where the stored messages start later than the time, and what can drop them", async (s) => {
  const { admin, at, replay } = s;
  const notes = async (since) => /or a chunk\.(.*) Add --yes/.exec((await replay(since)).text)[1];
  await s.publish(0, 1, 2, 5);
  await s.publish(1, 3, 8);
  await s.skipAll();
  expect(await notes(at(0))).toMatch(new RegExp(`^ The oldest stored message, from ${at(1)}, is later than that time`));
  expect(await notes(at(2.5))).toMatch(/^ In 3 of 4 partitions, no earlier message is stored/);
  expect([await notes(at(1)), await notes("Earliest")]).toEqual(["", ""]);
  await admin.namespaces.setPolicy("public/default", "messageTTL", 240);
  expect(await notes(at(8))).not.toMatch(/time to live|quota/);
  expect(await notes(at(5))).toContain("older than the topic's time to live of 4 min");
  await admin.topics.setBacklogQuota("orders", { limitSize: 100, limitTime: -1, policy: "producer_exception" });
  expect(await notes(at(8))).toContain("count against the topic's backlog quota");
});

test("delivers the messages again to a connected consumer, and names the partitions that a failure leaves", async (s) => {
  await s.publish(0, 1, 7);
  await s.publish(1, 8);
  await s.skipAll();
  const consumer = await s.client.subscribe({ topic: "orders", subscription: "billing", type: "Shared" });
  const intercept = ({ url, isWrite }, pass) =>
    isWrite && url.includes("partition-1") ? pause(s.clock, 100).then(() => new Response("", { status: 412 })) : pass();
  const run = await s.command(["replay", "orders", "-s", "billing", "--since", "4m", "--yes"], { intercept });
  expect(run).toMatchObject(said(1, /disconnected for a moment\.\n.*\nMoved 1 of 2 partitions/));
  expect((await consumer.receive()).text()).toBe("7");
});

test("says to stop the workers first only if there are several", async (s) => {
  await s.publish(0, 1, 7);
  await s.skipAll();
  const advises = async () => {
    await s.client.subscribe({ topic: "orders", subscription: "billing", type: "Key_Shared" });
    return (await s.replay("earliest")).text.includes("several workers, so stop them first");
  };
  expect([await advises(), await advises()]).toEqual([false, true]);
});

test("says why there is nothing to replay, and creates nothing", async ({
  admin,
  client,
  command,
  publish,
  replay,
}) => {
  expect(await replay("1m", "--yes")).toMatchObject(said(1, /stores no messages\. Only a retention/));
  await publish(0, 1, 2);
  expect(await replay("1m", "--yes")).toMatchObject(
    said(0, /found no message since .* relies on rising publish times/),
  );
  await client.subscribe({ topic: "orders-partition-0", subscription: "peek", subscriptionMode: "NonDurable" });
  await admin.topics.delete("orders-partition-3");
  for (const [topic, subscription, since, problem] of [
    ["orders", "billing", "2999-01-01", "is in the future"],
    ["orders", "billing", "2026-02-30", "--since must be earliest or a time"],
    ["order", "billing", "1h", "does not exist. Did you mean orders?"],
    ["orders", "biling", "1h", "has no subscription biling. Did you mean billing?"],
    ["orders", "peek", "1h", "`pulsewire topics orders --"],
    ["non-persistent://public/default/live", "billing", "1h", "a non-persistent topic stores no messages"],
    ["topic://public/default/payments", "billing", "1h", "scalable"],
  ]) {
    const run = await command(["replay", topic, "-s", subscription, "--since", since, "--yes"]);
    expect(run).toMatchObject({ code: 1, text: expect.stringContaining(problem), writes: [] });
  }
  expect(await admin.topics.list("public/default")).toHaveLength(3);
});

const backlogsOf = ({ admin }) =>
  Promise.all(
    [0, 1].map(async (n) => (await admin.topics.stats(`orders-partition-${n}`)).subscriptions.billing.msgBacklog),
  );

test("starts at the earliest message since the time in each partition, and says that times are out of order", async (s) => {
  await s.publish(0, 1, 6, 7, 2, 2, 2, 2, 8);
  await s.publish(1, 2, 9, 1, 1, 1, 1, 1);
  await s.skipAll();
  expect(await s.replay(s.at(5), "--yes")).toMatchObject(said(0, /repeats 13 entries.*\nWarning: .* out of order/));
  expect(await backlogsOf(s)).toEqual([7, 6]);
});

test("repeats what it can if the admin API does not show entries, and warns of the time to live", async (s) => {
  await s.publish(0, 1, 2, 6, 7);
  await s.publish(1, 3, 8);
  await s.skipAll();
  await s.admin.namespaces.setPolicy("public/default", "messageTTL", 240);
  const intercept = ({ url }, pass) => (url.includes("/examinemessage") ? new Response("", { status: 500 }) : pass());
  const run = await s.command(["replay", "orders", "-s", "billing", "--since", s.at(5), "--yes"], { intercept });
  expect(run).toMatchObject(said(0, /time to live.*\nWarning: The admin API did not show 6 entries/));
  expect(await backlogsOf(s)).toEqual([2, 1]);
});

/** Resolves with the subjects of the warnings of a replay. */
async function warningsOf({ command }, intercept) {
  const { text, writes } = await command(["replay", "orders", "-s", "billing", "--since", "earliest"], { intercept });
  expect(writes).toEqual([]);
  const subjects = {
    unload: "topics unload orders`",
    finish: "finish their backlog first",
    commits: "If a transaction",
  };
  return Object.keys(subjects).filter((subject) => text.includes(subjects[subject]));
}

test("warns of batches and of transactions only where Pulsar can leave out their messages", async (s) => {
  const join = (type) => s.client.subscribe({ topic: "orders", subscription: "billing", type });
  await s.publish(0, 1);
  await s.skipAll();
  expect(await warningsOf(s), "no backlog and no consumer").toEqual([]);
  const shared = await join("Key_Shared");
  expect(await warningsOf(s), "a consumer").toEqual(["unload"]);
  await shared.close();
  await s.publish(1, 2);
  expect(await warningsOf(s), "a backlog").toEqual(["unload"]);
  const denied = ({ url }, pass) => (url.includes("pendingAck") ? new Response("", { status: 403 }) : pass());
  expect(await warningsOf(s, denied), "an unknown state").toEqual(["finish", "commits"]);
  const failover = await join("Failover");
  expect(await warningsOf(s), "Failover").toEqual([]);
  const transaction = await s.client.newTransaction();
  await failover.acknowledge(await failover.receive(), { transaction });
  await transaction.commit();
  expect(await warningsOf(s), "a transaction in one partition").toEqual(["commits"]);
});

test(
  "has no such warning if the cluster has no transactions",
  async (s) => {
    await s.publish(0, 1);
    await s.skipAll();
    await s.publish(0, 2);
    expect(await warningsOf(s)).toEqual([]);
  },
  { transactionCoordinatorEnabled: false },
);

test("waits for a rate limit of the admin API, and moves each partition once", async (s) => {
  await s.publish(0, 1, 2, 6, 7);
  await s.publish(1, 3, 8);
  await s.skipAll();
  const served = new Map();
  const intercept = (_, pass) => {
    const second = Math.floor(s.clock.now() / 1000);
    served.set(second, (served.get(second) ?? 0) + 1);
    return served.get(second) > 2 ? new Response("", { status: 429 }) : pass();
  };
  const run = await s.command(["replay", "orders", "-s", "billing", "--since", s.at(5), "--yes"], { intercept });
  expect([run.code, run.text.includes("Warning"), await backlogsOf(s)]).toEqual([0, false, [2, 1]]);
  const refusing = () => new Response("", { status: 429 });
  expect(await s.command(["topics", "orders"], { intercept: refusing })).toMatchObject(said(1, "429"));
});

test("repeats the long delays of a queue too, unless that would drop a waiting one", async (s) => {
  const [jobs, delayed] = [defineQueue("jobs"), "jobs-workers-DELAYED"];
  const both = [jobs.name, delayed];
  const sendAt = async (minute, deliverAfterMs) => {
    await using past = s.clientAt(Date.parse(s.at(minute)));
    await past.send(jobs, "job", { deliverAfterMs });
  };
  const replay = (since) => s.command(["replay", "jobs", "-s", "workers", "--since", since, "--yes"]);
  const backlogs = () =>
    Promise.all(both.map(async (name) => (await s.admin.topics.stats(name)).subscriptions.workers.msgBacklog));
  for (const topic of both) await s.admin.subscriptions.create(topic, "workers");
  await sendAt(1, MINUTE_MS);
  await s.admin.subscriptions.skipAll(delayed, "workers");
  expect(await replay("earliest")).toMatchObject(said(0, /^This repeats 1 entry .*jobs-workers-DELAYED/));
  expect(await backlogs()).toEqual([0, 1]);

  await sendAt(5, 0);
  await sendAt(6, 0);
  await sendAt(7, MINUTE_MS);
  await s.admin.subscriptions.skipAll("jobs", "workers");
  expect(await replay(s.at(4))).toMatchObject(said(0, `do not repeat.*replay ${delayed} .*--since ${s.at(1)}`));
  expect(await backlogs()).toEqual([2, 2]);

  for (const topic of both) await s.admin.subscriptions.skipAll(topic, "workers");
  expect(await replay(s.at(4))).toMatchObject(said(0, "get 3 entries again"));
  expect(await backlogs()).toEqual([2, 1]);
});
