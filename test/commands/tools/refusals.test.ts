// Commands refuse where they would otherwise act on another cluster, or lose data without a word.

import { closeSync, mkdtempSync, openSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { expect, it, onTestFinished } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { runAdmin } from "../../../packages/tools/src/admin/run-admin.ts";
import { runTail } from "../../../packages/tools/src/messages/run-tail.ts";
import { runSync } from "../../support/program.ts";
import { Terminal } from "./messages/messages-fixture.ts";

const NODE = createNodeRuntime();
const terminal = new Terminal();

it.each([
  ["explain orders billing --cluster URL", "--admin-url"],
  ["explain orders billing --url URL", "--admin-url"],
  ["gateway --cluster URL --port 0 --http-port 0", "--admin-url"],
  ["move --admin-url ADMIN --to URL", "--to-admin-url"],
  ["move --url URL --to URL --to-admin-url ADMIN", "--admin-url"],
])("%s asks for %s if the port is unusual", async (line, flag) => {
  const { serviceUrl, adminUrl } = terminal.cluster;
  const args = line.replaceAll("URL", serviceUrl).replace("ADMIN", adminUrl).split(" ");
  expect(await runCli(...args)).toEqual([1, expect.stringContaining(`from ${serviceUrl}. Add ${flag},`)]);
});

it.skipIf(process.platform === "win32")(
  "tail consumes into a file, but into a pipe only if it is told to",
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "tail-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    runSync("mkfifo", [join(folder, "pipe")]);
    const outputTo = (name: string): Writable => {
      const fd = openSync(join(folder, name), "w+");
      onTestFinished(() => closeSync(fd));
      return Object.assign(new Writable({ write: (_, __, done) => done() }), { fd });
    };
    const topic = await terminal.topic();
    await terminal.send(topic, ["a", "b", "c"]);
    const backlogs = async () =>
      Object.values((await terminal.admin.topics.stats(topic)).subscriptions).map(({ msgBacklog }) => msgBacklog);
    const [before] = await backlogs();
    for (const subscription of ["keep", "new"])
      await expect(terminal.run(topic, { subscription }, outputTo("pipe"))).rejects.toThrow("add --acknowledge");
    expect(await backlogs()).toEqual([before]);
    expect(await terminal.run(topic, { subscription: "keep", count: "1" }, outputTo("file"))).toBe(0);
    expect(await terminal.run(topic, { subscription: "keep", count: "2", acknowledge: true }, outputTo("pipe"))).toBe(
      0,
    );
    expect(await backlogs()).toEqual([0]);
    await expect(runTail([topic], { acknowledge: true }, NODE)).rejects.toThrow("--acknowledge needs --subscription");
  },
);

async function admin(line: string, network = NODE.network): Promise<[code: number, output: string]> {
  const lines: string[] = [];
  const print = (text: string): void => void lines.push(text);
  const args = ["--admin-url", terminal.cluster.adminUrl, ...line.split(" ")];
  return [await runAdmin(args, { runtime: { ...NODE, network }, env: {}, out: print, err: print }), lines.join("\n")];
}

it("admin topics delete fails exactly if the topic stays", async () => {
  const [used, partitioned] = [await terminal.topic(), await terminal.topic(2)];
  const consumer = await terminal.client.subscribe({ topic: used, subscription: "keep" });
  expect((await admin(`topics delete ${used}`))[0]).toBe(1);
  expect((await admin(`topics delete ${partitioned}`))[0]).toBe(1);
  const asOlderBroker: typeof NODE.network.fetch = async (request) =>
    request.method === "DELETE"
      ? Response.json({ reason: "Topic not found" }, { status: 404 })
      : NODE.network.fetch(request);
  expect(await admin(`topics delete ${partitioned}`, { ...NODE.network, fetch: asOlderBroker })).toEqual([
    1,
    expect.stringContaining("delete-partitioned-topic"),
  ]);
  await consumer.close();
  expect(await admin(`topics delete ${used}`)).toEqual([0, ""]);
  expect(await admin(`topics delete ${used}`)).toEqual([0, expect.stringContaining("not found")]);
});

it.each(["namespaces", "topics", "topicPolicies"])(
  "admin %s sets no policy that a slip would turn off",
  async (group) => {
    const subject = group === "namespaces" ? "public/default" : "orders";
    const offline = { ...NODE.network, fetch: () => expect.unreachable() };
    for (const [options, message] of [
      ["set-retention -t 30 -s 10", "--time would be rounded down"],
      ["set-retention -t 59s -s -1", "--time would be rounded down"],
      ["set-retention -t -30 -s 1G", "--time would be rounded down"],
      ["set-retention -t 0 -s 500K", "--size would be rounded down"],
      ["set-retention -t 7d -s 1023K", "--size would be rounded down"],
      ["set-backlog-quota -p producer_exception --limitTime 1h", "needs --limit"],
      ["set-backlog-quota -p producer_exception --limit 1G -t message_age", "needs --limitTime"],
    ] as const) {
      expect(await admin(`${group} ${options} ${subject}`, offline)).toEqual([1, expect.stringContaining(message)]);
    }
  },
);
