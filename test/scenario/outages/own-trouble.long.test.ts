import { generateKeyPairSync } from "node:crypto";
import {
  defineTopic,
  FinalError,
  fixedKeys,
  MessageId,
  PulsarError,
  stringSchema,
  UnavailableError,
} from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { describe, expect, it } from "vitest";
import { range } from "../service-fixture.ts";
import { byKey, startJobs } from "./outage-fixture.ts";

describe("a key store", () => {
  const { publicKey, privateKey } = generateKeyPairSync("rsa", {
    modulusLength: 2048,
    publicKeyEncoding: { type: "spki", format: "pem" },
    privateKeyEncoding: { type: "pkcs8", format: "pem" },
  });

  /** Sends one job for each letter, which names its private key. */
  async function startEncrypted(names) {
    const service = await startJobs();
    await service.t.admin.subscriptions.create("jobs", "s", "earliest");
    for (const [n, name] of [...names].entries()) {
      const cryptoKeyReader = fixedKeys({ publicKeys: { [name]: publicKey } });
      const options = {
        topic: "jobs",
        schema: stringSchema(),
        batchingEnabled: false,
        encryptionKeys: [name],
        cryptoKeyReader,
      };
      await (await service.t.client.createProducer(options)).send({ value: String(n), key: "k" });
    }
    return service;
  }

  it.each([
    ["reports an outage", {}, () => Promise.reject(new UnavailableError("no key now"))],
    ["fails unclearly", {}, () => Promise.reject(new Error("the vault is sealed"))],
    ["has lost its token", { cryptoFailureAction: "DISCARD" }, () => Promise.reject(new Error("token revoked"))],
    ["is not there", {}, () => Promise.reject(new Error("no key store"))],
    ["hangs", { type: "Shared", concurrency: 1, ackTimeoutMs: 1000 }, () => new Promise(() => undefined)],
    ["has the status 503", { cryptoFailureAction: "DISCARD" }, () => Promise.reject({ status: 503 })],
  ])("that %s holds the messages in order, %o", async (_, options, fail) => {
    const { t, start, stored, stalls } = await startEncrypted("aba");
    let isDown = true;
    const cryptoKeyReader = { getPrivateKey: () => (isDown ? fail() : { key: privateKey }) };
    await start("run", { ...options, cryptoKeyReader }, () => undefined);
    await t.time.advance(100_000);
    expect([stored, stalls()]).toEqual([[], ["decryption"]]);
    isDown = false;
    while (stored.length < 3) await t.time.advance(5000);
    expect([stored, stalls()]).toEqual([[0, 1, 2], []]);
  });

  it.each([new FinalError("gone"), new Error("key not found"), new Error("not mine")])(
    "that lacks one key lets the others pass: %s",
    async (error) => {
      const { t, start, stored, stalls } = await startEncrypted("abab");
      const getPrivateKey = async (name) => (name === "a" ? Promise.reject(error) : { key: privateKey });
      await start("run", { cryptoKeyReader: { getPrivateKey } }, () => undefined);
      while (stored.length < 2) await t.time.advance(500);
      expect([stored, stalls()]).toEqual([[1, 3], []]);
    },
  );

  it.each(["FAIL", "DISCARD", "CONSUME"])(
    "whose error only sounds like an outage holds the other keys for five minutes, and loses nothing with %s",
    async (cryptoFailureAction) => {
      let isDown = true;
      const { t, start, stored, stalls } = await startEncrypted("abab");
      const getPrivateKey = async (name) =>
        isDown && name === "a" ? Promise.reject(new Error("not for this connector")) : { key: privateKey };
      await start("run", { cryptoKeyReader: { getPrivateKey }, cryptoFailureAction }, () => undefined);
      while (stalls().length === 0) await t.time.advance(100);
      await t.time.advance(290_000);
      expect(stored).toEqual([]);
      while (stored.length < 2) await t.time.advance(5000);
      expect([stored, stalls()]).toEqual([[1, 3], []]);
      await t.time.advance(1000);
      expect((await t.admin.topics.stats("jobs")).subscriptions.s.msgBacklog).toBe(2);
      isDown = false;
      await t.admin.topics.unload("jobs");
      while (stored.length < 4) await t.time.advance(500);
      expect(stored).toEqual([1, 3, 0, 2]);
    },
  );

  it("whose error only sounds like an outage pauses a sending handler for five minutes", async () => {
    const { t, client, send, start, dead } = await startJobs();
    const getPublicKey = () => Promise.reject(new Error("not for this connector"));
    const secrets = defineTopic("secrets", { encryptionKeys: ["a"], cryptoKeyReader: { getPublicKey } });
    await send(2, 1);
    await start("run", {}, () => client.send(secrets, "x"));
    await t.time.advance(290_000);
    expect(dead).toEqual([]);
    await t.time.advance(90_000);
    expect(dead).toEqual([0, 1]);
  });

  it("leaves no stall behind a closed reader", async () => {
    const { t, client, stalls } = await startEncrypted("a");
    const cryptoKeyReader = { getPrivateKey: () => Promise.reject(new Error("status 503")) };
    const reader = await client.createReader({ topic: "jobs", startMessageId: MessageId.earliest, cryptoKeyReader });
    await t.time.advance(5000);
    expect(stalls()).toEqual(["decryption"]);
    await reader.close();
    await t.time.advance(20_000);
    expect(stalls()).toEqual([]);
  });

  it("uses no attempt of a handler that sends encrypted messages", async () => {
    const { t, client, send, start, stored, dead } = await startJobs();
    let isDown = true;
    const getPublicKey = async () => (isDown ? Promise.reject(new Error("status 503")) : { key: publicKey });
    const secrets = defineTopic("secrets", { encryptionKeys: ["a"], cryptoKeyReader: { getPublicKey } });
    await send(2, 1);
    await start("run", {}, () => client.send(secrets, "x"));
    await t.time.advance(30_000);
    isDown = false;
    while (stored.length + dead.length < 2) await t.time.advance(5000);
    expect(stored).toEqual([0, 1]);
  });
});

