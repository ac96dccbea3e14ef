// Checks `pulsewire dead-letters` on a cluster, by what consumers receive afterwards.
import { defineTopic } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import { expect, vi } from "vitest";
import { runWorker } from "./crashing-worker.ts";
import { testReturns } from "./returns.ts";
import { type Address, numbered, testIn } from "./scene.ts";
import { testSharedTopics } from "./shared-topics.ts";

export function testDeadLetters(address: () => Address, isWanted = (_name: string) => true): void {
  const test = testIn(address, isWanted);
  testReturns(test);
  testSharedTopics(test);

  test("groups and filters letters by their reasons, prints these as text, and returns letters without them", async (scene) => {
    const why = (name: string, text: string) => ({
      DEAD_LETTER_ERROR: name,
      DEAD_LETTER_MESSAGE: text,
      DEAD_LETTER_ATTEMPTS: "3",
    });
    await scene.bury("jobs-s-DLQ", ["a", "b"], why("Error", 'order "17" is\nunknown'));
    await scene.bury("jobs-s-DLQ", ["c"], why("Error", 'order "2f0" is unknown'));
    await scene.bury("jobs-s-DLQ", ["d"], why("S3Error", "\u001b[2Jgone"));
    await scene.bury("jobs-s-DLQ", ["e"]);
    const [, table] = await scene.run("--group");
    expect(table).toMatch(/3 +Error: order "#" is unknown\n +1 +S3Error: \[#\n +1 +\(no reason given\)/);
    const [, list] = await scene.run();
    expect([list.includes("\u001b[2J"), list.includes("gone")]).toEqual([false, true]);
    const groups = (await scene.listed("--group")) as unknown as { filter: string }[];
    const selected: unknown[][] = [];
    for (const { filter } of groups) selected.push(await scene.values("--filter", filter));
    expect(selected).toEqual([["a", "b", "c"], ["d"], ["e"]]);
    await scene.resend("--yes", "--filter", "letter.error = S3Error and letter.attempts > 2");
    expect((await scene.received()).map((message) => [message.text(), message.properties])).toEqual([["d", {}]]);
  });

  test("shows the reason of a decoding error in the table", async (scene) => {
    const topic = defineTopic(scene.topic, {
      schema: { info: undefined, encode: () => new Uint8Array(1), decode: () => BigInt("x") },
    });
    const consumer = await scene.client.subscribe({
      topic,
      subscription: "s",
      type: "Shared",
      deadLetterPolicy: { maxRedeliverCount: 1 },
    });
    const letters = await scene.client.subscribe({ topic: scene.named("jobs-s-DLQ"), subscription: "alerts" });
    void consumer.run(({ value }) => value);
    await scene.client.send(scene.topic, "x");
    await letters.receive(30_000);
    expect((await scene.run())[1]).toContain("the value cannot be decoded: Cannot convert x to a BigInt");
  });

  test("says how to free returned letters, which keeps the open ones", async (scene) => {
    const letters = scene.named("jobs-s-DLQ");
    await scene.admin.subscriptions.create(letters, "dead-letters");
    for (const text of "ab") await scene.client.send(letters, text);
    const advice = `clear-backlog ${scene.namespace}/jobs-s-DLQ --subscription dead-letters`;
    expect((await scene.run())[1]).not.toContain(advice);
    expect((await scene.resend("--yes", "--count", "1"))[1]).toContain(advice);
    expect((await scene.run())[1]).toContain(advice);
    await scene.admin.subscriptions.skipAll(letters, "dead-letters");
    expect((await scene.run())[1]).not.toContain(advice);
    expect(await scene.values()).toEqual(["b"]);
  });

  test("the guide finds and moves a message in a batch that kills its process, and loses no other", async (scene) => {
    const { client, topic } = scene;
    const texts = numbered(40);
    const producers = await Promise.all(
      [0, 1].map((n) => client.createProducer({ topic: `${topic}-partition-${n}`, batchingType: "Default" })),
    );
    const sent = [...texts.slice(0, 20), "fatal", ...texts.slice(20)];
    const ids = await Promise.all(sent.map((data, n) => producers[n % 2]?.send({ data, key: data })));
    expect(ids[20]?.batchIndex).toBeGreaterThan(0);
    const search = await runWorker(address().serviceUrl, topic, { FIND_CRASH: "1" }).catch(String);
    const found = search.match(/(?<=^starting )[\d:]+/gm)?.at(-1);
    for (const [n, producer] of producers.entries()) await producer.send({ data: "end", key: `end ${n}` });
    const rest = await runWorker(address().serviceUrl, topic, { GIVE_UP: found });
    expect(new Set(`${search}\n${rest}`.match(/(?<=^billed )job.*/gm))).toEqual(new Set(texts));
    expect(await scene.values()).toEqual(["fatal"]);
    for (const n of [0, 1]) expect(await scene.texts(`${topic}-partition-${n}`)).toEqual([]);
  }, 2);

  test("warns about a field that no letter has, and changes nothing because of it", async (scene) => {
    await scene.bury("jobs-s-DLQ", ['{"quantity":5}', '{"quantity":6}', '{"quantity":7,"rare":1}']);
    const warning = "--filter: No dead letter has value.quantiy. Did you mean value.quantity?";
    const misspelt = ["--filter", "value.quantiy != 5"];
    expect(await scene.run(...misspelt)).toEqual([0, expect.stringContaining(warning)]);
    for (const flags of [["--dismiss"], ["--redrive", "--count", "1"]]) {
      expect(await scene.run(...misspelt, ...flags, "--yes")).toEqual([1, expect.stringContaining(warning)]);
    }
    expect(await scene.values()).toHaveLength(3);
    const dismiss = (filter: string, ...flags: string[]) =>
      scene.run("--dismiss", "--yes", "--filter", filter, ...flags);
    expect(await dismiss("value.rare != 1", "--count", "1")).toEqual([0, expect.not.stringContaining("--filter")]);
    expect(await dismiss("value.quantiy = 1 || value.quantity == 7")).toEqual([0, expect.stringContaining(warning)]);
    expect(await scene.values()).toEqual([{ quantity: 6 }]);
  });

  test("lists without changing anything, and keeps control characters out of the terminal", async (scene) => {
    const { admin, namespace } = scene;
    expect((await scene.run())[1]).toContain("jobs-s-DLQ does not exist");
    expect(await scene.runFor(scene.named("jbos"), "s")).toEqual([1, expect.stringContaining("/jobs?")]);
    expect(await scene.runFor(scene.topic, "other")).toEqual([1, expect.stringContaining("no subscription other")]);
    expect((await scene.run("--dead-letter-topic", scene.named("none")))[0]).toBe(1);
    expect((await admin.topics.list(namespace)).filter((name) => !name.includes("__"))).toEqual([scene.topic]);
    await scene.bury("jobs-s-DLQ", ["\u009b2J\nred", ...numbered(101)]);
    const [code, output] = await scene.run();
    expect([code, output.includes("\u009b"), output.includes("job 98"), output.includes("job 99")]).toEqual([
      0,
      false,
      true,
      false,
    ]);
    expect(output).toContain("102 dead letters");
    expect(await scene.values("--filter", 'text = "job 7"')).toEqual(["job 7"]);
    expect(await scene.run("--dismiss", "--yes", "--filter", "")).toEqual([
      1,
      expect.stringMatching(/^--filter is empty/),
    ]);
    expect(await scene.run("--filter", "key =")).toEqual([1, expect.stringMatching(/^--filter: /)]);
    expect(await scene.resend()).toEqual([1, expect.stringMatching(/All subscriptions .* Add --yes/)]);
    const subscriptions = await admin.subscriptions.list(scene.named("jobs-s-DLQ"));
    expect(subscriptions.filter((name) => name.endsWith("-returned"))).toEqual([]);
    expect(await scene.texts()).toEqual([]);
  });

  test("returns single letters of a batch once, and then the others in order", async (scene) => {
    const all = numbered(1200);
    await scene.bury("jobs-s-DLQ", all);
    const [, second, third] = await scene.listed("--count", "3");
    expect((await scene.resend("--yes", "--id", `${second?.id}`))[0]).toBe(0);
    expect(await scene.resend("--yes", "--id", `${second?.id}`)).toEqual([
      1,
      expect.stringContaining("no open letter"),
    ]);
    expect((await scene.run("--dismiss", "--yes", "--id", `${third?.id}`))[0]).toBe(0);
    expect((await scene.resend("--yes", "--count", "2"))[1]).toContain("Sent back 2 of 2");
    expect((await scene.resend("--yes", "--json"))[1]).toContain('{"returned":1196,"left":0}');
    expect(await scene.texts()).toEqual(["job 1", "job 0", ...all.slice(3)]);
    const { subscriptions } = await scene.admin.topics.stats(scene.named("jobs-s-DLQ"));
    expect(subscriptions["pulsewire-console-returned"]?.msgBacklog).toBe(0);
    expect(await scene.values()).toEqual([]);
  });

  test("takes the oldest letters of all dead-letter topics", async (scene) => {
    for (const [i, partition] of [1, 0, 1, 1, 0, 0].entries()) {
      await scene.bury(`jobs-partition-${partition}-s-DLQ`, [`job ${i}`], { REAL_TOPIC: `${scene.topic}-partition-0` });
    }
    expect(await scene.values("--count", "3")).toEqual(numbered(3));
    expect((await scene.run("--dismiss", "--yes", "--count", "1"))[0]).toBe(0);
    expect((await scene.resend("--yes", "--count", "3"))[0]).toBe(0);
    expect(await scene.texts(`${scene.topic}-partition-0`)).toEqual(["job 1", "job 2", "job 3"]);
    expect(await scene.values()).toEqual(["job 4", "job 5"]);
  }, 2);

  test("explains its arguments to a user who names the dead-letter topic", async (scene) => {
    await scene.admin.subscriptions.create(scene.named("jobs-s-DLQ"), "kept");
    for (const subscription of ["s", "kept"]) {
      expect((await scene.runFor(scene.named("jobs-s-DLQ"), subscription))[1]).toContain("Name the original topic");
    }
  });

  test("finds the topics of all clients, and leaves the letters of others", async (scene) => {
    const [first, second] = [`${scene.topic}-partition-0`, `${scene.topic}-partition-1`];
    await scene.admin.topics.createPartitioned(scene.named("jobs-s-DLQ"), 2);
    await scene.bury("jobs-s-DLQ", ["whole"], { REAL_TOPIC: first, RETRY_TOPIC: "r", region: "eu" });
    await scene.bury("jobs-partition-1-s-DLQ", ["part"], { REAL_TOPIC: second, ORIGIN_MESSAGE_ID: "(1,1,1,-1)" });
    await scene.bury("s-DLQ", ["old"], { REAL_TOPIC: second });
    await scene.bury("s-DLQ", ["other topic"], { REAL_TOPIC: scene.named("mail") });
    await scene.bury("s-DLQ", ["other subscription"], { REAL_SUBSCRIPTION: "t" });
    await scene.bury("failed", ["unnamed"], { REAL_TOPIC: "" });
    expect(await scene.values()).toEqual(["whole", "part", "old"]);
    expect(await scene.values("--dead-letter-topic", scene.named("failed"))).toEqual(["unnamed"]);
    expect(await scene.resend("--yes")).toEqual([0, expect.stringContaining("Left out 2 messages")]);
    expect((await scene.received(first)).map(({ key, properties }) => [key, properties])).toEqual([
      ["k", { region: "eu" }],
    ]);
    expect(await scene.texts(second)).toEqual(["part", "old"]);
  }, 2);

  test("keeps the version of the schema, also if the letter has lost it", async (scene) => {
    const { client, admin, topic } = scene;
    const record = (...names: string[]): object => ({
      type: "record",
      name: "P",
      fields: names.map((name) => ({ name, type: "int" })),
    });
    const value = { fee: 2, amount: 500 };
    const schema = avroSchema<object>(record("fee", "amount") as never);
    await admin.subscriptions.create(topic, "keeper");
    await admin.subscriptions.create(scene.named("jobs-s-DLQ"), "watcher");
    const { ledgerId, entryId } = await (await client.createProducer({ topic, schema })).send({
      value,
      orderingKey: "o",
    });
    const deadLetterPolicy = { maxRedeliverCount: 1 };
    const failing = await client.subscribe({
      topic,
      subscription: "s",
      type: "Shared",
      schema,
      deadLetterPolicy,
      negativeAckRedeliveryDelayMs: 1,
      ackReceiptEnabled: true,
    });
    const original = await failing.receive();
    const data = original.data.slice();
    failing.negativeAcknowledge(original);
    failing.negativeAcknowledge(await failing.receive());
    await (await client.subscribe({ topic: scene.named("jobs-s-DLQ"), subscription: "watcher" })).receive();
    await failing.close();
    await admin.subscriptions.resetCursor(topic, "s", "latest");
    // Go's client has the partition 0 in the ids of a topic without partitions.
    const properties = { REAL_TOPIC: topic, ORIGIN_MESSAGE_ID: `${ledgerId}:${entryId}:0` };
    await admin.subscriptions.create(scene.named("s-DLQ"), "watcher");
    await (await client.createProducer({ topic: scene.named("s-DLQ") })).send({ data, properties, orderingKey: "o" });
    await admin.schemas.post(topic, { type: "AVRO", schema: JSON.stringify(record("amount", "fee")) });
    expect(await scene.resend("--yes")).toEqual([0, expect.stringContaining("Sent back 2 of 2")]);
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      schema: avroSchema<object>(record("amount", "fee") as never),
    });
    for (const _ of ["typed", "untyped"]) {
      const message = await consumer.receive(30_000);
      expect([{ ...message.value }, new TextDecoder().decode(message.orderingKey)]).toEqual([value, "o"]);
    }
  });

  test("acknowledges all chunks of a large letter", async (scene) => {
    const large = "x".repeat(6 * 2 ** 20);
    await scene.bury("jobs-s-DLQ", [large], {}, { batchingEnabled: false, chunkingEnabled: true });
    expect((await scene.resend("--yes"))[0]).toBe(0);
    expect((await scene.texts()).map(({ length }) => length)).toEqual([large.length]);
    const { subscriptions } = await scene.admin.topics.stats(scene.named("jobs-s-DLQ"));
    expect(subscriptions["pulsewire-console-returned"]?.msgBacklog).toBe(0);
  });

  test("keeps the letters if their copies fail, or another command is returning them", async (scene) => {
    await scene.bury("jobs-s-DLQ", numbered(3));
    const subscription = "pulsewire-console-returned";
    const other = await scene.client.subscribe({
      topic: scene.named("jobs-s-DLQ"),
      subscription,
      initialPosition: "Earliest",
    });
    expect(await scene.resend("--yes")).toEqual([1, expect.stringContaining("Another console or command")]);
    await other.close();
    await scene.admin.topics.terminate(scene.topic);
    expect(await scene.resend("--yes")).toEqual([1, expect.stringContaining("Sent back 0 of 3")]);
    expect(await scene.values()).toEqual(numbered(3));
  });

  test("neither loses nor repeats a letter if it is interrupted", async (scene) => {
    const all = numbered(2000);
    await scene.bury("jobs-s-DLQ", all);
    const on = vi.spyOn(process, "on");
    const watcher = await scene.client.subscribe({ topic: scene.topic, subscription: "watcher" });
    const running = scene.resend("--yes");
    await watcher.receive(30_000);
    on.mock.calls.findLast(([event]) => event === "SIGINT")?.[1]();
    on.mockRestore();
    expect(await running).toEqual([130, expect.stringContaining("Interrupted")]);
    expect((await scene.resend("--yes"))[0]).toBe(0);
    expect(await scene.texts()).toEqual(all);
  });
}
