// What the command says and returns. `test/oracles/apply.test.ts` checks what it does to generated clusters.
import { defineQueue, defineSubscription, defineTopic, int32Schema, jsonSchema, stringSchema } from "@pulsewire/client";
import { expect, it, vi } from "vitest";
import { z } from "zod";
import { useHostedModules } from "../../../oracles/hosted-modules.ts";
import { inWorld } from "../../../oracles/world.ts";

const host = useHostedModules();
const owned = (name, setup = {}, schema = undefined) => defineTopic(name, { setup, schema });
const subscribed = (topic, subscription, options = {}) => defineSubscription({ topic, subscription, ...options });
const LIVE = { retention: { retentionTimeInMinutes: 0, retentionSizeInMB: 0 } };
const said = (code, pattern) => ({ code, text: expect.stringMatching(pattern) });
const status = (code) => Response.json({ reason: "on purpose" }, { status: code });
/** Answers the writes to a path with a status, after `meanwhile`. */
const refusing = (part, code, meanwhile = () => undefined) => ({
  intercept: async ({ url, isWrite }, pass) => {
    if (!isWrite || !url.includes(part)) return pass();
    await meanwhile();
    return status(code);
  },
});

function test(name, body, settings = {}) {
  it(name, () =>
    inWorld(settings, (world) =>
      body({
        ...world,
        apply: (all, flags = [], user = {}) => world.command(["apply", host("shop", all), ...flags], user),
      }),
    ),
  );
}

test("prints its plan, asks only for the marked steps, and counts its changes", async ({
  apply,
  admin,
  client,
  adminUrl,
}) => {
  await admin.subscriptions.create("orders", "kept");
  await client.send("orders", "a");
  const orders = owned("orders", { policies: { messageTTL: 60, deduplicationEnabled: true } });
  const module = [
    owned("public/new/mails", { partitions: 2, policies: LIVE }, stringSchema()),
    subscribed(orders, "a"),
    subscribed(orders, "b"),
  ];
  const { text } = await apply(module, ["--dry-run"]);
  expect(
    text
      .replace(/\d+ B/, "N B")
      .split("\n")
      .filter((line) => !line.startsWith("   ")),
  ).toEqual([
    "public/new",
    "  + create the namespace",
    "",
    "public/new/mails",
    "  + create the topic with 2 partitions",
    "  + store a resent message only once (deduplicationEnabled: true)",
    "  + set retention to { retentionTimeInMinutes: 0, retentionSizeInMB: 0 }",
    "  + keep the topic while it is idle (inactiveTopicPolicies with deleteWhileInactive: false)",
    "  + register the STRING schema",
    "",
    "orders (stores N B)",
    "  ! set messageTTL to 60",
    "  ! set deduplicationEnabled to true",
    "  ! create the subscription a, starting at the earliest message",
    "  ! create the subscription b, starting at the earliest message",
    "",
    `The command would make 10 changes at ${adminUrl}. It asks before those marked with !. Nothing was changed.`,
  ]);
  expect(text).toMatch(
    /now: 0, inherited\n +The shorter TTL drops unack.*now: false, inherited\n +The broker then drops/s,
  );
  const asked = await apply(module);
  expect(asked).toMatchObject(
    said(1, /orders: set messageTTL.*subscription a, [^:]* The plan shows 1 more\. Add --yes.*$/),
  );
  expect(asked.stdout).not.toContain("Add --yes");
  const json = await apply(module, ["--json"]);
  expect([JSON.parse(json.stdout).status, json.text]).toEqual(["unconfirmed", expect.stringContaining("  ! set")]);
  expect(await apply(module.slice(0, 2), [], { answer: () => "y" })).toMatchObject(
    said(0, /stops producers\.\nContinue.*\nMade 9 changes at \S+\.$/),
  );
  expect(await apply(module, ["--check"])).toMatchObject(said(1, /1 change at \S+ It asks before the one marked/));
  expect(await apply(module.slice(0, 2))).toMatchObject(said(0, /^\S+ is up to date: 2 topics checked\.$/));
  expect(await apply([orders])).toMatchObject(
    said(0, /^Leftover: the subscription a .* nothing to change .* leaves 1 leftover to you\.$/s),
  );
});

