// What `apply` and the option `topics` do about inherited policies that delete data.
import { defineQueue, defineSubscription, defineTopic } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { useHostedModules } from "../../../oracles/hosted-modules.ts";
import { inWorld } from "../../../oracles/world.ts";

const host = useHostedModules();
const NS = "public/default";
const EXPIRY = "subscriptionExpirationTime";
const IDLE = "inactiveTopicPolicies";
const deleting = (mode) => ({
  inactiveTopicDeleteMode: `delete_when_${mode}`,
  maxInactiveDurationSeconds: 3600,
  deleteWhileInactive: true,
});
const SETTINGS = {
  ttlDurationDefaultInSeconds: 3600,
  subscriptionExpirationTimeMinutes: 90,
  brokerDeleteInactiveTopicsEnabled: true,
  brokerDeleteInactiveTopicsMode: "delete_when_subscriptions_caught_up",
};
const queue = (policies = {}) => defineQueue("jobs", { setup: { policies } });
const plain = (policies = {}) =>
  defineSubscription({ topic: defineTopic("orders", { setup: { policies } }), subscription: "billing" });
const short = (topic) => topic.split("/").at(-1).replace("jobs-workers-", "");
const all = (topic) => [IDLE, "messageTTL", EXPIRY].map((policy) => `${topic} ${policy}`);
const OF_NEW_TOPICS = [...["jobs", "DELAYED", "RETRY", "DLQ"].flatMap(all), `STARTS ${IDLE}`, `orders ${IDLE}`].sort();

function test(name, settings, body) {
  it(name, () =>
    inWorld(settings, (world) => {
      const run = (module, flags = [], user = {}) => world.command(["apply", host("shop", module), ...flags], user);
      /** Resolves with the policies that the command turns off, and those that it warns of. */
      const apply = async (module, flags = [], user = {}) => {
        const { code, stdout } = await run(module, ["--json", ...flags], user);
        const { steps, warnings, conflicts } = JSON.parse(stdout);
        const off = steps.filter(({ isDeclared, value }) => isDeclared === false && value !== true);
        return {
          code,
          steps,
          conflicts: conflicts.map(({ cause }) => cause),
          off: off.map(({ topic, policy }) => `${short(topic)} ${policy}`).sort(),
          warned: warnings.map(({ topic, message }) => `${short(topic)} ${message.split(" ")[3]}`).sort(),
        };
      };
      return body({ ...world, run, apply });
    }),
  );
}

test("protects a new queue from all three policies, and a plain topic from the deletion", SETTINGS, async (w) => {
  const module = [queue(), plain()];
  const expected = { code: 0, off: OF_NEW_TOPICS, warned: [`orders ${EXPIRY}`] };
  expect(await w.apply(module, ["--dry-run"])).toMatchObject(expected);
  await w.apply(module);
  expect(await w.apply(module, ["--check"])).toMatchObject({ ...expected, off: [] });
});

test("only warns of a TTL that reaches an existing queue, until the setup declares one", {}, async (w) => {
  await w.apply([queue()]);
  await w.admin.namespaces.setPolicy(NS, "messageTTL", 3600);
  await w.admin.namespaces.setPolicy(NS, EXPIRY, 90);
  const { off, warned } = await w.apply([queue()]);
  expect([off.filter((line) => line.startsWith("jobs")), warned]).toEqual([[`jobs ${EXPIRY}`], ["jobs messageTTL"]]);
  expect(await w.apply([queue({ messageTTL: 3600 })])).toMatchObject({ code: 0, warned: [] });
});

test("protects a queue that an interrupted run has only created, but not one with jobs", SETTINGS, async (w) => {
  for (const name of ["jobs", "used"]) await w.admin.topics.create(name);
  await w.client.send("used", "job");
  const { off, warned } = await w.apply([queue(), defineQueue("used")], ["--dry-run"]);
  const ofTtl = (lines) => lines.filter((line) => /^(jobs|used) messageTTL/.test(line));
  expect([off, warned].map(ofTtl)).toEqual([["jobs messageTTL"], ["used messageTTL"]]);
});

