import { Writable } from "node:stream";
import { expect, it, vi } from "vitest";
import { CLI_PROGRAM } from "../../../support/cli-program.ts";
import { startProgram } from "../../../support/program.ts";
import { Terminal } from "./messages-fixture.ts";

const terminal = new Terminal();

const numbers = (from: number, to: number): string[] => Array.from({ length: to - from }, (_, i) => String(from + i));

/** Sends the numbers from 0 in batches of these sizes, each at a later time. Resolves with the ids. */
async function fill(topics: string | readonly string[], sizes: readonly number[]): Promise<string[]> {
  const ids: string[] = [];
  for (const [i, size] of sizes.entries()) {
    const topic = typeof topics === "string" ? topics : (topics[i % topics.length] as string);
    const batch = numbers(ids.length, ids.length + size).map((data) => ({ data }));
    ids.push(...(await terminal.produce({ topic }, batch)).map(String));
    const sentMs = Date.now();
    await vi.waitUntil(() => Date.now() > sentMs, { interval: 1 });
  }
  return ids;
}

it("counts messages and not entries for --last, across ledgers and with a filter", async () => {
  const topic = await terminal.topic();
  await fill(topic, [30, 1, 1, 1, 1, 1, 20, 1, 1, 1, 1, 1, 10]);
  for (const last of [0, 1, 10, 12, 36, 70, 500]) {
    expect(await terminal.tail(topic, { last: String(last) })).toEqual(numbers(Math.max(0, 70 - last), 70));
  }
  expect(await terminal.tail(topic, { last: "2", filter: "value < 5" })).toEqual(["3", "4"]);
});

it("merges partitions and topics by time, and starts at a time or an id", async () => {
  const [topic, other] = [await terminal.topic(3), await terminal.topic()];
  const ids = await fill([`${topic}-partition-1`, `${topic}-partition-0`, other], [3, 3, 3, 3, 3, 3]);
  expect(await terminal.tail([topic, other, topic])).toEqual(numbers(0, 18));
  expect(await terminal.tail([topic, other], { last: "7" })).toEqual(numbers(11, 18));
  expect(await terminal.tail([topic, other], { count: "4" })).toEqual(numbers(0, 4));
  expect(await terminal.tail(topic, { from: ids[4] as string })).toEqual(["4", "5", ...numbers(9, 15)]);
  expect(await terminal.tail(other, { from: (ids[16] as string).replace(":-1", "") })).toEqual(["16", "17"]);
  const [line = ""] = await terminal.tail(topic, { json: true, filter: `id = ${ids[9]} and value = 9` });
  expect(await terminal.tail([topic, other], { from: new Date(JSON.parse(line).publishTime).toISOString() })).toEqual(
    numbers(9, 18),
  );
  expect(await terminal.tail(other, { from: "1h" })).toHaveLength(6);
  await expect(terminal.tail(other, { from: "12000:30" })).rejects.toThrow("no stored message has the id 12000:30");
  await expect(terminal.tail(other, { from: "2026-02-30" })).rejects.toThrow("--from must be");
  expect(Object.keys((await terminal.admin.topics.stats(other)).subscriptions)).toEqual(["keep"]);
});

it("follows persistent and non-persistent topics", async () => {
  const [topic, transient] = [await terminal.topic(2), "non-persistent://public/default/live"];
  await fill(topic, [1]);
  await using producer = await terminal.client.createProducer({ topic: transient });
  const tailing = terminal.tail([topic, transient], { untilEnd: false, count: "2" });
  await vi.waitUntil(() => terminal.errors.length > 0, 10_000);
  await Promise.all([producer.send("a"), terminal.produce({ topic }, [{ data: "b" }])]);
  expect((await tailing).sort()).toEqual(["a", "b"]);
});

it("creates no topic, and suggests a similar one", async () => {
  await terminal.admin.topics.create("orders");
  const { adminUrl } = terminal.cluster;
  await expect(terminal.tail("ordres", { adminUrl })).rejects.toThrow("ordres does not exist. Did you mean orders?");
  await expect(terminal.tail("ordres", { subscription: "s" })).rejects.toThrow("ordres does not exist");
  expect((await terminal.admin.topics.list("public/default")).join()).not.toContain("ordres");
});

it("escapes control characters in values, keys and properties", async () => {
  const topic = await terminal.topic();
  await terminal.produce({ topic }, [
    { data: "a\x1b[2J\n\u009b", key: "\x07", properties: { "\r": "\x1b" } },
    { data: Uint8Array.of(0, 255) },
  ]);
  expect(await terminal.tail(topic)).toEqual(["a\\u001b[2J\\n\\u009b", "0x00ff"]);
  expect((await terminal.tail(topic, { verbose: true }))[0]).toMatch(
    /:-1:0 {2}key=\\u0007 {2}\[\\u000d=\\u001b\] {2}a\\u001b/,
  );
});