it("a registry that does not answer holds the messages in order", async () => {
  const { t, subscribe, done, stalls } = await startJobs();
  const topic = defineTopic("jobs", {
    schema: avroSchema({ type: "record", name: "Job", fields: [{ name: "n", type: "int" }] }),
  });
  const stored = [];
  void (await subscribe({ topic })).run(({ value }, { attempt }) => stored.push([value.n, attempt]));
  await done(t.client.createProducer({ topic }));
  const fault = t.cluster.faults.commands.drop("GET_SCHEMA", { count: 1000 });
  for (const n of range(3)) await done(t.client.send(topic, { n }, { key: "k" }));
  await t.time.advance(200_000);
  expect([stored, stalls()]).toEqual([[], ["schema"]]);
  fault[Symbol.dispose]();
  await t.time.advance(40_000);
  expect([stored, stalls()]).toEqual([range(3).map((n) => [n, 1]), []]);
});

describe.each(["run", "runBatches"])("a coordinator uses no attempt of %s", (way) => {
  it.each([
    ["NEW_TXN", 60_000],
    ["ADD_PARTITION_TO_TXN", 60_000],
    ["ADD_SUBSCRIPTION_TO_TXN", 5000],
    ["END_TXN", 60_000],
    ["END_TXN", 5000],
    ["END_TXN_RESPONSE", 60_000],
  ])("if it loses %s, with a timeout of %d ms", async (command, timeoutMs) => {
    const { t, client, send, subscribe, dead, stalls } = await startJobs();
    const results = defineTopic("results", { schema: stringSchema() });
    const stored = [];
    const attempts = new Set();
    void (await t.client.subscribe({ topic: results, subscription: "s" })).run(({ value }) =>
      stored.push(Number(value)),
    );
    const handler = async (given, { transaction, attempt, attemptOf }) => {
      for (const message of [given].flat()) {
        attempts.add(attempt ?? attemptOf(message));
        await client.send(results, message.value, { transaction });
      }
    };
    const consumer = await subscribe();
    void consumer[way](handler, { transaction: { timeoutMs } });
    await t.settle();
    consumer.pause({ handlers: true });
    await send(12, 2);
    const fault = t.cluster.faults.commands.drop(command, { count: 1000 });
    consumer.resume();
    await t.time.advance(100_000, { timeoutMs: 0 });
    if (stored.length < 12) expect(stalls()).toContain("outage");
    await t.time.advance(200_000, { timeoutMs: 0 });
    fault[Symbol.dispose]();
    await t.time.advance(150_000, { timeoutMs: 0 });
    expect([byKey(stored, 2), dead, [...attempts], stalls()]).toEqual([byKey(range(12), 2), [], [1], []]);
  });

  const errors = [new Error("own"), new PulsarError("SchemaEncoding", "own")];
  it.each(errors)("but does not excuse a handler's own $name by being slow", async (error) => {
    const { t, send, subscribe, dead } = await startJobs();
    const attempts = [];
    const handler = (given, { attempt, attemptOf }) => {
      attempts.push(attempt ?? attemptOf(given[0]));
      throw error;
    };
    const consumer = await subscribe({ deadLetterPolicy: { maxRedeliverCount: 1 } });
    void consumer[way](handler, { transaction: { timeoutMs: 5000 } });
    await t.settle();
    t.cluster.faults.commands.delay("NEW_TXN", 3000, { count: 1000 });
    await Promise.all([send(1, 1), t.time.advance(120_000, { timeoutMs: 0 })]);
    expect([attempts, dead.length]).toEqual([[1, 2], 1]);
  });

  it("but does not excuse a FinalError by being slow", async () => {
    const { t, send, subscribe, dead } = await startJobs();
    let calls = 0;
    const handler = () => {
      calls++;
      throw new FinalError("never");
    };
    void (await subscribe())[way](handler, { transaction: { timeoutMs: 5000 } });
    await t.settle();
    t.cluster.faults.commands.delay("NEW_TXN", 3000);
    await Promise.all([send(1, 1), t.time.advance(30_000, { timeoutMs: 0 })]);
    expect([calls, dead.length]).toEqual([1, 1]);
  });
});
