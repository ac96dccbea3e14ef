import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { startCluster } from "@pulsewire/server";
import { beforeAll, describe, expect, it } from "vitest";
import { root } from "../support/bundle.ts";
import { outputOf } from "../support/process.ts";
import { forSuite, runsAll } from "../support/suite-options.ts";
import { tarballOf } from "../support/tarballs.ts";
import { install, newProject, run, tool } from "./kit.ts";
import { MANAGERS, type Manager, nodeOutput, programOf, settingsOf } from "./managers.ts";

/** Sends and receives, and ends without closing anything. */
const ROUND_TRIP = `const { Client } = require("pulsar-client");
(async () => {
  const client = new Client({ serviceUrl: process.argv[2] });
  const topic = "t" + process.pid;
  const consumer = await client.subscribe({ topic, subscription: "s" });
  await (await client.createProducer({ topic })).send({ data: Buffer.from("hello") });
  console.log(require("pulsar-client/package.json").name, (await consumer.receive()).getData().toString());
})();
`;

const NEST = `require("reflect-metadata");
const { Module } = require("@nestjs/common");
const { NestFactory } = require("@nestjs/core");
const { PulsarModule } = require("nest-pulsar");
const { getFeatureToken } = require("nest-pulsar/dist/pulsar.utils");
class Application {}
Module({ imports: [
  PulsarModule.forRoot({ serviceUrl: process.argv[2] }),
  PulsarModule.forFeature("producer", "p", { topic: "nest" }),
  PulsarModule.forFeature("consumer", "c", { topic: "nest", subscription: "s" }),
] })(Application);
NestFactory.createApplicationContext(Application, { logger: ["error"] }).then(async (app) => {
  await app.get(getFeatureToken("producer", "p")).send({ data: Buffer.from("hello") });
  console.log((await app.get(getFeatureToken("consumer", "c")).receive()).getData().toString());
  await app.close();
});
`;

const NODE_RED = `const RED = require("node-red");
const topic = { clientNodeId: "client", topic: "red", topicTypedInput: "str", z: "tab" };
require("node:fs").writeFileSync("flows.json", JSON.stringify([
  { id: "tab", type: "tab" },
  { id: "client", type: "pulsar-client", serviceUrl: process.argv[2], serviceUrlTypedInput: "str", useTls: "false" },
  { id: "producer", type: "pulsar-producer", ...topic, wires: [["sink"]] },
  { id: "consumer", type: "pulsar-consumer", ...topic, subscription: "s", subscriptionType: "Shared",
    subscriptionInitialPosition: "Earliest", wires: [["sink"], []] },
  { id: "sink", type: "debug", z: "tab" },
]));
RED.init({ userDir: process.cwd(), flowFile: "flows.json", httpAdminRoot: false, httpNodeRoot: false,
  telemetry: { enabled: false }, logging: { console: { level: "error" } } });
RED.hooks.add("onReceive", ({ msg, destination }) => {
  if (destination.id !== "sink") return;
  if (msg.payload.status === "ready") return void RED.nodes.getNode("producer").receive({ payload: "hello" });
  console.log(msg.payload);
  process.exit(0);
});
RED.start();
`;

/** Replaces exports as tests and instrumentation do, and imports them in each style. */
const IMPORTS = `import assert from "node:assert/strict";
import { createRequire } from "node:module";
import Pulsar, { Client, LogLevel, ProtobufNativeSchema } from "pulsar-client";
import { unwrap } from "pulsar-client/unwrap";
const required = createRequire(import.meta.url)("pulsar-client");
assert.equal(Pulsar, required);
assert.deepEqual([Client, Client.name, LogLevel.WARN], [required.Client, "Client", 2]);
required.Client = class Traced extends Client {};
const client = new Pulsar.Client({ serviceUrl: process.argv[2] });
assert.equal(client.constructor.name, "Traced");
assert.equal(ProtobufNativeSchema.createRootFromJson({ nested: { A: { fields: {} } } }).lookupType("A").name, "A");
// Only \`unwrap\` keeps the process running during a call of the other API.
const consumer = unwrap(await client.subscribe({ topic: "silent", subscription: "s" }));
await assert.rejects(consumer.receive({ timeoutMs: 500 }), { code: "Timeout" });
await unwrap(client).close();
`;

