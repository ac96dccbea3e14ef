import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "@pulsewire/server";
import { beforeAll, it } from "vitest";
import { outputOf } from "../support/process.ts";
import { project } from "./kit.ts";

const USE = `
  const consumer = await client.subscribe({ topic, subscription: "s" });
  const producer = await client.createProducer({ topic, compressionType: "ZLIB" });
  await producer.send("packed".repeat(200));
  const message = await consumer.receive({ timeoutMs: 10000 });
  if (message.text() !== "packed".repeat(200)) throw new Error(message.text());
  await consumer.acknowledge(message);
  await client.close();`;

const PROGRAM = `import { PulsarClient, PulsarError } from "@pulsewire/client";
import { PulsarAdmin, AdminError } from "@pulsewire/client/admin";
import { messages$ } from "@pulsewire/client/rxjs";
import Pulsar from "@pulsewire/client/compat";
const [serviceUrl, adminUrl, topic] = process.argv.slice(2);
const client = new PulsarClient({ serviceUrl });${USE}
const admin = new PulsarAdmin({ serviceUrl: adminUrl });
if ((await admin.topics.stats(topic)).msgInCounter !== 1) throw new Error("statistics");
const refused = await admin.tenants.get("nobody").catch((e) => e);
// Both imports must return the same class.
if (!(refused instanceof AdminError && refused instanceof PulsarError)) throw new Error("a class exists twice");
try { messages$({}); throw new Error("taken"); } catch (e) { if (!(e instanceof PulsarError)) throw e; }
const compat = new Pulsar.Client({ serviceUrl });
const reader = await compat.createReader({ topic, startMessageId: Pulsar.MessageId.earliest() });
if (!reader.hasNext()) throw new Error("hasNext");
const read = (await reader.readNext()).getData().toString();
if (read !== "packed".repeat(200)) throw new Error(read);
await compat.close();
`;

const COMMON_JS = PROGRAM.replaceAll(/^import (\w+) from (".*");$/gm, "const $1 = require($2);")
  .replaceAll(/^import (\{.*\}) from (".*");$/gm, "const $1 = require($2);")
  .replace("const [serviceUrl", "(async () => {\nconst [serviceUrl")
  .concat("})().catch((e) => { console.error(e); process.exit(1); });\n");

const SERVER = `import { startCluster } from "@pulsewire/server";
import { PulsarClient } from "@pulsewire/client";
import { simulate, startTestCluster } from "@pulsewire/server/testing";
const topic = "t";
const cluster = await startCluster();
const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });${USE}
await cluster.close();
const t = await startTestCluster({ clock: "virtual", network: "memory" });
await (await t.client.createProducer({ topic })).send("x");
await t.time.advance(3600000);
await t.close();
// The client must recognise the network errors of the test kit, which has its own copy of their class.
const down = await startTestCluster();
await down.cluster.faults.broker(0).kill();
const opening = down.client.createProducer({ topic });
await new Promise((resolve) => setTimeout(resolve, 300));
await down.cluster.faults.broker(0).restart();
await (await opening).send("after the restart");
await down.close();
const { result } = await simulate(1, async ({ client }) => String(await (await client().createProducer({ topic })).send("x")));
if (!result.startsWith("0:0") && !/^\\d+:0/.test(result)) throw new Error(result);
`;

export function testRuntimes(cluster: () => Cluster): void {
  const args = (topic: string): string[] => [cluster().serviceUrl, cluster().adminUrl, topic];
  beforeAll(() => {
    writeFileSync(join(project, "program.mjs"), PROGRAM);
    writeFileSync(join(project, "program.cjs"), COMMON_JS);
    writeFileSync(join(project, "server.mjs"), SERVER);
  });

  it("Node: ES modules, all entry points, no duplicate classes", () =>
    outputOf(process.execPath, ["program.mjs", ...args("esm")], project));
  it("Node: CommonJS, all entry points, no duplicate classes", () =>
    outputOf(process.execPath, ["program.cjs", ...args("cjs")], project));
  it("Node: the server and its testing kit", () => outputOf(process.execPath, ["server.mjs"], project));
  it("the command line", async () => {
    const help = await outputOf(process.execPath, ["node_modules/.bin/pulsewire", "serve", "--help"], project);
    if (!help.includes("--http-port")) throw new Error(help);
  });
  it("the web console", async () => {
    writeFileSync(join(project, "console.mjs"), CONSOLE_PROGRAM);
    const output = await outputOf(process.execPath, ["console.mjs"], project);
    if (output.trim() !== "200 true") throw new Error(output);
  });
}

const CONSOLE_PROGRAM = `import { startCluster } from "@pulsewire/server";
const cluster = await startCluster();
const page = await fetch(cluster.adminUrl + "/console/");
console.log(page.status, (await page.text()).includes("/console/assets/"));
await cluster.close();`;
