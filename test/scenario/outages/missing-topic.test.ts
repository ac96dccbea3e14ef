// A handler's send to a missing topic is no outage, because other messages may not need that topic.
import { defineQueue, stringSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";

const mailsOf = (tenant) => defineQueue(`mails-${tenant}`, { schema: stringSchema() });
const jobs = defineQueue("jobs", { schema: stringSchema(), attempts: 2, retryDelayMs: 1000 });

it.each([
  ["without a probe", {}],
  ["with a probe", { circuitBreaker: { probe: () => true } }],
])("finishes the other jobs %s, and keeps those of a missing queue as letters that name it", async (_, options) => {
  await using t = await startTestCluster({
    clock: "virtual",
    network: "memory",
    topics: [jobs, mailsOf("a"), mailsOf("b")],
  });
  for (const job of ["gone/1", "a/2", "b/3", "gone/4", "a/5"]) await t.client.send(jobs, job);
  const worker = await t.client.subscribe(jobs);
  void worker.run(async ({ value }) => void (await t.client.send(mailsOf(value.split("/")[0]), value)), options);
  await t.time.advance(5000);

  const textsOf = async (topic) => (await t.messages(topic)).map((message) => message.text());
  expect([await textsOf("mails-a"), await textsOf("mails-b")]).toEqual([["a/2", "a/5"], ["b/3"]]);
  const letters = await t.messages("jobs-workers-DLQ");
  expect(letters.map((letter) => letter.text()).sort()).toEqual(["gone/1", "gone/4"]);
  for (const { properties } of letters)
    expect(JSON.stringify(properties)).toMatch(/mails-gone has a setup, but does not exist; run pulsewire apply/);
});
