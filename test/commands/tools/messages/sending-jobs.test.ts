// The broker gives an entry to one worker, so the tools store each job of a queue as one entry.
import { Readable } from "node:stream";
import { defineQueue, defineTopic, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startTestCluster } from "@pulsewire/server/testing";
import { fromJsonLines, importLines } from "@pulsewire/workbench/messages/import-lines";
import { sendAll, sendOne } from "@pulsewire/workbench/messages/outgoing";
import { SignJWT } from "jose";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { startRunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";
import { runSend } from "../../../../packages/tools/src/messages/run-send.ts";
import { topicNamed } from "../../../../packages/tools/src/target/find-topic.ts";

const jobs = defineQueue("shop/eu/jobs");
const TEXTS = ["a", "b", "c", "d", "e"];

async function start(options = {}) {
  const t = await startTestCluster({ topics: [jobs, defineTopic("shop/eu/events")], ...options });
  onTestFinished(() => t.close());
  await t.admin.subscriptions.create("shop/eu/events", "workers");
  const errors = [];
  const spy = vi.spyOn(console, "error").mockImplementation((line) => void errors.push(line));
  onTestFinished(() => spy.mockRestore());
  const send = (topic, texts, flags = {}) =>
    runSend(topic, [], { url: t.serviceUrl, ...flags }, createNodeRuntime(), () =>
      Readable.from([Buffer.from(texts.join("\n"))]),
    );
  return {
    t,
    errors,
    send,
    import: (topic, texts) =>
      importLines(
        { admin: t.admin, client: async () => t.client },
        topicNamed(topic),
        fromJsonLines(Buffer.from(texts.map((value) => JSON.stringify({ value })).join("\n")), "jobs.jsonl"),
      ),
    stored: async (topic) => ({
      texts: (await t.messages(topic)).map((message) => message.text()),
      entries: (await t.admin.topics.stats(topic)).subscriptions.workers.msgBacklog,
    }),
  };
}

describe.each([
  ["today's brokers", {}],
  [
    "brokers that create the topics that a client asks for",
    {
      pulsarVersion: "2.10",
      settings: {
        allowAutoTopicCreationType: "partitioned",
        systemTopicEnabled: true,
        topicLevelPoliciesEnabled: true,
      },
    },
  ],
])("on %s", (_, options) => {
  it.each(["send", "import"])("%s batches the messages of a topic, but not the jobs of a queue", async (way) => {
    const tools = await start(options);
    await tools[way]("shop/eu/jobs", TEXTS);
    await tools[way]("shop/eu/events", TEXTS);
    expect(await tools.stored("shop/eu/jobs")).toEqual({ texts: TEXTS, entries: 5 });
    const events = await tools.stored("shop/eu/events");
    expect(events.texts).toEqual(TEXTS);
    expect(events.entries).toBeLessThan(5);
    expect(String(await tools.t.admin.topics.list("shop/eu"))).not.toContain("events-workers");
  });

  it.each(["non-persistent://shop/eu/ticks", "shop/eu/__own", "pulsar/system/own"])(
    "creates no topic beside %s",
    async (topic) => {
      const { t, send } = await start(options);
      expect(await send(topic, TEXTS)).toBe(0);
      for (const domain of ["persistent", "non-persistent"]) {
        const path = `/admin/v2/${domain}/${topicNamed(topic).namespace}/partitioned`;
        expect(await t.admin.request("GET", path, { query: { includeSystemTopic: true } })).not.toContainEqual(
          expect.stringMatching(/(ticks|own)-workers/),
        );
      }
    },
  );
});

describe("a long delay", () => {
  const DELAYED = "shop/eu/jobs-workers-DELAYED";

  it("takes the jobs of the command and of an import to the topic of long delays", async () => {
    const { t, send, stored } = await start();
    await send("shop/eu/jobs", ["a", "b"], { delay: "1h" });
    await send("shop/eu/jobs", ["soon"], { delay: "59s" });
    await send("shop/eu/events", ["event"], { delay: "1h" });
    const lines = [{ value: "c", deliverAt: Date.now() + 3_600_000 }, { value: "now" }].map((line) =>
      JSON.stringify(line),
    );
    const file = fromJsonLines(Buffer.from(lines.join("\n")), "jobs.jsonl");
    await importLines({ admin: t.admin, client: async () => t.client }, topicNamed("shop/eu/jobs"), file);
    expect(await stored(DELAYED)).toEqual({ texts: ["a", "b", "c"], entries: 3 });
    expect((await stored("shop/eu/jobs")).entries).toBe(2);
    expect(await stored("shop/eu/events")).toEqual({ texts: ["event"], entries: 1 });
  });

  it("stays in the queue's topic with a warning if that topic is missing", async () => {
    const { t, send, stored, errors } = await start();
    await t.admin.topics.delete(DELAYED, { force: true });
    expect(await send("shop/eu/jobs", ["a", "b"], { delay: "1h" })).toBe(0);
    expect(await stored("shop/eu/jobs")).toEqual({ texts: ["a", "b"], entries: 2 });
    expect(errors.filter((line) => line.includes("run pulsewire apply"))).toHaveLength(1);
  });

  it("takes the job of the console's form there too", async () => {
    const { t } = await start();
    const cluster = { admin: t.admin, client: async () => t.client };
    const send = (topic) => sendOne(cluster, topicNamed(topic), { data: Buffer.from("a"), deliverAfterMs: 60_000 });
    const [job, event] = [await send("shop/eu/jobs"), await send("shop/eu/events")];
    expect([job.topic, typeof job.jobId, event.jobId]).toEqual([`persistent://${DELAYED}`, "string", undefined]);
  });
});

it("prints the id that the worker gets", async () => {
  const { t, send, errors } = await start();
  await send("shop/eu/jobs", ["a"]);
  const { promise, resolve } = Promise.withResolvers();
  void (await t.client.subscribe(jobs)).run((_, { jobId }) => resolve(jobId));
  expect(errors).toEqual([`Sent 1 message to shop/eu/jobs, with the job id ${await promise}.`]);
});

it("rejects a job above the broker's limit, and sends such a message to a topic in chunks", async () => {
  const { send, stored, errors } = await start({ settings: { maxMessageSize: 200_000 } });
  const [large, huge] = ["l".repeat(100_000), "h".repeat(300_000)];
  expect(await send("shop/eu/jobs", ["a", large, huge])).toBe(1);
  expect(errors.at(-1)).toMatch(/^Line 3: .*2 messages were sent/);
  expect(await stored("shop/eu/jobs")).toEqual({ texts: ["a", large], entries: 2 });
  expect(await send("shop/eu/events", [huge])).toBe(0);
  expect(await stored("shop/eu/events")).toEqual({ texts: [huge], entries: 2 });
  expect(await send("non-persistent://shop/eu/ticks", [huge])).toBe(1);
});

it("sends chunks to the dead letters of a queue, but to none of the topics that its workers read", async () => {
  const { t, send } = await start({ settings: { maxMessageSize: 200_000 } });
  const huge = "h".repeat(300_000);
  for (const part of ["RETRY", "DELAYED"]) expect(await send(`shop/eu/jobs-workers-${part}`, [huge]), part).toBe(1);
  expect(await send("shop/eu/jobs-workers-DLQ", [huge])).toBe(0);
  expect((await t.messages("shop/eu/jobs-workers-DLQ")).map((message) => message.text())).toEqual([huge]);
});

it("sends no job in chunks from the console's form", async () => {
  const { t, stored } = await start({ settings: { maxMessageSize: 200_000 } });
  const texts = ["a", "h".repeat(300_000)];
  const send = (topic) =>
    sendAll(
      { admin: t.admin, client: async () => t.client },
      topicNamed(topic),
      texts.map((text) => ({ data: Buffer.from(text) })),
    );
  await expect(send("shop/eu/jobs")).rejects.toMatchObject({ code: "MessageTooBig" });
  expect(await stored("shop/eu/jobs")).toEqual({ texts: ["a"], entries: 1 });
  await send("shop/eu/events");
  expect(await stored("shop/eu/events")).toEqual({ texts, entries: 3 });
});

it("sends without batches for a role that may only produce, and finds a queue by its long delays", async () => {
  const secret = new Uint8Array(32).fill(7);
  const tokenOf = (sub) => new SignJWT({ sub }).setProtectedHeader({ alg: "HS256" }).sign(secret);
  await using secure = await startRunningCluster({
    settings: {
      authenticationEnabled: true,
      authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
      tokenSecretKey: `data:;base64,${secret.toBase64()}`,
      authorizationEnabled: true,
      superUserRoles: "admin",
    },
  });
  const authentication = tokenAuthentication(await tokenOf("admin"));
  const owner = new PulsarAdmin({ serviceUrl: secure.adminUrl, authentication });
  await owner.subscriptions.create("orders", "billing");
  await owner.topics.grant("orders", "shop", ["produce"]);
  expect(
    await runCli("send", "orders", ...TEXTS, "--url", secure.serviceUrl, "--token", await tokenOf("shop")),
  ).toEqual([0, expect.stringMatching(/^Sent 5 messages to orders\.\s*$/)]);
  expect((await owner.topics.stats("orders")).subscriptions.billing.msgBacklog).toBe(5);

  for (const topic of ["mails", "mails-workers-DELAYED"]) {
    await owner.subscriptions.create(topic, "workers");
    await owner.topics.grant(topic, "shop", ["produce"]);
  }
  await runCli("send", "mails", "a", "--delay", "1h", "--url", secure.serviceUrl, "--token", await tokenOf("shop"));
  expect((await owner.topics.stats("mails-workers-DELAYED")).subscriptions.workers.msgBacklog).toBe(1);
});
