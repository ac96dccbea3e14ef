import { defineQueue, defineTopic, jsonSchema, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { queueTopics } from "@pulsewire/protocol/queues";
import { expect, it, onTestFinished } from "vitest";
import * as z from "zod";
import { CLI_COMMAND } from "../../support/cli-program.ts";
import { runSync } from "../../support/program.ts";
import { project, startDev } from "./dev-process.ts";

const ignore = () => undefined;

async function start(...flags: string[]) {
  const dev = startDev(project(), ...flags);
  const { serviceUrl, adminUrl } = await dev.urls();
  const client = new PulsarClient({ serviceUrl, logger: { debug: ignore, info: ignore, warn: ignore, error: ignore } });
  onTestFinished(() => client.close());
  async function finish(): Promise<string> {
    await client.close();
    return (await dev.end()).output;
  }
  return { dev, client, adminUrl, admin: new PulsarAdmin({ serviceUrl: adminUrl }), finish };
}

const ORIGIN = { REAL_TOPIC: "persistent://public/default/orders-partition-1", REAL_SUBSCRIPTION: "billing" };

it("prints a dead letter with its escaped reason and a link, and no retry", async () => {
  const { dev, client, adminUrl, finish } = await start();
  const worker = await client.subscribe({
    topic: "orders",
    subscription: "billing",
    type: "Shared",
    negativeAckRedeliveryDelayMs: 1,
    deadLetterPolicy: {
      maxRedeliverCount: 1,
      deadLetterTopic: "attic",
      initialSubscriptionName: "check",
      reason: true,
    },
  });
  const running = worker.run(() => {
    throw new Error("card\n\u001b[2Jdeclined");
  });
  await client.send("orders", "apples");
  const id = await dev.printed(/message=(\S+)\n/);
  const letters = await client.subscribe({ topic: "attic", subscription: "check", initialPosition: "Earliest" });
  expect(String((await letters.receive()).messageId)).toBe(id);
  expect((await finish()).split("\n").slice(5)).toEqual([
    expect.stringMatching(/^Dead letter in attic, from orders, subscription "billing": Error: card[ -~]+declined$/),
    `  ${adminUrl}/console/topic/messages?topic=public/default/attic&message=${id}`,
    "",
  ]);
  await running;
});

it("links a failed job to the page of its queue, and the letter of a mere subscription `workers` to its topic", async () => {
  const { dev, client, admin, adminUrl, finish } = await start();
  const mails = defineQueue("mails ü", { attempts: 1 });
  for (const topic of Object.values(queueTopics("mails ü"))) await admin.topics.create(topic);
  const worker = await client.subscribe(mails);
  const running = worker.run(() => {
    throw new Error("no such address");
  });
  const { jobId } = await client.send(mails, "welcome");
  await dev.printed(/job=(\S+)\n/);
  const id = await client.send("orders-workers-DLQ", "apples", { properties: { ...ORIGIN, JOB_ID: jobId } });
  expect((await finish()).match(/^ {2}http.*/gm)).toEqual([
    `  ${adminUrl}/console/queues/public/default/mails%20%C3%BC?state=failed&job=${jobId}`,
    `  ${adminUrl}/console/topic/messages?topic=public/default/orders-workers-DLQ&message=${id}`,
  ]);
  await running;
});

it("tells the dead letters of other clients from retries and returned letters, and creates no subscription", async () => {
  const { client, admin, finish } = await start();
  const retried = { ...ORIGIN, RECONSUMETIMES: "1" };
  const batching = await client.createProducer({ topic: "attic", compressionType: "ZLIB" });
  await Promise.all(
    ["a", "b"].map((data) => batching.send({ data, properties: { ...ORIGIN, padding: "x".repeat(1024) } })),
  );
  await client.send("old-billing-DLQ", "without properties");
  await client.send("orders", "returned", { properties: ORIGIN });
  await client.send("failed-billing-RETRY", "retry", { properties: retried });
  await client.send("receipts", "passed on", { properties: retried });
  expect((await admin.topics.stats("attic")).subscriptions).toEqual({});
  expect((await finish()).match(/^Dead letter.*/gm)?.sort()).toEqual([
    'Dead letter in attic, from orders, subscription "billing": no reason is stored (see deadLetterPolicy.reason)',
    'Dead letter in attic, from orders, subscription "billing": no reason is stored (see deadLetterPolicy.reason)',
    "Dead letter in old-billing-DLQ: no reason is stored (see deadLetterPolicy.reason)",
  ]);
});

it("counts a flood of dead letters", async () => {
  const { client, finish } = await start();
  await Promise.all(Array.from({ length: 500 }, () => client.send("attic", "a", { properties: ORIGIN })));
  const output = await finish();
  expect(output.match(/^Dead letter/gm)).toHaveLength(10);
  expect(output).toMatch(/^490 more like this/m);
});

it.each([
  ["only the retention of dev", [], false, true],
  ["a policy with the same values", [], true, false],
  [
    "the user's own default",
    ["--set", "defaultRetentionTimeInMinutes=9", "--set", "defaultRetentionSizeInMB=9"],
    false,
    false,
  ],
])("dead-letters-not-kept with %s", async (_, flags, hasPolicy, isReported) => {
  const { client, admin, finish } = await start(...flags);
  if (hasPolicy)
    await admin.namespaces.setPolicy("public/default", "retention", {
      retentionTimeInMinutes: -1,
      retentionSizeInMB: 256,
    });
  await client.send("orders-billing-DLQ", "a", { properties: ORIGIN });
  expect((await finish()).includes("Pitfall dead-letters-not-kept")).toBe(isReported);
});

it.each([0, 3])(
  "explains a refused schema once, and its commands start a topic with %i partitions afresh",
  async (partitions) => {
    const { dev, client, admin, finish } = await start();
    if (partitions > 0) await admin.topics.createPartitioned("orders", partitions);
    const before = defineTopic("orders", {
      schema: jsonSchema(z.object({ id: z.string(), item: z.string(), size: z.string() })),
    });
    const after = defineTopic("orders", {
      schema: jsonSchema(z.object({ id: z.string(), size: z.boolean(), quantity: z.number() })),
    });
    const options = {
      subscription: "billing",
      type: "Shared",
      retryEnable: true,
      deadLetterPolicy: { maxRedeliverCount: 1 },
    } as const;
    const old = await client.subscribe({ ...options, topic: before });
    await client.send(before, { id: "1", item: "apples", size: "L" });
    for (let i = 0; i < 2; i++) await old.reconsumeLater(await old.receive(), { delayMs: 1 });
    await old.close();
    await client.send(defineTopic("orders-eu-billing-DLQ", { schema: before.schema }), {
      id: "1",
      item: "a",
      size: "L",
    });
    for (let i = 0; i < 3; i++)
      await expect(client.subscribe({ ...options, topic: after })).rejects.toMatchObject({
        code: "IncompatibleSchema",
      });
    const text = await dev.printed(/^Schema refused.*--reset\.$/ms);
    expect(text.split("\n").slice(0, 5)).toEqual([
      "Schema refused on orders, for a consumer. Production would refuse it too. Changes since version 0:",
      "    + quantity: double, required",
      "    - item: string, required",
      "    ~ size: string, now boolean",
      "  To stay compatible (FULL): make new fields optional or give them a default, and keep names and types.",
    ]);
    expect(text.match(/(?<=topics delete )\S+/g)).toEqual(["orders", "orders-billing-RETRY", "orders-billing-DLQ"]);
    for (const command of text.match(/(?<=npx --no-install pulsewire ).*/g) ?? [])
      runSync("sh", ["-c", `${CLI_COMMAND} ${command}`]);
    const consumer = await client.subscribe({ ...options, topic: after });
    await client.send(after, { id: "2", size: true, quantity: 1 });
    expect((await consumer.receive()).value).toEqual({ id: "2", size: true, quantity: 1 });
    expect((await finish()).match(/^Schema refused/gm)).toHaveLength(1);
  },
);

it("prints a refusal that ends the command, but none that the producer's second offer has put right", async () => {
  const { client, admin, finish } = await start();
  const fields = [{ name: "id", type: "string" }];
  for (const topic of ["fits", "differs"]) {
    await admin.schemas.post(topic, {
      type: "JSON",
      schema: JSON.stringify({ type: "record", name: "Theirs", fields }),
      properties: {},
    });
  }
  await client.send(defineTopic("fits", { schema: jsonSchema(z.object({ id: z.string() })) }), { id: "1" });
  const differs = defineTopic("differs", { schema: jsonSchema(z.object({ id: z.boolean() })) });
  await expect(client.send(differs, { id: true })).rejects.toThrow();
  expect((await finish()).match(/^Schema refused on \w+, for a \w+/gm)).toEqual([
    "Schema refused on differs, for a producer",
  ]);
});

it("prints the whole link to a letter in a topic with a long name", async () => {
  const { dev, client } = await start();
  const topic = `${"订".repeat(120)}-billing-DLQ`;
  await client.send(topic, "apples", { properties: ORIGIN });
  const { searchParams } = new URL(await dev.printed(/(http:\S+messages\?\S+)\n/));
  expect([...searchParams.values()]).toEqual([`public/default/${topic}`, expect.stringMatching(/^\d+:0:-1/)]);
});

it.each([
  [[], false],
  [["--clusters", "east"], false],
  [["--pitfalls"], true],
])("with %j, reports never-acknowledged: %s", async (flags, isReported) => {
  const { client, finish } = await start(...flags);
  const worker = await client.subscribe({ topic: "orders", subscription: "billing" });
  for (const fruit of ["apples", "pears"]) await client.send("orders", fruit).then(() => worker.receive());
  await worker.close();
  expect((await finish()).includes("never-acknowledged")).toBe(isReported);
});
