import { createRequire } from "node:module";
import { runInNewContext } from "node:vm";
import * as own from "@pulsewire/client";
import { Client } from "@pulsewire/client/compat";
import { messages$ } from "@pulsewire/client/rxjs";
import { createNodeClientRuntime } from "@pulsewire/runtime/node";
import { startTestCluster } from "@pulsewire/server/testing";
import { build } from "esbuild";
import { firstValueFrom, lastValueFrom, toArray } from "rxjs";
import { expect, it } from "vitest";
import { z } from "zod";
import { PulsarClient as InPage } from "../../../packages/client/src/browser.ts";

/** Returns another copy of the package, as a bundler gives one to each part of an application. */
async function loadCopy() {
  const contents = `export * from "@pulsewire/client"; export * from "@pulsewire/client/rxjs";
    export * as compat from "@pulsewire/client/compat";`;
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: import.meta.dirname },
    bundle: true,
    write: false,
    platform: "node",
    format: "cjs",
    target: "node26",
    conditions: ["source"],
    external: ["rxjs"],
    define: { "import.meta.url": JSON.stringify(import.meta.url) },
    logLevel: "error",
  });
  const module = { exports: {} };
  new Function("module", "require", outputFiles[0].text)(module, createRequire(import.meta.url));
  return module.exports;
}

const copy = await loadCopy();

it("accepts the ids and transactions of another copy of the package", async () => {
  expect(copy.MessageId).not.toBe(own.MessageId);
  await using t = await startTestCluster();
  await using other = new copy.PulsarClient({ serviceUrl: t.serviceUrl });
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  const id = await other.send("t", "hello");
  const reader = await t.client.createReader({ topic: "t", startMessageId: copy.MessageId.earliest });
  expect((await reader.readNext()).text()).toBe("hello");
  await reader.seek(runInNewContext("new Date(0)"));
  await consumer.seek(id, { inclusive: true });
  await consumer.receive();
  const transaction = await other.newTransaction();
  await consumer.acknowledge(id, { transaction });
  await transaction.commit();
  expect((await t.admin.topics.stats("t")).subscriptions.s.msgBacklog).toBe(0);
});

it("gives a message back after an abort of another copy's transaction", async () => {
  await using t = await startTestCluster();
  await using other = new copy.PulsarClient({ serviceUrl: t.serviceUrl });
  const options = { topic: "t", subscription: "s", type: "Shared", negativeAckRedeliveryDelayMs: 10 };
  const consumer = await t.client.subscribe(options);
  for (const text of "ab") await t.client.send("t", text);
  const messages = [await consumer.receive(), await consumer.receive()];
  const transaction = await other.newTransaction();
  await consumer.acknowledge(messages, { transaction });
  await transaction.abort();
  const again = [await consumer.receive(5000), await consumer.receive(5000)];
  expect(again.map((message) => message.text()).sort()).toEqual(["a", "b"]);
});

it("recognises the errors of another copy, but not as an application's subclass", () => {
  class Rejected extends own.FinalError {}
  const error = new copy.TimeoutError("late");
  expect([own.PulsarError, own.TimeoutError, own.SchemaError].map((type) => error instanceof type)).toEqual([
    true,
    true,
    false,
  ]);
  expect(new Rejected("no")).toBeInstanceOf(copy.FinalError);
  expect(new Rejected("no")).toBeInstanceOf(Rejected);
  expect(new own.FinalError("no")).not.toBeInstanceOf(Rejected);
});

it("processes and completes a stream with the operators of another copy", async () => {
  await using t = await startTestCluster();
  const consumer = await t.client.subscribe({ topic: "t", subscription: "s" });
  for (const source of [messages$, copy.messages$]) {
    await t.client.send("t", "hello");
    expect(await firstValueFrom(source(consumer).pipe(copy.acknowledging(async (m) => m.text())))).toBe("hello");
  }
  const rest = lastValueFrom(copy.messages$(consumer).pipe(toArray()));
  await consumer.close();
  expect(await rest).toEqual([]);
  expect((await t.admin.topics.stats("t")).subscriptions.s.msgBacklog).toBe(0);
});

it("accepts the ids and credentials of another copy in the official client's API", async () => {
  await using t = await startTestCluster();
  const authentication = new copy.compat.AuthenticationToken({ token: "t" });
  const client = new Client({ serviceUrl: t.serviceUrl, authentication });
  await t.client.send("t", "old");
  const reader = await client.createReader({ topic: "t", startMessageId: copy.compat.MessageId.latest() });
  await t.client.send("t", "new");
  expect(String((await reader.readNext()).getData())).toBe("new");
  await client.close();
});

it("waits for a codec whose promises are not those of the global class", async () => {
  await using t = await startTestCluster();
  const runtime = createNodeClientRuntime();
  const foreign = runInNewContext("Promise");
  const codec = { ...runtime.codec, decompress: (...all) => foreign.resolve(runtime.codec.decompress(...all)) };
  await using client = new own.PulsarClient({ serviceUrl: t.serviceUrl, runtime: { ...runtime, codec } });
  const consumer = await client.subscribe({ topic: "t", subscription: "s" });
  await (await t.client.createProducer({ topic: "t", compressionType: "ZLIB" })).send("z".repeat(9000));
  expect((await consumer.receive()).text()).toBe("z".repeat(9000));
});

it("gives a key function the stored value of a schema from another copy", async () => {
  await using t = await startTestCluster();
  const schema = copy.jsonSchema(z.object({ name: z.string().toLowerCase() }));
  await t.client.send(copy.defineTopic("t", { schema, key: ({ name }) => name }), { name: "Ann" });
  expect(await t.messages("t")).toMatchObject([{ key: "ann" }]);
});

it("runs a queue that another copy of the package has defined", async () => {
  const jobs = copy.defineQueue("jobs", { schema: copy.stringSchema(), attempts: 1 });
  await using t = await startTestCluster({ topics: [jobs] });
  const client = t.createClient();
  const call = Promise.withResolvers();
  const worker = await client.subscribe({ ...jobs, consumerName: "pod-7" });
  void worker.run(({ value }, { isLastAttempt }) => call.resolve([value, isLastAttempt]));
  await client.send(jobs, "report");
  expect([await call.promise, await client.close({ drain: true })]).toEqual([["report", true], { drained: true }]);
  await using page = new InPage({ serviceUrl: t.webSocketUrl });
  await expect(page.subscribe(jobs)).rejects.toThrow("another copy of @pulsewire/client");
});