test("fails after four passes that leave a difference, and at once without a right", async ({ apply }) => {
  const module = [subscribed(owned("orders", { partitions: 2 }), "billing")];
  const run = await apply(module, [], refusing("/partitions", 500));
  expect(run).toMatchObject(
    said(1, /Still to do:\norders\n.*\norders: cannot create the topic with 2 [^\n]*\nThe cluster may/s),
  );
  expect(run.writes).toEqual(Array(4).fill(expect.stringMatching(/partitions$/)));
  const denied = await apply(module, [], refusing("/partitions", 403));
  expect(denied).toMatchObject({ ...said(1, /2 partitions\. The role lacks a permission/), writes: [run.writes[0]] });
  expect(denied.text).not.toContain("Still to do");
});

test("fails if another run creates the topic with other partitions", async ({ apply, admin }) => {
  const user = refusing("/partitions", 409, () => admin.topics.create("orders"));
  const run = await apply(
    [subscribed(owned("orders", { partitions: 2 }), "billing"), owned("mails", { policies: LIVE })],
    [],
    user,
  );
  expect(run).toMatchObject(
    said(1, /mails\n.* without partitions.*Still to do:\nConflict: orders .*has no partitions/s),
  );
});

test("takes no step of a later plan that was only confirmed for another topic", async ({ apply, admin, client }) => {
  for (const name of ["full", "empty"]) await admin.subscriptions.create(name, "kept");
  await client.send("full", "a");
  const module = ["full", "empty"].map((name) => owned(name, { policies: { messageTTL: 60, compactionThreshold: 9 } }));
  const user = { ...refusing("/empty/messageTTL", 500, () => client.send("empty", "b")), answer: () => "y" };
  const run = await apply(module, [], user);
  expect([run, run.writes.length]).toMatchObject([said(1, "need a confirmation"), 3]);
});

test("still deduplicates a topic that it has created, if that step fails once", async ({ apply, admin }) => {
  let failures = 1;
  const intercept = async ({ url, isWrite }, pass) =>
    isWrite && url.includes("/b/deduplicationEnabled") && failures-- > 0 ? status(500) : pass();
  await admin.topics.create("old");
  const run = await apply(
    ["a", "b", "old"].map((name) => subscribed(owned(name), "s")),
    [],
    { intercept },
  );
  expect(run).toMatchObject(said(0, /Warning: old .*\n.*Declare deduplicationEnabled: true/));
  const policies = ["a", "b", "old"].map((name) => admin.topics.getPolicy(name, "deduplicationEnabled"));
  expect([failures, ...(await Promise.all(policies))]).toEqual([-1, true, true, undefined]);
});

test("plans again after a write that is lost, and after a plan that fails", async ({ apply }) => {
  const answers = [undefined, status(500), new Response(null, { status: 204 })];
  const intercept = async ({ isWrite }, pass) => (isWrite === (answers.length === 3) && answers.pop()) || pass();
  const module = [owned("orders", { policies: { messageTTL: 5, inactiveTopicPolicies: undefined } })];
  expect(await apply([subscribed(module[0], "a")], [], { intercept })).toMatchObject({ code: 0 });
  expect(await apply([subscribed(module[0], "a")], ["--check"])).toMatchObject({ code: 0 });
});

test("cannot tell the differences from answers that are not those of a cluster", async ({ apply }) => {
  const module = [owned("shop/eu/orders")];
  for (const code of [401, 403, 404, 200]) {
    const user = { intercept: async () => status(code) };
    for (const flag of ["--check", "--dry-run"])
      expect(await apply(module, [flag], user)).toMatchObject(said(2, /^(?!.*not exist).*$/));
    expect(await apply(module, [], user)).toMatchObject({ code: 1 });
  }
  // Without the right to list namespaces, a missing tenant looks like a missing namespace.
  const intercept = async ({ url }) => status(url.endsWith("/namespaces/shop") ? 401 : 404);
  expect(await apply(module, ["--dry-run"], { intercept })).toMatchObject({ code: 2 });
});

