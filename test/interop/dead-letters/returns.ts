// Checks that `pulsewire dead-letters --redrive` reaches only the subscription that has failed.
import { type Consumer, FinalError, type Message, MessageId, stringSchema } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { expect, vi } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { numbered, type Scene, type testIn } from "./scene.ts";

const SOON = { timeout: 30_000 };

async function take<T>(consumer: Consumer<T>, count: number): Promise<Message<T>[]> {
  const messages: Message<T>[] = [];
  while (messages.length < count) messages.push(await consumer.receive(30_000));
  await Promise.all(messages.map((message) => consumer.acknowledge(message)));
  return messages;
}

/** Waits until the subscription `s` of a topic has a number of consumers. */
async function hasConsumers({ admin }: Scene, topic: string, count: number): Promise<void> {
  await expect.poll(async () => (await admin.topics.stats(topic)).subscriptions.s?.consumers, SOON).toHaveLength(count);
}

/** Makes the acknowledgements of commands fail, which leaves what a killed command leaves. */
function loseTheMarks(scene: Scene): Disposable {
  const { client } = scene;
  const subscribe = Object.getPrototypeOf(client).subscribe as typeof client.subscribe;
  return vi.spyOn(Object.getPrototypeOf(client), "subscribe").mockImplementation(async function (this: unknown, o) {
    const consumer = await subscribe.call(this, o as never);
    return Object.assign(consumer, { acknowledge: () => client.send("not://a topic", "") });
  });
}

