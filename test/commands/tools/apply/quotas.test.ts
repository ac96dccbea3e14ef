import { defineQueue, defineTopic } from "@pulsewire/client";
import { expect, it } from "vitest";
import { useHostedModules } from "../../../oracles/hosted-modules.ts";
import { inWorld } from "../../../oracles/world.ts";

const host = useHostedModules();
const NS = "public/default";
const quota = (policy, limitSize = 2_000_000, limitTime = -1) => ({ limitSize, limitTime, policy });
const queue = (name, deduplicationEnabled = undefined) =>
  defineQueue(name, { setup: { policies: { deduplicationEnabled } } });

const withDelays = (...queues) => [...queues, ...queues.map((name) => `${name}-workers-DELAYED`)];

async function warned({ command }, module, flags = [], user = {}, subject = "pulsar.dedup") {
  const { stdout } = await command(["apply", host("shop", module), "--json", ...flags], user);
  const own = JSON.parse(stdout).warnings.filter(
    ({ cause, message }) => cause === "quota" && message.includes(subject),
  );
  return own.map(({ topic }) => topic.split("/").at(-1));
}

it.each([
  [quota("producer_exception"), "destination_storage", withDelays("a", "b")],
  [quota("producer_request_hold", -1, 60), "message_age", withDelays("a", "b")],
  [quota("consumer_backlog_eviction"), "destination_storage", []],
  [quota("producer_exception", -1), "destination_storage", []],
])("under %j of the type %s, warns once of the deduplication of %j", (limit, type, expected) =>
  inWorld({}, async (world) => {
    await world.admin.namespaces.setBacklogQuota(NS, limit, type);
    const module = [queue("a"), queue("b", true), queue("c", false)];
    expect([await warned(world, module), await warned(world, module)]).toEqual([expected, []]);
  }),
);

it.each([
  [quota("consumer_backlog_eviction"), "destination_storage"],
  [quota("consumer_backlog_eviction", -1, 60), "message_age"],
])("under %j of the type %s, warns of each queue until it has another quota", (limit, type) =>
  inWorld({}, async (world) => {
    await world.admin.namespaces.setBacklogQuota(NS, limit, type);
    const module = [queue("a"), queue("b"), defineTopic("plain", { setup: { policies: { compactionThreshold: 1 } } })];
    const evicted = () => warned(world, module, [], {}, "deletes its oldest");
    expect(await evicted()).toEqual(withDelays("a", "b"));
    for (const topic of withDelays("a")) {
      await world.admin.topics.setBacklogQuota(topic, { ...limit, policy: "producer_exception" }, type);
    }
    expect(await evicted()).toEqual(withDelays("b"));
  }),
);

it("warns if an existing topic with a quota of its own declares deduplication", () =>
  inWorld({}, async (world) => {
    await warned(world, [queue("a", false), queue("b", false)]);
    await world.admin.topics.setBacklogQuota("b", quota("producer_request_hold"));
    expect(await warned(world, [queue("a", true), queue("b", true)])).toEqual(["b"]);
  }));

it("warns of the brokers' quota, also a role that sees it only on the new topic", () =>
  inWorld({ backlogQuotaDefaultLimitBytes: 2_000_000 }, async (world) => {
    const intercept = ({ url }, pass) =>
      url.includes("/brokers/") ? Response.json({ reason: "no super user" }, { status: 403 }) : pass();
    expect(await warned(world, [queue("a")], ["--dry-run"])).toEqual(withDelays("a"));
    expect(await warned(world, [queue("a")], [], { intercept })).toEqual(withDelays("a"));
  }));

it.each([
  [{ backlogQuotaDefaultLimitGB: 2, backlogQuotaDefaultLimitBytes: 1024 }, "2.1 GB"],
  [{ backlogQuotaDefaultLimitGB: 0.5 }, "537 MB"],
  [{ backlogQuotaDefaultLimitBytes: 1024, backlogQuotaDefaultLimitSecond: 120 }, "1.0 kB and 2 min"],
])("names the brokers' quota of %j as %s before the topic exists", (settings, limits) =>
  inWorld(settings, async ({ command }) => {
    const { stdout } = await command(["apply", host("shop", [queue("a")]), "--json", "--dry-run"]);
    const warning = { cause: "quota", message: expect.stringContaining(`quota of ${limits} that`) };
    expect(JSON.parse(stdout).warnings).toMatchObject([warning, warning]);
  }),
);