test("leaves declared policies alone", SETTINGS, async (w) => {
  const policies = { messageTTL: 600, [EXPIRY]: 30, [IDLE]: deleting("subscriptions_caught_up") };
  const { off, warned } = await w.apply([queue(policies), plain(policies)]);
  expect([off.filter((line) => /^(jobs|orders)/.test(line)), warned]).toEqual([[], []]);
  expect(await w.admin.topics.getPolicy("jobs", EXPIRY)).toBe(30);
});

test("turns off only the deletion of topics that have caught up, also with others' subscriptions", {}, async (w) => {
  const policies = { deduplicationEnabled: false };
  const module = [plain(policies), defineTopic("shared", { setup: { policies } })];
  await w.admin.subscriptions.create("shared", "theirs");
  await w.apply(module);
  await w.admin.namespaces.setPolicy(NS, IDLE, deleting("no_subscriptions"));
  expect(await w.apply(module, ["--check"])).toMatchObject({ code: 0, warned: [] });
  await w.admin.namespaces.setPolicy(NS, IDLE, deleting("subscriptions_caught_up"));
  expect(await w.apply(module, ["--check"])).toMatchObject({ code: 1, off: [`orders ${IDLE}`, `shared ${IDLE}`] });
});

test("asks before it lets the subscriptions of a topic with messages expire", {}, async (w) => {
  await w.apply([plain()]);
  await w.client.send("orders", "a");
  const { code, steps } = await w.apply([plain({ [EXPIRY]: 30 })]);
  expect([code, steps]).toMatchObject([1, [{ policy: EXPIRY, risk: { kind: "subscription-expiry" } }]]);
});

describe("a role that cannot read the brokers' settings", () => {
  const tenant = {
    intercept: ({ url }, pass) =>
      url.includes("/brokers/") ? Response.json({ reason: "no super user" }, { status: 403 }) : pass(),
  };

  test("sees the steps of the later pass in the text", SETTINGS, async (w) => {
    const { text } = await w.run([queue()], [], tenant);
    expect(text).toMatch(/also needs these steps:\njobs\n {2}\+ set messageTTL to 0/);
    expect(text).toContain(`Made ${text.match(/^ {2}\+ /gm).length} changes`);
  });

  test("sees them in JSON", SETTINGS, async (w) => {
    expect(await w.apply([queue(), plain()], [], tenant)).toMatchObject({ code: 0, off: OF_NEW_TOPICS });
  });
});

const OLD = { pulsarVersion: "3.0", subscriptionExpirationTimeMinutes: 90 };

test("warns of an expiry that single topics cannot have, and accepts only its inherited value", OLD, async (w) => {
  const warned = ["DELAYED", "DLQ", "RETRY", "jobs"].map((topic) => `${topic} ${EXPIRY}`);
  expect(await w.apply([queue()])).toMatchObject({ code: 0, warned });
  expect(await w.apply([queue({ [EXPIRY]: 90 })])).toMatchObject({ code: 0, warned: warned.slice(1, 3) });
  expect(await w.apply([queue({ [EXPIRY]: 0 })])).toMatchObject({
    code: 1,
    conflicts: ["no-topic-policies", "no-topic-policies"],
  });
});

describe("the option topics", () => {
  it("sets the values that apply does", async () => {
    await using t = await startTestCluster({ network: "memory", settings: SETTINGS, topics: [queue(), plain()] });
    const own = [];
    for (const topic of await t.admin.topics.list(NS)) {
      for (const policy of [IDLE, "messageTTL", EXPIRY]) {
        const value = await t.admin.topics.getPolicy(topic, policy);
        if (value === 0 || value?.deleteWhileInactive === false) own.push(`${short(topic)} ${policy}`);
      }
    }
    expect(own.sort()).toEqual(OF_NEW_TOPICS);
  });

  it("rejects an expiry that the topics of its version cannot have", async () => {
    const start = (minutes) =>
      startTestCluster({ network: "memory", settings: OLD, topics: [queue({ [EXPIRY]: minutes })] });
    await (await start(90)).close();
    await expect(start(0)).rejects.toThrow("Pulsar 3.0 lacks subscriptionExpirationTime");
  });
});
