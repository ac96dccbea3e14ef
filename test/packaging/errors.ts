import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "@pulsewire/server";
import { build } from "esbuild";
import { beforeAll, it } from "vitest";
import { outputOf } from "../support/process.ts";
import { project } from "./kit.ts";

/** Prints the names of classes, and the stack trace of a send that the broker rejects. */
const PROGRAM = `import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { Message } from "@pulsewire/client/compat";
const [serviceUrl, adminUrl, topic] = process.argv.slice(2);
async function placeOrder(producer) {
  await producer.send("x");
}
async function run() {
  const client = new PulsarClient({ serviceUrl });
  const producer = await client.createProducer({ topic });
  const id = await producer.send("x");
  await new PulsarAdmin({ serviceUrl: adminUrl }).topics.terminate(topic);
  const error = await placeOrder(producer).catch((reason) => reason);
  await client.close();
  const names = [client, id, error].map((object) => object.constructor.name);
  console.log(JSON.stringify({ names: [...names, error.name, MessageId.name, Message.name], stack: error.stack }));
}
run();
`;

const NAMES = ["PulsarClient", "MessageId", "ServerResponseError", "ServerResponseError", "MessageId", "Message"];

interface Output {
  names: string[];
  stack: string;
}

async function printedBy(file: string, cluster: Cluster, topic: string): Promise<Output> {
  const args = ["--enable-source-maps", file, cluster.serviceUrl, cluster.adminUrl, topic];
  // The client also prints the reason why the producer ended.
  const lines = (await outputOf(process.execPath, args, project)).split("\n");
  const output: Output = JSON.parse(lines.find((line) => line.startsWith("{")) ?? "");
  if (output.names.join() !== NAMES.join()) throw new Error(output.names.join());
  return output;
}

export function testErrors(cluster: () => Cluster): void {
  beforeAll(() => writeFileSync(join(project, "errors.mjs"), PROGRAM));
  it("the error of a failed send shows the caller and our source files", async () => {
    const { stack } = await printedBy("errors.mjs", cluster(), "errors");
    if (!/placeOrder .*errors\.mjs:6/.test(stack)) throw new Error(`the caller is missing: ${stack}`);
    if (!/sources\/packages\/client\/src\/[\w/-]+\.ts:\d+/.test(stack)) throw new Error(`no source file: ${stack}`);
  });
  it("class names survive in a minified bundle", async () => {
    await build({
      entryPoints: [join(project, "errors.mjs")],
      outfile: join(project, "minified.cjs"),
      bundle: true,
      minify: true,
      sourcemap: true,
      platform: "node",
      logLevel: "error",
    });
    const { stack } = await printedBy("minified.cjs", cluster(), "minified");
    if (!/errors\.mjs:6/.test(stack)) throw new Error(`the caller is missing: ${stack}`);
  });
  it("an entry whose peer dependency is missing names the package to install", async () => {
    const load = `try { require("@pulsewire/client/protobuf"); } catch (error) { console.log(error.message); }`;
    const hiding = `require("node:module")._load = ((load) => (name, ...rest) => {
      if (name !== "protobufjs") return load(name, ...rest);
      throw Object.assign(new Error("Cannot find module 'protobufjs'"), { code: "MODULE_NOT_FOUND" });
    })(require("node:module")._load);`;
    const printed = await outputOf(process.execPath, ["-e", `${hiding}\n${load}`], project);
    if (!printed.includes("@pulsewire/client/protobuf needs the package protobufjs")) throw new Error(printed);
  });
}
