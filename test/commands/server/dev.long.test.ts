import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { project, startDev } from "./dev-process.ts";

const node = (program: string) => ["--", process.execPath, "-e", program];

/** Prints each signal. Ends with 3 once it reads a line and the cluster still answers. */
const DRAINING = `
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => console.log("got", signal));
  process.stdin.once("data", async () => {
    const { ok } = await fetch(process.env.PULSEWIRE_ADMIN_URL + "/admin/v2/clusters");
    process.exit(ok ? 3 : 4);
  });
  console.log("running");`;

describe("the command", () => {
  it("gets the URLs and its own flags, and its exit code is passed on", async () => {
    const dev = startDev(
      project(),
      "--",
      "sh",
      "-c",
      'echo "$PULSEWIRE_URL $PULSEWIRE_ADMIN_URL $PULSEWIRE_WEBSOCKET_URL $0"; exit 7',
      "--reset",
    );
    const { serviceUrl, adminUrl } = await dev.urls();
    const { code, output } = await dev.ended;
    expect(code).toBe(7);
    expect(output.split("\n").slice(3)).toEqual([
      `  Commands such as pulsewire send reach it with --admin-url ${adminUrl}`,
      "It keeps acknowledged messages, up to 256 MB for each topic. Production needs a retention policy for that.",
      `${serviceUrl} ${adminUrl} ${adminUrl.replace("http", "ws")}/ws/binary --reset`,
      "",
    ]);
  });

  it.each([
    ["SIGINT", "group"],
    ["SIGINT", "process"],
    ["SIGTERM", "process"],
    ["SIGHUP", "group"],
  ])("gets a repeated %s to the %s once, and can use the cluster until it ends", async (signal, target) => {
    const dev = startDev(project(), ...node(DRAINING));
    await dev.printed(/running\n/);
    process.kill(target === "group" ? -dev.pid : dev.pid, signal);
    // As npm does.
    process.kill(dev.pid, signal);
    await dev.printed(/got/);
    dev.say("");
    const { code, output } = await dev.ended;
    expect([code, output.match(/got.*/g)]).toEqual([3, [`got ${signal}`]]);
  });

  it("is killed with its children by a later signal", async () => {
    const dev = startDev(project(), "--", "sh", "-c", '"$0" -e "$1"; true', process.execPath, DRAINING);
    await dev.printed(/running\n/);
    // The second in which signals count as one is real time, and ends at one of these.
    const signals = setInterval(() => process.kill(dev.pid, "SIGINT"), 700);
    const { output } = await dev.ended.finally(() => clearInterval(signals));
    expect(output.match(/got.*/g)).toEqual(["got SIGINT"]);
  });

  it("has the exit code of a shell if a signal kills it", async () => {
    expect(await startDev(project(), "--", "sh", "-c", "kill -KILL $$").ended).toMatchObject({ code: 137 });
  });

  it("leaves no process behind, and the cluster waits for them", async () => {
    const child = `"$0" -e "$1" <&3 & read line <"$2"; exit 5`;
    const folder = project();
    const program = `${DRAINING}; require("fs").writeFileSync("ready", "\\n"); process.on("exit", (code) => console.log("exit", code))`;
    const dev = startDev(
      folder,
      "--",
      "sh",
      "-c",
      `mkfifo ready; exec 3<&0; ${child}`,
      process.execPath,
      program,
      "ready",
    );
    await dev.printed(/got SIGTERM/);
    dev.say("");
    expect(await dev.ended).toEqual({ code: 5, output: expect.stringContaining("exit 3") });
  });

  it("ends after kill -9 of dev, which can then start again", async () => {
    const folder = project();
    const dev = startDev(folder, "--", "sh", "-c", "sleep 600 & echo running; wait");
    await dev.printed(/running\n/);
    process.kill(dev.pid, "SIGKILL");
    await dev.ended;
    expect(await startDev(folder, "--", "true").ended).toMatchObject({ code: 0 });
  });
});