test("sets no TTL if the retention that would keep its messages is refused", async ({ apply, admin }) => {
  await admin.namespaces.setBacklogQuota("public/default", {
    limitSize: 2 ** 30,
    limitTime: -1,
    policy: "producer_exception",
  });
  const policies = { messageTTL: 1, retention: { retentionTimeInMinutes: -1, retentionSizeInMB: 500 } };
  expect(await apply([owned("t", { policies })])).toMatchObject(
    said(1, /cannot set retention .* must exceed the backlog quota/),
  );
  expect(await admin.topics.getPolicy("t", "messageTTL")).toBeUndefined();
});

test(
  "never skips a declared policy on a cluster without topic policies",
  async ({ apply }) => {
    const declared = await apply([owned("t", { policies: { ...LIVE, messageTTL: 5 } })]);
    expect(declared).toMatchObject({
      ...said(1, /\nConflict: t .*Set topicLevelPoliciesEnabled.*\n1 conflict with/s),
      writes: [],
    });
    expect(await apply([owned("t", { policies: LIVE })])).toMatchObject(
      said(0, /Warning: t .*\n.*brokers can delete this topic/),
    );
  },
  { topicLevelPoliciesEnabled: false },
);

test(
  "asks for no subscription on a compacted topic of a cluster without topic policies",
  async ({ apply, admin }) => {
    await admin.namespaces.setPolicy("public/default", "compactionThreshold", 100_000);
    const { code, text } = await apply([
      defineQueue("jobs"),
      owned("t", { policies: { compactionThreshold: 100_000 } }),
    ]);
    expect([code, text]).toEqual([0, expect.not.stringContaining("brokers can delete this topic")]);
  },
  { topicLevelPoliciesEnabled: false },
);

test("only warns if topics with different schemas share a dead-letter topic", async ({ apply }) => {
  const module = (name, schema, deadLetterTopic) => [
    subscribed(owned(name, {}, schema), "s", { deadLetterPolicy: { maxRedeliverCount: 1, deadLetterTopic } }),
  ];
  await apply(module("a", stringSchema(), "c-s-DLQ"));
  expect(await apply(module("b", int32Schema(), "c-s-DLQ"))).toMatchObject(
    said(0, /Warning: c-s-DLQ .*\n.*without a schema/),
  );
  expect(await apply(module("c", int32Schema(), "c-s-DLQ"))).toMatchObject(
    said(1, /Conflict: c-s-DLQ .*\n.*less strict/),
  );
});

test("accepts options that are functions, collections and instances of classes", async ({ apply }) => {
  class Text {
    get info() {
      return stringSchema().info;
    }
    encode() {
      throw new Error("Only a client may call this");
    }
    decode = vi.fn();
  }
  class Listener {
    pool = { self: this, symbol: Symbol("pool"), deep: { deeper: { socket: process.stdout } } };
    becameActive = vi.fn();
    becameInactive = vi.fn();
  }
  const options = {
    ...{
      type: "Failover",
      consumerEventListener: new Listener(),
      messageListener: vi.fn(),
      messageListenerConcurrency: 2,
    },
    ...{ interceptors: [{ beforeConsume: (message) => message }], subscriptionProperties: new Map([["a", "b"]]) },
  };
  expect(await apply([subscribed(owned("t", {}, new Text()), "s", options)])).toMatchObject(
    said(0, /STRING schema.*properties {"a":"b"}/s),
  );
});

