import { murmur3Hash } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { runCli } from "../../packages/server/src/cli/cli-fixture.ts";
import { runsAll } from "../suite.ts";
import { Terminal } from "./messages/messages-fixture.ts";
import { compact, trim } from "./move/random-namespace.ts";
import { record, useScratch } from "./schema/schema-fixture.ts";

const terminal = new Terminal();
const scratch = useScratch();
const run = (...args: string[]): Promise<[number, string]> => runCli(...args, "--admin-url", terminal.cluster.adminUrl);
const textsOf = async (topic: string): Promise<string[]> => (await terminal.stored(topic)).map((one) => one.text());

describe("a compacted topic whose log is deleted", () => {
  async function compacted(): Promise<string> {
    const topic = await terminal.topic();
    await terminal.produce(
      { topic },
      ["a1", "b1", "a2"].map((data) => ({ key: data.charAt(0), data })),
    );
    await terminal.admin.subscriptions.skipAll(topic, "keep");
    await compact(terminal, topic);
    await trim(terminal, topic);
    expect((await terminal.admin.topics.internalStats(topic)).numberOfEntries).toBe(0);
    return topic;
  }

  it("is printed before the whole new log", async () => {
    const topic = await compacted();
    expect(await terminal.tail(topic)).toEqual(["b1", "a2"]);
    await terminal.send(topic, ["c1", "c2"], { key: "c" });
    await compact(terminal, topic);
    expect(await terminal.tail(topic)).toEqual(["b1", "a2", "c1", "c2"]);
    expect(await terminal.tail(topic, { last: "3" })).toEqual(["c1", "c2"]);
    expect(terminal.errors.at(-1)).toContain("Compaction has kept older messages");
  });

  it("is named in the question before its deletion", async () => {
    const question = /([1-9]\d* B) of messages \(\1 compacted\), 1 subscription /;
    expect(await run("topics", "delete", await compacted())).toEqual([1, expect.stringMatching(question)]);
  });
});

describe("dead letters", () => {
  async function bury(topic: string, data: string, id: string, origin: string = topic): Promise<void> {
    const properties = { REAL_TOPIC: `persistent://public/default/${origin}`, ORIGIN_MESSAGE_ID: id };
    await terminal.produce({ topic: `${topic}-keep-DLQ` }, [{ key: "d", data, properties }]);
  }

  it("return to the partition in their original id, or by their key if it is missing", async () => {
    const topic = await terminal.topic(4);
    const ids = ["1:1:9", "1:1:1:0", "(1,1,2,-1)", "1:1:3;1:2:3"];
    for (const id of ids) await bury(topic, id, id);
    await run("dead-letters", topic, "keep", "--redrive", "--yes");
    for (const [i, id] of ids.entries()) expect(await textsOf(`${topic}-partition-${i}`)).toEqual([id]);
  });

  it("stay if the filter excludes them, however large they are", async () => {
    const topic = await terminal.topic();
    for (const status of ["test", "paid"])
      await bury(topic, JSON.stringify({ status, p: "x".repeat(1_100_000) }), "1:1:-1");
    const [, output] = await run(
      "dead-letters",
      topic,
      "keep",
      "--dismiss",
      "--yes",
      "--filter",
      "value.status != paid",
    );
    expect(output).toContain("Dismissed 1 of 1");
  });

  it.runIf(runsAll)("return only once if the topic rejects another one", async () => {
    const topic = await terminal.topic();
    for (const data of ["small", "x".repeat(5000)]) await bury(topic, data, "1:1:-1");
    await terminal.admin.request("POST", `/admin/v2/persistent/public/default/${topic}/maxMessageSize`, { body: 1000 });
    const redrive = () => run("dead-letters", topic, "keep", "--redrive", "--yes");
    expect(await redrive()).toEqual([1, expect.stringContaining("Sent back 1 of 2")]);
    expect(await redrive()).toEqual([1, expect.stringContaining("Sent back 0 of 1")]);
    expect(await textsOf(topic)).toEqual(["small"]);
  });

  it("of another origin return only with --any-origin", async () => {
    const topic = await terminal.topic();
    await bury(topic, "imported", "1:1:-1", "elsewhere");
    expect((await run("dead-letters", topic, "keep", "--redrive", "--yes"))[1]).toContain("--any-origin includes");
    await run("dead-letters", topic, "keep", "--redrive", "--yes", "--any-origin");
    expect(await textsOf(topic)).toEqual(["imported"]);
  });

  it.each(["value.at < 2026-01-01", "not value.at > 2026-01-01"])("stay if %s meets only numbers", async (filter) => {
    const topic = await terminal.topic();
    await bury(topic, '{"at":1800000000000}', "1:1:-1");
    const error = "value.at has values such as 1800000000000, which cannot be compared with 2026-01-01";
    expect(await run("dead-letters", topic, "keep", "--dismiss", "--yes", "--filter", filter)).toEqual([
      1,
      expect.stringContaining(error),
    ]);
    expect((await run("dead-letters", topic, "keep"))[1]).toContain("1 dead letter in");
  });
});

it("sends small and large messages with the chosen hash", async () => {
  const topic = await terminal.topic(7);
  await run("send", topic, "small", "x".repeat(70_000), "--key", "customer-1", "--hashing-scheme", "Murmur3_32Hash");
  expect(await textsOf(`${topic}-partition-${murmur3Hash("customer-1") % 7}`)).toHaveLength(2);
});

it.each([
  [["pub"], "Did you mean send?"],
  [["consume"], "Did you mean tail?"],
  [["seek"], "Did you mean admin topics reset-cursor?"],
  [["topics", "describe", "orders"], "pulsewire topics orders"],
  [["tail", "orders", "--subscription", "keep", "--filter", ""], "--filter is empty"],
])("answers %j with advice", async (args, advice) => {
  expect(await run(...args)).toEqual([1, expect.stringContaining(advice)]);
});

it.each(["all", "all/*.avsc"])("writes the types of the files in %s", async (source) => {
  for (const name of ["Order", "Refund"])
    scratch.write(`all/${name}.avsc`, record(name, [{ name: "id", type: "int" }]));
  expect(await run("schema", "types", scratch.path(source))).toEqual([0, expect.stringMatching(/Order.*Refund/s)]);
});
