import { generateKeyPairSync } from "node:crypto";
import { fixedKeys, stringSchema } from "@pulsewire/client";
import { murmur3Hash } from "@pulsewire/protocol";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import type { Cluster } from "@pulsewire/workbench/cluster";
import { sourceOf } from "@pulsewire/workbench/letters/letter";
import { returnLetters } from "@pulsewire/workbench/letters/return-letters";
import { stretchesOf } from "@pulsewire/workbench/letters/stretches";
import { describe, expect, it } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { runsAll } from "../../support/suite-options.ts";
import { Terminal } from "./messages/messages-fixture.ts";
import { compact, trim } from "./move/random-namespace.ts";
import { record, useScratch } from "./schema/schema-fixture.ts";

const terminal = new Terminal();
const scratch = useScratch();
const run = (...args: string[]): Promise<[number, string]> => runCli(...args, "--admin-url", terminal.cluster.adminUrl);
const workbench = (): Cluster => ({ admin: terminal.admin, client: async () => terminal.client });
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
    await run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes");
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
    const redrive = () => run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes");
    expect(await redrive()).toEqual([1, expect.stringContaining("Sent back 1 of 2")]);
    expect(await redrive()).toEqual([1, expect.stringContaining("Sent back 0 of 1")]);
    expect(await textsOf(topic)).toEqual(["small"]);
  });

  it("of another origin return only with --any-origin", async () => {
    const topic = await terminal.topic();
    await bury(topic, "imported", "1:1:-1", "elsewhere");
    expect((await run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes"))[1]).toContain(
      "--any-origin includes",
    );
    await run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes", "--any-origin");
    expect(await textsOf(topic)).toEqual(["imported"]);
  });

  it("of the retry topic return to the topic, and those without a valid origin stay", async () => {
    const topic = await terminal.topic();
    await bury(topic, "retried", "1:1:-1", `${topic}-keep-RETRY`);
    await terminal.produce({ topic: `${topic}-keep-DLQ` }, [{ data: "invalid", properties: { REAL_TOPIC: "a/b" } }]);
    // All topics of the namespace share this one.
    await terminal.produce({ topic: "keep-DLQ" }, [{ data: "unnamed" }]);
    const [, output] = await run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes");
    await terminal.admin.topics.delete("keep-DLQ", { force: true });
    expect([output, await textsOf(topic)]).toEqual([expect.stringContaining("Left out 2 messages"), ["retried"]]);
  });

  it("stay if no subscription would keep their copies", async () => {
    const topic = await terminal.topic(2);
    await bury(topic, "first", "1:1:1");
    const redrive = () => run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes");
    await terminal.admin.subscriptions.delete(`${topic}-partition-1`, "keep");
    expect(await redrive()).toEqual([1, expect.stringContaining("partition-1 has no subscription, so returned")]);
    await terminal.admin.subscriptions.delete(`${topic}-partition-0`, "keep");
    expect(await redrive()).toEqual([1, expect.stringContaining(`${topic} has no subscription keep. It has none`)]);
    expect((await run("dead-letters", topic, "keep"))[1]).toContain("1 dead letter in");
    expect(await textsOf(topic)).toEqual([]);
  });

  it("are never taken from the topic itself", async () => {
    const topic = await terminal.topic();
    await terminal.produce({ topic }, [{ data: "live" }]);
    const answer = await run(
      "dead-letters",
      topic,
      "keep",
      "--redrive",
      "--to",
      topic,
      "--yes",
      "--dead-letter-topic",
      topic,
    );
    expect([answer, await textsOf(topic)]).toEqual([[1, expect.stringContaining("must differ")], ["live"]]);
  });

  it("that are encrypted can be dismissed, but do not return", async () => {
    const topic = await terminal.topic();
    const { publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const cryptoKeyReader = fixedKeys({ publicKeys: { k: `${publicKey.export({ type: "spki", format: "pem" })}` } });
    await terminal.produce({ topic: `${topic}-keep-DLQ`, encryptionKeys: ["k"], cryptoKeyReader }, [
      { data: "secret" },
    ]);
    await bury(topic, "plain", "1:1:-1");
    const change = (...flags: string[]) => run("dead-letters", topic, "keep", ...flags, "--yes");
    expect(await change("--redrive", "--to", topic)).toEqual([
      1,
      expect.stringContaining("1 encrypted letter cannot be sent back"),
    ]);
    expect(await change("--dismiss")).toEqual([0, expect.stringContaining("Dismissed 1 of 1")]);
    expect(await textsOf(topic)).toEqual(["plain"]);
  });

  it("without a value return without one", async () => {
    const topic = await terminal.topic();
    await terminal.produce({ topic: `${topic}-keep-DLQ` }, [{ key: "k", data: null }]);
    await run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes");
    expect((await terminal.stored(topic)).map(({ key, hasNullValue }) => [key, hasNullValue])).toEqual([["k", true]]);
  });

  it.each(["", "1:1:7", "999999:1:0"])(
    "stay if the original %j does not tell the version of their schema",
    async (id) => {
      const topic = await terminal.topic(1);
      for (const names of [
        ["fee", "amount"],
        ["amount", "fee"],
      ]) {
        const schema = JSON.stringify({
          type: "record",
          name: "P",
          fields: names.map((name) => ({ name, type: "int" })),
        });
        await terminal.admin.schemas.post(topic, { type: "AVRO", schema });
      }
      await bury(topic, "\u0002\u0004", id);
      const answer = await run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes");
      expect([answer, await textsOf(topic)]).toEqual([[1, expect.stringContaining("its original is deleted")], []]);
    },
  );

  it("stay if their schema is deleted", async () => {
    const topic = await terminal.topic();
    await terminal.produce({ topic: `${topic}-keep-DLQ`, schema: stringSchema() }, [{ value: "typed" }]);
    await terminal.admin.schemas.delete(`${topic}-keep-DLQ`, { force: true });
    const answer = await run("dead-letters", topic, "keep", "--redrive", "--to", topic, "--yes");
    expect([answer, await textsOf(topic)]).toEqual([[1, expect.stringContaining("is not available")], []]);
  });

  it("stay if they have arrived after the count", async () => {
    const topic = await terminal.topic();
    const name = `persistent://public/default/${topic}-keep-DLQ`;
    await bury(topic, "counted", "1:1:-1");
    const stretches = await stretchesOf(workbench(), [name, `${name}-missing`]);
    await bury(topic, "late", "1:2:-1");
    await returnLetters(workbench(), {
      stretches,
      addressing: sourceOf,
      isWanted: () => true,
      dismisses: true,
      clock: createNodeRuntime().clock,
    });
    const [, output] = await run("dead-letters", topic, "keep");
    expect([output.includes("counted"), output.includes("late")]).toEqual([false, true]);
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
  [["seek"], "Did you mean replay?"],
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