test("rejects a bad module or argument before any write, and a check then exits with 2", async ({ apply, command }) => {
  for (const [bad, problem] of [
    [owned("t", { policies: { ttl: 1 } }), /^bad in \S+: setup.policies has no option "ttl"/],
    [owned("t", { partitions: () => 1 }), /^bad in \S+: .* not a function/],
    [{ s: subscribed("t", "s", { schema: z.string() }) }, /^bad.s in \S+: .*wrap it/],
    [defineSubscription({ topicsPattern: /t.*/, subscription: "s" }), /^bad in \S+: cannot set up a topicsPattern/],
    [owned("orders", { partitions: 3 }), /^bad in \S+: disagrees with orders in /],
    [defineTopic("a\x1b[2Jb"), /Conflict: a\\u001b\[2Jb/],
  ]) {
    expect(await apply({ orders: owned("orders", { partitions: 2 }), bad })).toMatchObject({
      ...said(1, problem),
      writes: [],
    });
  }
  expect(await apply({ nothing: 1 }, ["--check"])).toMatchObject(said(2, "has no definition"));
  expect(await apply([owned("t")], ["--owner", " "])).toMatchObject(said(1, "must not be empty"));
  expect(await command(["apply", "--check"])).toMatchObject(said(2, "missing required argument"));
  expect(await command(["apply", "orders", "--check"])).toMatchObject(said(2, "orders is not a module"));
  expect(await command(["apply", "absent.ts", "--check"])).toMatchObject(said(2, "absent.ts does not exist"));
});

test("only subscribes to another package's topic that stores its letters", async ({ apply, admin, command }) => {
  await admin.namespaces.setPolicy("public/default", "messageTTL", 3600);
  const errors = owned("errors", { partitions: 2, policies: { ...LIVE, deduplicationEnabled: false } });
  const theirs = host("library", { errors });
  const deadLetterPolicy = { maxRedeliverCount: 1, deadLetterTopic: errors };
  const module = [subscribed(owned("t", {}, stringSchema()), "s", { deadLetterPolicy })];
  expect(await apply(module)).toMatchObject(
    said(1, /^Conflict: errors .*\n.*does not exist.*also name \S+library.topics.mjs/m),
  );
  await command(["apply", theirs]);
  const actions = async (...others) => {
    const { steps } = JSON.parse((await apply(module, [...others, "--dry-run", "--json"])).stdout);
    return steps.flatMap(({ topic, action }) => (topic.endsWith("/errors") ? action : []));
  };
  expect(await actions()).toEqual(["create-subscription"]);
  expect(await actions(theirs)).toEqual(["set-policy", "register-schema", "create-subscription"]);
});

test("applies everything else if the cluster refuses marks, and says so once", async ({ apply, admin }) => {
  for (const name of ["a", "b"]) await admin.subscriptions.create(name, "old");
  const module = ["old", "new"].map((subscription) => defineSubscription({ topics: ["a", "b"], subscription }));
  const run = await apply(module, [], refusing("/properties", 405));
  expect([run, run.writes.length]).toMatchObject([
    said(0, /\n\nThe cluster does not store the marks.*\nMade 2 changes/),
    4,
  ]);
  expect(await apply(module, ["--check"])).toMatchObject(said(0, "is up to date"));
  expect(await apply(module, ["--owner", "staging"])).toMatchObject(
    said(0, /mark the subscription new as that of staging.*\n\nMade 4/s),
  );
});

test("marks a subscription without sending back the broker's own properties", async ({ apply, admin, client }) => {
  await client.subscribe({ topic: "t", subscription: "s", subscriptionProperties: { team: "a" } });
  const intercept = async ({ url }, pass) => {
    const answer = await pass();
    if (!answer.ok || !/\/t\/stats\b/.test(url)) return answer;
    const stats = await answer.json();
    stats.subscriptions.s.subscriptionProperties["#pulsar.internal.delayed.bucket_6_6"] = "38";
    return Response.json(stats);
  };
  expect(await apply([subscribed("t", "s")], ["--owner", "shop", "--yes"], { intercept })).toMatchObject({ code: 0 });
  const { subscriptionProperties } = (await admin.topics.stats("t")).subscriptions.s;
  expect(subscriptionProperties).toMatchObject({ team: "a", "pulsewire.owner": "shop" });
  expect(Object.keys(subscriptionProperties).join()).not.toContain("#");
});

test("fails if the cluster leaves a new subscription behind stored messages", async ({ apply, admin, client }) => {
  await admin.subscriptions.create("t", "keeps");
  for (const text of ["a", "b"]) await client.send("t", text);
  const user = refusing("/subscription/mail", 500, () => admin.subscriptions.create("t", "mail", "latest"));
  expect(await apply([subscribed("t", "mail")], ["--yes"], user)).toMatchObject(
    said(1, /subscription mail.*skip 2 entries.*replay .*--since earliest/),
  );
});

test("checks a consumer's own schema and backoff against what the plan sets up", async ({ apply }) => {
  const schemaOf = (fields) => jsonSchema(z.object(fields));
  const t = owned("t", { policies: { messageTTL: 60 } }, schemaOf({ id: z.number() }));
  const causes = async (options) => {
    const { stdout } = await apply({ t, s: subscribed("t", "s", options) }, ["--dry-run", "--json"]);
    return JSON.parse(stdout).conflicts.map(({ cause, origin }) => `${cause} ${origin.split(" ")[0]}`);
  };
  const backoff = (ms) => ({
    deadLetterPolicy: { maxRedeliverCount: 3 },
    negativeAckRedeliveryBackoff: (n) => ms * 2 ** n,
  });
  expect(await causes({ schema: schemaOf({ more: z.string().optional() }), ...backoff(8000) })).toEqual([]);
  expect(await causes(backoff(9000))).toEqual(["ttl s"]);
  expect(await causes({ schema: schemaOf({ more: z.string() }) })).toEqual(["subscription s"]);
  expect(await causes({ schema: int32Schema() })).toEqual(["subscription s"]);
});

test("sets up a queue, and leaves its workers to the package that defines it", async ({ apply, admin, command }) => {
  const jobs = defineQueue("jobs", { schema: stringSchema() });
  const theirs = host("library", { jobs, mails: defineQueue("mails") });
  const audit = [subscribed(jobs, "audit")];
  expect(await apply(audit)).toMatchObject({ code: 1 });
  await command(["apply", theirs]);
  for (const name of ["jobs", "mails"])
    expect(await admin.topics.getPolicy(`${name}-workers-STARTS`, "compactionThreshold")).toBe(100_000);
  await admin.subscriptions.delete("jobs", "workers");
  // The owner has an earlier release, which lacks this topic.
  await admin.topics.delete("jobs-workers-DELAYED", { force: true });
  const { steps, conflicts, warnings } = JSON.parse((await apply(audit, ["--dry-run", "--json"])).stdout);
  expect(steps.map(({ action, subscription }) => [action, subscription?.name])).toEqual([
    ["create-subscription", "audit"],
  ]);
  expect([conflicts, warnings]).toEqual([[], []]);
});

test("turns on deduplication after a creation whose answer was lost, or says what to declare", async ({
  apply,
  admin,
}) => {
  const lost = async ({ url, isWrite }, pass) => {
    const answer = await pass();
    return isWrite && /default\/t(\?|$)/.test(url) ? status(504) : answer;
  };
  expect(await apply([subscribed(owned("t"), "s")], [], { intercept: lost })).toMatchObject({ code: 0 });
  expect(await admin.topics.getPolicy("t", "deduplicationEnabled")).toBe(true);
  expect(await apply([subscribed(owned("u"), "s")], [], refusing("deduplicationEnabled", 403))).toMatchObject(
    said(1, /only if the setup declares deduplicationEnabled/),
  );
});

test("rejects a wrong cron expression before it changes anything", async ({ apply, admin }) => {
  const chores = defineQueue("chores", { schedules: { nightly: { cron: "0 25 * * *", job: "clean" } } });
  expect(await apply([chores])).toMatchObject(said(1, /the schedule "nightly" of chores is invalid: cron "0 25 /));
  expect(await admin.topics.list("public/default")).toEqual([]);
});