/** Compiles with the types of one or more versions of the official client. */
const TYPED = `import Pulsar from "pulsar-client";
import { Client, ClientConfig, Consumer, LogLevel, Message, MessageId, Producer } from "pulsar-client";
interface Config extends ClientConfig { name?: string }
const shared: Omit<ClientConfig, "log"> = { serviceUrl: "pulsar://a", useTls: false };
const config: Config = { ...shared, logLevel: Number("1") };
export const url: string = config.serviceUrl;
export const clients = [new Client(config), new Pulsar.Client({ serviceUrlProvider: { primary: url, secondary: [] } })];
export const level: LogLevel.INFO = LogLevel.INFO;
export const names: Record<LogLevel, string> = { 0: "d", 1: "i", 2: "w", 3: LogLevel[LogLevel.ERROR] };
const id: MessageId = { serialize: () => Buffer.alloc(0), toString: () => "id" };
export class Fake implements Producer {
  send = async () => id;
  flush = async () => null;
  close = async () => null;
  getProducerName = () => "p";
  getTopic = () => "t";
  isConnected = () => true;
}
export const settle = (consumer: Consumer, message: Pulsar.Message & Message) => consumer.acknowledge(message);
export const isProducer = (value: unknown) => value instanceof Producer;
`;

const ours = (): string => `file:${tarballOf("pulsar-client")}`;

/** Returns the tarball of a library that needs `pulsar-client`. */
function library(field: "dependencies" | "peerDependencies"): string {
  const folder = newProject();
  const manifest = { name: "library", version: "1.0.0", [field]: { "pulsar-client": "^1.12.0" } };
  mkdirSync(join(folder, "package"));
  writeFileSync(join(folder, "package", "package.json"), JSON.stringify(manifest));
  writeFileSync(join(folder, "package", "index.js"), ROUND_TRIP);
  run("tar", ["czf", "library.tgz", "package"], folder);
  return `file:${join(folder, "library.tgz")}`;
}

export function testDropIn(): void {
  const cluster = forSuite(() => startCluster());

  async function outputWith(manager: Manager, files: Readonly<Record<string, string>>, code: string): Promise<string> {
    const program = await programOf(manager);
    const folder = newProject({ ...manager.files, ...files, "program.cjs": code });
    await outputOf(program, ["install"], folder, settingsOf(manager, folder));
    return nodeOutput({ ...manager, program }, ["program.cjs", cluster().serviceUrl], folder);
  }

  const overridden = (manager: Manager, dependencies: object): Readonly<Record<string, string>> =>
    manager.replacing({ name: "application", private: true, dependencies }, "pulsar-client", ours());

  for (const [name, manager] of Object.entries(MANAGERS)) {
    if (!runsAll && name !== "pnpm") continue;
    it.concurrent(`${name} installs it with one dependency, which also satisfies a library's range`, async () => {
      const dependencies = { "pulsar-client": ours(), library: library("peerDependencies") };
      const files = { "package.json": JSON.stringify({ name: "application", private: true, dependencies }) };
      expect(await outputWith(manager, files, 'require("library");')).toBe("@pulsewire/pulsar-client hello\n");
    });
    it.concurrent(`${name} installs it for a library with one override`, async () => {
      const files = overridden(manager, { library: library("dependencies") });
      expect(await outputWith(manager, files, 'require("library");')).toBe("@pulsewire/pulsar-client hello\n");
    });
  }

  const npm = MANAGERS.npm as Manager;
  it.concurrent("the NestJS module nest-pulsar sends and receives with the override", async () => {
    const nest = { "@nestjs/common": "9", "@nestjs/core": "9", "reflect-metadata": "0.1", rxjs: "7" };
    expect(await outputWith(npm, overridden(npm, { "nest-pulsar": "1.0.0", ...nest }), NEST)).toBe("hello\n");
  });
  if (runsAll) {
    it.concurrent("the nodes for Node-RED send and receive with the override", async () => {
      const files = overridden(npm, { "@ng-galien/node-red-pulsar": "1.2.0", "node-red": "5" });
      expect(await outputWith(npm, files, NODE_RED)).toMatch(/^hello$/m);
    });
  }

  describe("installed alone", () => {
    let folder: string;
    beforeAll(async () => {
      folder = newProject({ "imports.mjs": IMPORTS, "typed.ts": TYPED });
      await install([`pulsar-client@${ours()}`, "@types/node@16.18.11"], folder);
    });
    it("has replaceable exports in each style of import", async () => {
      expect(await outputOf(process.execPath, ["imports.mjs", cluster().serviceUrl], folder)).toBe("");
    });
    it("has types that accept fakes and older options", async () => {
      const flags = ["--strict", "--noEmit", "--esModuleInterop", "--target", "es2020", "--types", "node", "typed.ts"];
      const newest = join(root, "node_modules", ".bin", "tsc");
      expect(await outputOf(newest, [...flags, "--module", "node16", "--skipLibCheck"], folder)).toBe("");
      if (!runsAll) return;
      expect(await outputOf(await tool("typescript@4.7", "tsc"), [...flags, "--module", "commonjs"], folder)).toBe("");
    });
  });
}