it("acknowledges only the messages that it has written", async () => {
  const topic = await terminal.topic();
  await fill(topic, [1, 6, 1]);
  const keep = { subscription: "keep" };
  const broken = new Writable({ write: (_, __, done) => done(new Error("EPIPE")) }).on("error", () => undefined);
  expect(await terminal.run(topic, keep, broken)).toBe(0);
  expect(await terminal.tail(topic, { ...keep, count: "2" })).toEqual(["0", "1"]);
  expect(await terminal.tail(topic, { ...keep, filter: "value = 4" })).toEqual(["4"]);
  expect(await terminal.tail(topic, keep)).toEqual(["2", "3", "5", "6", "7"]);
  expect(await terminal.tail(topic, keep)).toEqual([]);
});

it("reads no further than a slow reader takes", async () => {
  const topic = await terminal.topic();
  await terminal.send(topic, ["x".repeat(1000)], { count: "20000" });
  const writes: ((error: Error) => void)[] = [];
  const stream = new Writable({ write: (_, __, done) => void writes.push(done) }).on("error", () => undefined);
  const running = terminal.run(topic, { untilEnd: true }, stream);
  await vi.waitUntil(() => writes[0], 10_000);
  const { subscriptions } = await terminal.admin.topics.stats(topic);
  expect(Math.max(...Object.values(subscriptions).map(({ msgOutCounter }) => msgOutCounter))).toBeLessThan(10_000);
  expect(stream.writableLength).toBeLessThan(100_000);
  writes[0]?.(new Error("EPIPE"));
  expect(await running).toBe(0);
});

it.runIf(process.platform === "linux")("ends quietly when head has closed the pipe of an idle topic", async () => {
  const topic = await terminal.topic();
  await fill(topic, [2]);
  const args = [
    process.execPath,
    ...CLI_PROGRAM,
    "tail",
    topic,
    "--from",
    "earliest",
    "--url",
    terminal.cluster.serviceUrl,
  ];
  const shell = startProgram("bash", ["-o", "pipefail", "-c", '"$@" | head -1', "bash", ...args], { errors: "pipe" });
  expect([await shell.result(), shell.stderr]).toEqual(["0\n", ""]);
});

it.runIf(process.platform === "linux").each(['"$@"', '"$@" | cat'])(
  "consumes into the socket or pipe of %s only with --acknowledge",
  async (script) => {
    const topic = await terminal.topic();
    await fill(topic, [1, 1]);
    const tail = [
      process.execPath,
      ...CLI_PROGRAM,
      "tail",
      topic,
      "-s",
      "keep",
      "-n",
      "2",
      "--url",
      terminal.cluster.serviceUrl,
    ];
    const run = (...flags: string[]) =>
      startProgram("bash", ["-o", "pipefail", "-c", script, "bash", ...tail, ...flags], { errors: "pipe" });
    const refused = run();
    expect([await refused.exit, refused.stdout, refused.stderr]).toEqual([
      1,
      "",
      expect.stringContaining("--acknowledge"),
    ]);
    expect(await run("--acknowledge").result()).toBe("0\n1\n");
  },
);

it("warns once about a field of the filter that no message has, also while it follows", async () => {
  const topic = await terminal.topic();
  await terminal.send(topic, ['{"quantity":5}', '{"quantity":6}']);
  expect(await terminal.tail(topic, { filter: "value.quantity != 5" })).toHaveLength(1);
  const warnings = (): string[] => terminal.errors.filter((line) => line.startsWith("--filter"));
  const warning = "--filter: No message so far has value.quantiy. Did you mean value.quantity?";
  expect(await terminal.tail(topic, { filter: "value.quantiy != 5" })).toHaveLength(2);
  expect(warnings()).toEqual([warning]);
  const following = terminal.tail(topic, {
    filter: "value.quantiy != 5",
    from: "earliest",
    untilEnd: false,
    count: "3",
  });
  await vi.waitUntil(() => warnings().length === 2, 20_000);
  await terminal.send(topic, ["{}"]);
  await following;
  expect(warnings()).toEqual([warning, warning]);
});

it("consumes nothing, and leaves no subscription behind", async () => {
  const topic = await terminal.topic();
  await fill(topic, [1, 1]);
  expect(await terminal.tail(topic, { last: "2" })).toEqual(["0", "1"]);
  const { subscriptions } = await terminal.admin.topics.stats(topic);
  expect(subscriptions).toEqual({ keep: expect.objectContaining({ msgBacklog: 2 }) });
});
