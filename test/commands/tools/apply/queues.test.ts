// The topic of long delays and the mark of a queue, in `apply` and in the option `topics`.
import { defineQueue, jsonSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { useHostedModules } from "../../../oracles/hosted-modules.ts";
import { inWorld } from "../../../oracles/world.ts";

const host = useHostedModules();
const NS = "public/default";
const DELAYED = "jobs-workers-DELAYED";
const MARK = { "pulsewire.queue": "true" };
const RETENTION = { retentionTimeInMinutes: 60, retentionSizeInMB: -1 };
const queue = (fields = {}) => defineQueue("jobs", { schema: jsonSchema(z.object({ id: z.number(), ...fields })) });
const workersOf = async (admin, topic) => (await admin.topics.stats(topic)).subscriptions.workers;
const ownPolicies = (admin, topic) =>
  Promise.all(["messageTTL", "retention", "deduplicationEnabled"].map((name) => admin.topics.getPolicy(topic, name)));

/** Removes what a queue of 0.7.0 lacks. */
async function makeOld(admin) {
  await admin.topics.delete(DELAYED, { force: true });
  await admin.request("PUT", `/admin/v2/persistent/${NS}/jobs/subscription/workers/properties`, {
    body: { team: "a" },
  });
}

function test(name, settings, body) {
  it(name, () =>
    inWorld(settings, (world) => {
      const apply = async (definition, ...flags) => {
        const { code, stdout } = await world.command(["apply", host("shop", [definition]), "--json", ...flags]);
        return { code, ...JSON.parse(stdout) };
      };
      return body({ ...world, apply });
    }),
  );
}

test("completes a queue of 0.7.0, and keeps its jobs and properties", {}, async ({ apply, admin, client }) => {
  await apply(queue());
  expect((await workersOf(admin, "jobs")).subscriptionProperties).toMatchObject(MARK);
  await makeOld(admin);
  await client.send(queue(), { id: 1 });
  await admin.topics.setPolicy("jobs", "messageTTL", 86_400);
  await admin.topics.setPolicy("jobs", "retention", RETENTION);
  expect(await apply(queue())).toMatchObject({ code: 0, warnings: [] });
  expect(await workersOf(admin, "jobs")).toMatchObject({
    msgBacklog: 1,
    subscriptionProperties: { ...MARK, team: "a" },
  });
  expect(await ownPolicies(admin, DELAYED)).toEqual([86_400, RETENTION, true]);
  expect((await workersOf(admin, DELAYED)).subscriptionProperties).toEqual({});
  expect(await apply(queue(), "--check")).toMatchObject({ code: 0, steps: [] });
});

test("takes a missing mark for a difference", {}, async ({ apply, admin }) => {
  await apply(queue());
  await makeOld(admin);
  await apply(queue());
  const path = `/admin/v2/persistent/${NS}/jobs/subscription/workers/properties`;
  const { "pulsewire.queue": _, ...others } = await admin.request("GET", path);
  await admin.request("PUT", path, { body: others });
  expect(await apply(queue(), "--check")).toMatchObject({ code: 1, steps: [{ action: "mark-queue" }] });
});

const OLD = { pulsarVersion: "2.10", systemTopicEnabled: true, topicLevelPoliciesEnabled: true };

test("needs no mark where subscriptions cannot get one", OLD, async ({ apply, admin }) => {
  await admin.subscriptions.create("jobs", "workers");
  expect(await apply(queue())).toMatchObject({ code: 0 });
  expect(await apply(queue(), "--check")).toMatchObject({ code: 0 });
});

test("gives long delays the TTL of their queue after each change", {}, async ({ apply, admin, client }) => {
  const ttls = () =>
    Promise.all(
      ["jobs", DELAYED].map((name) =>
        admin.request("GET", `/admin/v2/persistent/${NS}/${name}/messageTTL`, { query: { applied: true } }),
      ),
    );
  await apply(queue());
  await makeOld(admin);
  await admin.namespaces.setPolicy(NS, "messageTTL", 7200);
  await apply(queue());
  expect(await ttls()).toEqual([7200, 7200]);
  await admin.topics.setPolicy("jobs", "messageTTL", 0);
  await apply(queue());
  expect(await ttls()).toEqual([0, 0]);

  await client.send(queue(), { id: 1 }, { deliverAfterMs: 60_000 });
  await admin.topics.removePolicy("jobs", "messageTTL");
  expect(await apply(queue())).toMatchObject({ code: 1, steps: [{ isOfQueue: true, risk: { kind: "shorter-ttl" } }] });
  await apply(queue(), "--yes");
  expect(await ttls()).toEqual([7200, 7200]);
});

test("registers a changed schema in both topics, and reports a conflict once", {}, async ({ apply, admin }) => {
  await apply(queue());
  await apply(queue({ note: z.string().optional() }));
  const [own, delayed] = await Promise.all(["jobs", DELAYED].map((name) => admin.schemas.get(name)));
  expect([delayed.data, delayed.data.includes("note")]).toEqual([own.data, true]);
  const { conflicts } = await apply(queue({ id: z.string() }));
  expect(conflicts.map(({ topic }) => topic)).toEqual([`persistent://${NS}/jobs`]);
});

describe("the option topics", () => {
  const options = { clock: "virtual", network: "memory", topics: [queue()] } as const;

  it("marks a new queue, and completes one of 0.7.0", async () => {
    await using old = await startTestCluster(options);
    expect((await workersOf(old.admin, "jobs")).subscriptionProperties).toEqual(MARK);
    await makeOld(old.admin);
    await old.admin.topics.setPolicy("jobs", "messageTTL", 86_400);
    await using t = await startTestCluster({ ...options, from: await old.snapshot() });
    expect((await workersOf(t.admin, "jobs")).subscriptionProperties).toEqual({ ...MARK, team: "a" });
    expect(await t.admin.topics.getPolicy(DELAYED, "messageTTL")).toBe(86_400);
  });

  it("lets messages return the jobs of both topics, oldest first", async () => {
    await using t = await startTestCluster(options);
    const [jobs] = options.topics;
    for (const [id, deliverAfterMs] of [60_000, 0, 3_600_000, 0, 60_000].entries()) {
      await t.client.send(jobs, { id }, { deliverAfterMs });
      await t.time.advance(10);
    }
    const ids = async (topic, own) => (await t.messages(topic, own)).map((job) => JSON.parse(job.text()).id);
    expect([await ids(jobs), await ids("jobs", { limit: 3 }), await ids(DELAYED)]).toEqual([
      [0, 1, 2, 3, 4],
      [0, 1, 2],
      [0, 2, 4],
    ]);
    expect(await t.messages(jobs, { filter: ({ value }) => value.id === 2 })).toMatchObject([{ value: { id: 2 } }]);
  });
});
