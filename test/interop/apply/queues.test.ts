// On real brokers, `apply` completes a queue of 0.7.0, and its mark outlasts workers and unloads.

import { pathToFileURL } from "node:url";
import { PulsarClient } from "@pulsewire/client";
import { describe, expect, it } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { applied, newNamespace, siteOf, useModules } from "../../commands/tools/apply/apply-fixture.ts";
import { forSuite } from "../../support/suite-options.ts";
import { until } from "../client/kit.ts";
import { startVersion } from "../versions/start-version.ts";

const write = useModules();
const MARK = { "pulsewire.queue": "true" };
const QUEUES = `
export const old = defineQueue(NS + "/old", { schema: stringSchema() });
export const fresh = defineQueue(NS + "/fresh", { schema: stringSchema() });`;

describe.each(["3.0.7", "4.2.4"] as const)("%s", (version) => {
  const settings = ["topicLevelPoliciesEnabled=true", "systemTopicEnabled=true"];
  const broker = forSuite(() => startVersion({ version, settings }));

  it("marks an old and a new queue for good, and adds the topic of long delays", async () => {
    const site = siteOf(broker());
    const { admin } = site;
    const namespace = newNamespace();
    const module = write(namespace, QUEUES);
    const { old, fresh } = await import(pathToFileURL(module).href);
    const delayed = `${old.name}-workers-DELAYED`;
    const workersOf = async (topic) => (await admin.topics.stats(topic)).subscriptions.workers;
    const expectMarks = async (): Promise<void> => {
      expect((await workersOf(old.name)).subscriptionProperties).toMatchObject({ ...MARK, team: "a" });
      expect((await workersOf(fresh.name)).subscriptionProperties).toMatchObject(MARK);
      await applied(0, site, module, "--check");
    };
    await admin.namespaces.create(namespace);
    await admin.subscriptions.create(old.name, "workers");
    await admin.request("PUT", `/admin/v2/persistent/${old.name}/subscription/workers/properties`, {
      body: { team: "a" },
    });
    await admin.topics.setPolicy(old.name, "messageTTL", 86_400);
    await until("the policy", 10_000, async () => (await admin.topics.getPolicy(old.name, "messageTTL")) === 86_400);
    await using client = new PulsarClient(site.clientOptions);
    await client.send(old, "stored before");

    expect(await applied(1, site, module, "--check")).toContain("mark the topic as a queue");
    await applied(0, site, module);
    await expectMarks();
    expect(await admin.topics.getPolicy(delayed, "messageTTL")).toBe(86_400);

    const calls: string[] = [];
    for (const queue of [old, fresh]) void (await client.subscribe(queue)).run(({ value }) => void calls.push(value));
    await until("the stored job", 30_000, async () => calls.length === 1);
    await expectMarks();
    for (const { name } of [old, fresh]) await admin.topics.unload(name);
    for (const queue of [old, fresh]) await client.send(queue, "after the unload");
    await until("both workers", 30_000, async () => calls.length >= 3);
    await expectMarks();

    const sent = await runCli("send", old.name, "reminder", "--delay", "1h", "--url", broker().serviceUrl);
    expect(sent).toEqual([0, expect.stringContaining("with the job id")]);
    expect((await workersOf(delayed)).msgBacklog).toBe(1);
  });
});