export function testReturns(test: ReturnType<typeof testIn>): void {
  for (const options of [
    { type: "Shared", retryEnable: true },
    { type: "Failover", retryEnable: true },
    { type: "Shared" },
    { type: "Key_Shared" },
  ] as const) {
    test(`returns letters only to their subscription, twice in a row, with ${JSON.stringify(options)}`, async (scene) => {
      const { client, admin, topic } = scene;
      const schema = stringSchema();
      const deadLetterPolicy = { maxRedeliverCount: 1 };
      const worker = await client.subscribe({ topic, subscription: "s", schema, deadLetterPolicy, ...options });
      const billed: unknown[][] = [];
      let broken = ["a", "b", "c"];
      const bill = ({ value, key, eventTime, properties }: Message<string>): void => {
        if (broken.includes(value)) throw new FinalError("a bug");
        billed.push([value, key, eventTime, properties.region]);
      };
      void worker.run(bill, { onError: () => undefined });
      for (const [n, value] of broken.entries()) {
        await using producer = await client.createProducer({ topic: `${topic}-partition-${n}`, schema });
        await producer.send({ value, key: value, eventTime: n + 1, properties: { region: "eu" } });
      }
      const origins = async () =>
        Object.fromEntries(
          (await scene.listed()).map(({ value, properties: p }) => [value, [p.REAL_TOPIC, p.ORIGIN_MESSAGE_ID]]),
        );
      await expect.poll(() => scene.values(), SOON).toHaveLength(3);
      await hasConsumers(scene, scene.retryTopic, 1);
      const first = await origins();

      broken = ["b"];
      expect(await scene.run("--redrive", "--yes")).toEqual([0, expect.stringContaining("to the subscription s of")]);
      await expect.poll(origins, SOON).toEqual({ b: first.b });
      broken = [];
      expect(await scene.run("--redrive", "--yes")).toEqual([0, expect.stringContaining("Sent back 1 of 1")]);
      await expect
        .poll(() => billed.toSorted(), SOON)
        .toEqual([
          ["a", "a", 1, "eu"],
          ["b", "b", 2, "eu"],
          ["c", "c", 3, "eu"],
        ]);
      expect((await admin.topics.partitionedStats(topic)).msgInCounter).toBe(3);
      expect((await scene.run())[1]).toContain("No dead letters");
    }, 3);
  }

  test("refuses unless the subscription reads its retry topic, and creates nothing there", async (scene) => {
    const { client, admin, topic, retryTopic } = scene;
    await scene.bury("jobs-s-DLQ", ["a", "b"]);
    const refusal = [1, expect.stringMatching(/not read \S+\/jobs-s-RETRY.* retryEnable.* --to TOPIC/)];
    expect(await scene.run("--redrive", "--yes")).toEqual(refusal);
    expect(await admin.topics.list(scene.namespace)).not.toContain(retryTopic);
    await admin.topics.createPartitioned(retryTopic, 2);
    await admin.subscriptions.create(`${retryTopic}-partition-0`, "s");
    expect(await scene.run("--redrive", "--yes")).toEqual(refusal);
    await admin.subscriptions.create(`${retryTopic}-partition-1`, "s");
    await using _ = await client.subscribe({ topic: `${topic}-partition-2`, subscription: "s" });
    expect(await scene.run("--redrive", "--yes")).toEqual(refusal);
    expect(await scene.values()).toEqual(["a", "b"]);
    expect(await scene.run("--to", topic)).toEqual([1, "--to needs --redrive"]);
    for (const to of [scene.named("jobs-s-DLQ"), `${topic}-partition-1`, scene.named("jbos")]) {
      expect((await scene.run("--redrive", "--yes", "--to", to))[0]).toBe(1);
    }
    expect(await scene.values()).toEqual(["a", "b"]);
  }, 3);

  test("shows the copies that wait for a worker, and sends them on with the printed command", async (scene) => {
    const { client, admin, topic, retryTopic } = scene;
    await admin.subscriptions.create(retryTopic, "s");
    await admin.subscriptions.create(scene.named("jobs-s-DLQ"), "dead-letters");
    for (const n of [0, 2, 1, 2]) await scene.bury("jobs-s-DLQ", [`from ${n}`], { ORIGIN_MESSAGE_ID: `1:1:${n}` });
    await client.send(retryTopic, "an ordinary retry");
    expect(await scene.run("--redrive")).toEqual([1, expect.stringMatching(/will wait in \S+-RETRY.*0\.5\.0.*Java/)]);
    const outputs = [await scene.run("--redrive", "--yes"), await scene.run(), await scene.run("--group")];
    for (const [, output] of outputs) {
      expect(output).toContain("4 returned letters wait in");
      expect(output).not.toMatch(/No dead letters|clear-backlog/);
    }
    const worker = await client.subscribe({ topic: retryTopic, subscription: "s", ackReceiptEnabled: true });
    await worker.receive(30_000);
    await take(worker, 1);
    expect((await scene.run())[1]).toContain("No dead letters");
    await worker.close();

    const [, output] = await scene.run();
    expect(output).toContain("3 returned letters wait in");
    const command = /pulsewire (dead-letters .*)/.exec(output)?.[1]?.split(" ") ?? [];
    expect(await runCli(...command, "--yes")).toEqual([0, expect.stringContaining("Sent back 3 of 3")]);
    const sentOn = await Promise.all([0, 1, 2].map((n) => scene.texts(`${topic}-partition-${n}`)));
    expect(sentOn).toEqual([[], ["from 1"], ["from 2", "from 2"]]);
    expect((await scene.run())[1]).toMatch(/No dead letters.*clear-backlog/s);
    expect(await scene.texts(retryTopic)).toEqual(["an ordinary retry"]);
  }, 3);

  test("finds the retry topic of a worker with two topics", async (scene) => {
    const { client, admin, topic } = scene;
    const other = scene.named("mail");
    await admin.subscriptions.create(other, "s");
    const worker = await client.subscribe({
      topics: [topic, other],
      subscription: "s",
      type: "Shared",
      retryEnable: true,
    });
    await scene.bury("jobs-s-DLQ", ["a mail"], { REAL_TOPIC: other });
    const [code] = await scene.runFor(
      other,
      "s",
      "--dead-letter-topic",
      scene.named("jobs-s-DLQ"),
      "--redrive",
      "--yes",
    );
    expect([code, (await take(worker, 1))[0]?.text()]).toEqual([0, "a mail"]);
    expect((await admin.topics.stats(other)).msgInCounter).toBe(0);
  });

  test("returns letters to a retry topic with another name, and finds the copies that wait there", async (scene) => {
    const retryLetterTopic = scene.named("again");
    const deadLetterPolicy = { maxRedeliverCount: 1, retryLetterTopic };
    const options = {
      topic: scene.topic,
      subscription: "s",
      type: "Shared",
      retryEnable: true,
      deadLetterPolicy,
    } as const;
    await (await scene.client.subscribe(options)).close();
    await scene.bury("jobs-s-DLQ", ["a", "b"]);
    expect((await scene.run("--redrive", "--yes", "--to", retryLetterTopic))[1]).toContain("2 returned letters wait");
    const copies = ["--dead-letter-topic", retryLetterTopic];
    expect(await scene.values(...copies)).toEqual(["a", "b"]);
    expect(await scene.run(...copies, "--redrive", "--yes")).toEqual([1, expect.stringContaining("--to TOPIC")]);
    expect((await scene.run(...copies, "--dismiss", "--yes", "--count", "1"))[0]).toBe(0);
    const [copy] = await take(await scene.client.subscribe(options), 1);
    expect([copy?.text(), copy?.properties.RECONSUMETIMES]).toEqual(["b", "0"]);
  });

  test("keeps letters open if the topic in --to has only a reader", async (scene) => {
    const topic = scene.named("watched");
    await using _ = await scene.client.createReader({ topic, startMessageId: MessageId.latest });
    await scene.bury("jobs-s-DLQ", ["a"]);
    const refusal = [1, expect.stringContaining("has no subscription")];
    expect(await scene.run("--redrive", "--yes", "--to", topic)).toEqual(refusal);
    expect(await scene.values()).toEqual(["a"]);
  });

  test("does not take another topic for a retry topic because it has the subscription too", async (scene) => {
    const other = scene.named("jobs-v2");
    for (const subscription of ["s", "mail"]) await scene.admin.subscriptions.create(other, subscription);
    await scene.bury("jobs-s-DLQ", ["a"]);
    const [code, output] = await scene.run("--redrive", "--yes", "--to", other);
    expect([code, output]).toEqual([0, expect.stringContaining("All subscriptions of the topic receive the copies")]);
    expect(output).not.toContain("--dead-letter-topic");
    expect((await scene.received(other)).map(({ properties }) => properties)).toEqual([{}]);
  });

  test("sends waiting copies on only once, also from a retry topic with another name", async (scene) => {
    const again = scene.named("again");
    await scene.admin.subscriptions.create(again, "s");
    await scene.bury("jobs-s-DLQ", ["a", "b"]);
    expect((await scene.run("--redrive", "--yes", "--to", again))[0]).toBe(0);
    for (const sent of ["2 of 2", "0 of 0"]) {
      expect(await scene.resend("--dead-letter-topic", again, "--yes")).toEqual([0, expect.stringContaining(sent)]);
    }
    expect(await scene.texts()).toEqual(["a", "b"]);
  });

  test("continues if another return has just created the subscription that closes letters", async (scene) => {
    await scene.bury("jobs-s-DLQ", ["a"]);
    const { subscriptions } = scene.admin;
    const create = subscriptions.create.bind(subscriptions);
    using _ = vi.spyOn(Object.getPrototypeOf(subscriptions), "create").mockImplementation(async (name, own) => {
      await create(`${name}`, `${own}`, "earliest");
      await create(`${name}`, `${own}`, "earliest");
    });
    expect(await scene.resend("--yes")).toEqual([0, expect.stringContaining("Sent back 1 of 1")]);
  });

  test("does not take the retries in a topic with any name for dead letters", async (scene) => {
    await scene.admin.subscriptions.create(scene.named("later"), "s");
    await scene.bury("later", ["a retry"], { REAL_SUBSCRIPTION: "s", RECONSUMETIMES: "1" });
    await scene.bury("attic", ["a letter"], { REAL_SUBSCRIPTION: "s", RECONSUMETIMES: "1" });
    expect(await scene.values("--dead-letter-topic", scene.named("later"))).toEqual([]);
    expect(await scene.values("--dead-letter-topic", scene.named("attic"))).toEqual(["a letter"]);
    await scene.admin.subscriptions.create(scene.named("later"), "dead-letters");
    expect(await scene.values("--dead-letter-topic", scene.named("later"))).toEqual(["a retry"]);
  });

  test("does not take the retries in a later partition for dead letters, if the first one is empty", async (scene) => {
    const properties = { REAL_SUBSCRIPTION: "s", RECONSUMETIMES: "1" };
    for (const name of ["later", "attic"]) await scene.admin.topics.createPartitioned(scene.named(name), 3);
    for (const subscription of ["s", "other"])
      await scene.admin.subscriptions.create(scene.named("later"), subscription);
    await scene.bury("later-partition-1", ["a retry"], properties);
    await scene.bury("attic-partition-1", ["a letter"], properties);
    expect(await scene.values("--dead-letter-topic", scene.named("later"))).toEqual([]);
    expect(await scene.values("--dead-letter-topic", scene.named("attic"))).toEqual(["a letter"]);
  });

  test("finishes an interrupted return without a second copy, whatever the next one selects", async (scene) => {
    const all = numbered(30);
    await scene.admin.topics.createPartitioned(scene.named("jobs-s-DLQ"), 2);
    await scene.bury("jobs-s-DLQ-partition-0", all.slice(0, 20), {}, { batchingEnabled: false });
    await scene.bury("jobs-s-DLQ-partition-1", all.slice(20));
    await scene.admin.subscriptions.create(scene.retryTopic, "s");
    expect((await scene.run("--redrive", "--yes", "--count", "2"))[0]).toBe(0);
    {
      using _ = loseTheMarks(scene);
      expect(await scene.run("--redrive", "--yes", "--count", "15")).toEqual([1, expect.stringContaining("0 of 15")]);
    }
    expect(await scene.values()).toEqual(all.slice(2));
    expect((await scene.run())[1]).toContain("A return is unfinished");
    expect((await scene.run("--redrive", "--yes", "--count", "3"))[1]).toContain("Sent back 3 of 3");
    expect((await scene.run())[1]).not.toContain("unfinished");
    expect(await scene.values()).toEqual(all.slice(17));
    {
      using _ = loseTheMarks(scene);
      expect((await scene.run("--redrive", "--yes"))[0]).toBe(1);
    }
    await scene.admin.topics.unload(scene.retryTopic);
    expect((await scene.run("--redrive", "--yes"))[1]).toContain("Sent back 13 of 13");
    expect(await scene.texts(scene.retryTopic)).toEqual(all);
  });

  test("returns the versions of a schema that the retry topic rejects, or that a letter only names", async (scene) => {
    const { client, admin, topic, retryTopic } = scene;
    const record = (...fields: object[]) => avroSchema<object>({ type: "record", name: "P", fields } as never);
    const [id, fee] = [
      { name: "id", type: "int" },
      { name: "fee", type: "int" },
    ];
    const versions = [record(id), record({ ...fee, default: 0 }, id), record(fee, id)];
    const values = [{ id: 1 }, { fee: 20, id: 2 }, { fee: 30, id: 3 }];
    await admin.subscriptions.create(retryTopic, "s");
    await admin.subscriptions.create(scene.named("jobs-s-DLQ"), "kept");
    const properties = { REAL_TOPIC: topic, ORIGIN_MESSAGE_ID: "999999:1:-1" };
    const letters = [];
    for (const schema of versions) {
      await client.createProducer({ topic, schema });
      letters.push(await client.createProducer({ topic: scene.named("jobs-s-DLQ"), schema }));
    }
    for (const n of [0, 2]) await letters[n]?.send({ value: values[n] as object, properties });
    const data = versions[1]?.encode(values[1] as object) as Uint8Array;
    await client.send(scene.named("jobs-s-DLQ"), data, { properties: { ...properties, REAL_SCHEMA: `1@${topic}` } });
    expect(await scene.run("--redrive", "--yes")).toEqual([0, expect.stringContaining("Sent back 3 of 3")]);
    const worker = await client.subscribe({ topic: retryTopic, subscription: "s", schema: versions[1] as never });
    const copies = await take<object>(worker, 3);
    expect(copies.map(({ value }) => ({ ...value }))).toEqual([{ fee: 0, id: 1 }, values[2], values[1]]);
    expect(copies[1]?.properties.REAL_SCHEMA).toBe(`2@${topic}`);
  });

  test("returns a letter in chunks, one without a value, and one of Java's client", async (scene) => {
    const { client, topic, retryTopic } = scene;
    const large = "x".repeat(6 * 2 ** 20);
    await scene.admin.subscriptions.create(retryTopic, "s");
    await scene.bury("jobs-s-DLQ", [large], {}, { batchingEnabled: false, chunkingEnabled: true });
    await (await client.createProducer({ topic: scene.named("jobs-s-DLQ") })).send({ key: "gone", data: null });
    const java = { REAL_TOPIC: `${topic}-partition-1`, ORIGIN_MESSAGE_ID: "7:8:1" };
    await scene.bury("jobs-partition-1-s-DLQ", ["java"], { ...java, RECONSUMETIMES: "17", DELAY_TIME: "1000" });
    expect((await scene.run("--redrive", "--yes"))[1]).toContain("3 returned letters wait");
    const copies = await scene.received(retryTopic);
    expect(copies.map(({ data, hasNullValue }) => hasNullValue || data.length)).toEqual([large.length, true, 4]);
    const RETURNED_LETTER = expect.any(String);
    expect(copies[2]?.properties).toEqual({ ...java, REAL_SUBSCRIPTION: "s", RECONSUMETIMES: "0", RETURNED_LETTER });
  }, 2);
}