describe("the folder", () => {
  /** Sends and acknowledges a message. Returns how many the topic then has. */
  async function addOrder(folder: string, ...flags: string[]): Promise<number> {
    const dev = startDev(folder, ...flags);
    const client = new PulsarClient({ serviceUrl: (await dev.urls()).serviceUrl });
    const worker = await client.subscribe({ topic: "orders", subscription: "billing", ackReceiptEnabled: true });
    await client.send("orders", "apples");
    await worker.acknowledge(await worker.receive());
    const reader = await client.createReader({ topic: "orders", startMessageId: MessageId.earliest });
    let count = 0;
    for (; await reader.hasMessageAvailable(); count++) await reader.readNext();
    await client.close();
    expect(await dev.end()).toMatchObject({ code: 0 });
    return count;
  }

  it("keeps acknowledged messages until a reset, and ignores itself in git", async () => {
    const folder = project();
    expect([await addOrder(folder), await addOrder(folder), await addOrder(folder, "--reset")]).toEqual([1, 2, 1]);
    expect(readFileSync(join(folder, ".pulsewire/.gitignore"), "utf8")).toBe("*\n");
  });

  it("can be another one, which gets no .gitignore", async () => {
    const folder = project();
    expect([
      await addOrder(folder, "--data-dir", "data"),
      await addOrder(folder, "--data-dir=data", "--reset"),
    ]).toEqual([1, 1]);
    expect([readdirSync(folder), existsSync(join(folder, "data/.gitignore"))]).toEqual([["data"], false]);
  });

  it("is reset for each of several clusters", async () => {
    const folder = project();
    const flags = ["--clusters", "east,west"];
    expect([await addOrder(folder, ...flags), await addOrder(folder, ...flags, "--reset")]).toEqual([1, 1]);
  });

  it("keeps the user's files in a reset, such as the seed of the same command", async () => {
    const folder = project();
    await addOrder(folder);
    writeFileSync(join(folder, ".pulsewire/seed.yaml"), "- { topic: orders, messages: [{ value: a }, { value: b }] }");
    expect(await addOrder(folder, "--reset", "--seed", ".pulsewire/seed.yaml")).toBe(3);
  });

  it.each([
    ["metadata", 1, true],
    ["bookies/1/VERSION", 0, true],
    ["bookies/1/index", 0, true],
    ["FORMAT", 1, false],
  ])("names --reset if %s is missing and a reset helps", async (name, code, helps) => {
    const folder = project();
    await addOrder(folder);
    rmSync(join(folder, ".pulsewire", name), { recursive: true });
    const damaged = await startDev(folder, "--", "true").ended;
    expect([damaged.code, damaged.output.includes("--reset")]).toEqual([code, helps]);
    const reset = await startDev(folder, "--reset", "--", "true").ended;
    expect([reset.code === 0, reset.output.includes("--reset")]).toEqual([helps, !helps]);
  });

  it.each([
    [998, [], undefined],
    [999, [], "99.9 % used, and diskUsageThreshold is 0.999"],
    [960, ["--set", "diskUsageThreshold=0.95"], "96 % used, and diskUsageThreshold is 0.95"],
  ])("on a disk with %i of 1,000 GB in use and %j", async (used, flags, reason) => {
    const folder = project();
    writeFileSync(
      join(folder, "disk.cjs"),
      `const { promises } = require("fs"), { statfs } = promises, free = ${1000 - used};
       promises.statfs = async (path) => ({ ...(await statfs(path)), bsize: 1e9, blocks: 1000, bfree: free, bavail: free });
       require("module").syncBuiltinESMExports();`,
    );
    vi.stubEnv("NODE_OPTIONS", "--require ./disk.cjs");
    onTestFinished(() => void vi.unstubAllEnvs());
    if (reason === undefined) expect(await addOrder(folder, ...flags)).toBe(1);
    else expect((await startDev(folder, ...flags, "--", "true").ended).output).toContain(reason);
  });

  it("is neither used nor reset by a second dev, and a busy port names its flag", async () => {
    const folder = project();
    const { adminUrl } = await startDev(folder).urls();
    const port = ["--http-port", new URL(adminUrl).port];
    for (const flags of [port, ["--reset"]]) {
      const second = await startDev(folder, ...flags, "--", "echo", "started").ended;
      expect(second).toEqual({ code: 1, output: expect.stringMatching(/^\.pulsewire is in use .*--data-dir\n$/) });
    }
    expect(existsSync(join(folder, ".pulsewire/FORMAT"))).toBe(true);
    expect(await startDev(project(), ...port).ended).toEqual({
      code: 1,
      output: expect.stringMatching(/^.*with --http-port.*\n$/),
    });
  });

  it("is not reset if it has other content, is a link, or contains the project", async () => {
    const foreign = project();
    mkdirSync(join(foreign, ".pulsewire"));
    writeFileSync(join(foreign, ".pulsewire/notes.txt"), "mine");
    const data = project();
    await startDev(data, "--data-dir", ".", "--", "true").ended;
    const linked = project();
    symlinkSync(data, join(linked, ".pulsewire"));
    const region = project();
    mkdirSync(join(region, ".pulsewire"));
    symlinkSync(data, join(region, ".pulsewire/east"));
    for (const [folder, ...flags] of [
      [foreign],
      [linked],
      [data, "--data-dir", "."],
      [region, "--clusters", "east"],
    ] as [string, ...string[]][]) {
      const result = await startDev(folder, "--reset", ...flags).ended;
      expect(result).toEqual({ code: 1, output: expect.stringMatching(/^--reset: .*nothing was deleted/) });
    }
    expect([readdirSync(join(foreign, ".pulsewire")), existsSync(join(data, "FORMAT"))]).toEqual([["notes.txt"], true]);
  });

  it("has the retention of the user's settings", async () => {
    const folder = project();
    writeFileSync(join(folder, "broker.conf"), "defaultRetentionTimeInMinutes=90\n");
    const own = await startDev(folder, "--config", "broker.conf", "--set", "defaultRetentionSizeInMB=5", "--", "true")
      .ended;
    expect(own.output).toContain("for 90 min, up to 5 MB");
  });
});

it.each([
  [["--", "no-such-program"], 127, 'Cannot start "no-such-program": the command was not found'],
  [["--", "node worker.js"], 127, "write its words without quotes"],
  [["--", "/"], 126, "it is not an executable file"],
  [["--rest"], 1, "Did you mean --reset?"],
])("rejects %j", async (args, code, text) => {
  expect(await startDev(project(), ...args).ended).toEqual({ code, output: expect.stringContaining(text) });
});
