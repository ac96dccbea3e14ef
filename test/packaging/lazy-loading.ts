import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { outputOf } from "../support/process.ts";
import { project } from "./kit.ts";

const PROGRAM = `require("@pulsewire/server").startCluster().then(async (cluster) => {
  const client = new (require("@pulsewire/client").PulsarClient)({ serviceUrl: cluster.serviceUrl });
  await (await client.createProducer({ topic: "t" })).send("x");
  console.log(JSON.stringify(Object.keys(require.cache)));
  process.exit();
});`;

const JSON_PROGRAM = `require("@pulsewire/server").startCluster().then((cluster) => {
  const socket = new (require("ws"))(cluster.adminUrl + "/ws/v2/producer/persistent/public/default/t");
  socket.on("open", () => socket.send('{"payload":"eA=="}')).on("message", (answer) => {
    const ofClient = Object.keys(require.cache).filter((file) => /@pulsewire.client/.test(file));
    console.log(JSON.stringify([JSON.parse(answer).result, ofClient]));
    cluster.close();
  });
});`;

const IMPORT_PROGRAM = `const { prototype } = require("node:module");
const original = prototype.require;
const names = [];
prototype.require = function (name) {
  names.push(name);
  return original.call(this, name);
};
new (require("@pulsewire/client").PulsarClient)({ serviceUrl: "pulsar://127.0.0.1:1" });
console.log(JSON.stringify(names));`;

const SCHEDULES_PROGRAM = `const { defineQueue } = require("@pulsewire/client");
const hasCroner = () => Object.keys(require.cache).some((file) => file.includes("croner"));
const poll = defineQueue("poll", { schedules: { a: { everyMs: 1000, job: "a" } } });
const hourly = defineQueue("hourly", { schedules: { a: { cron: "@hourly", job: "a" } } });
const topics = [poll, defineQueue("hourly")];
require("@pulsewire/server/testing").startTestCluster({ topics, clock: "virtual" }).then(async (t) => {
  await t.client.subscribe(poll);
  await t.client.send(hourly, "mail");
  const before = hasCroner();
  const jobs = [];
  void (await t.client.subscribe(hourly)).run((job) => void jobs.push(job.text()));
  await t.time.advance(3_600_000);
  console.log(JSON.stringify([before, hasCroner(), jobs.slice(0, 2)]));
  await t.close();
});`;

export function testLazyLoading(): void {
  it("only a worker with a cron expression loads croner", async () => {
    const output = await outputOf(process.execPath, ["-e", SCHEDULES_PROGRAM], project);
    expect(JSON.parse(output)).toEqual([false, true, ["mail", "a"]]);
  });

  it("a new client loads none of Node's larger modules", async () => {
    const names: string[] = JSON.parse(await outputOf(process.execPath, ["-e", IMPORT_PROGRAM], project));
    expect(names.filter((name) => /^node:(net|crypto|dns|https?|tls|zlib)$/.test(name))).toEqual(["node:net"]);
  });

  it("no entry of the client loads another one, which a test may have mocked", () => {
    const dist = join(project, "node_modules", "@pulsewire", "client", "dist");
    const loadsEntry = (file: string): boolean =>
      /require\(["']\.\/(?!chunk-|outside)/.test(readFileSync(join(dist, file), "utf8"));
    expect(readdirSync(dist).filter((file) => file.endsWith(".cjs") && loadsEntry(file))).toEqual([]);
  });

  it("the JSON WebSocket API does not need the client's package", async () => {
    expect(JSON.parse(await outputOf(process.execPath, ["-e", JSON_PROGRAM], project))).toEqual(["ok", []]);
  });

  it("a start and a first message load no dependency", async () => {
    const files: string[] = JSON.parse(await outputOf(process.execPath, ["-e", PROGRAM], project));
    const packages = files.map((file) => /.*node_modules.([@\w-]+)/.exec(file)?.[1]);
    expect(new Set(packages)).toEqual(new Set(["@pulsewire"]));
  });
}
