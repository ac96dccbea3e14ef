import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CALCULATIONS } from "@pulsewire/capacity";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { storageErrorOf } from "../cluster/data-folder/path-errors.ts";
import { runCli } from "./cli-fixture.ts";
import { COMMANDS } from "./commands/index.ts";
import { failedToStart } from "./failed.ts";
import { parseCommandLine } from "./options.ts";

describe("the help text", () => {
  it("names every command, and fits one screen", async () => {
    const [code, help] = await runCli("--help");
    expect(code).toBe(0);
    expect(help.split(/[\s,]+/)).toEqual(expect.arrayContaining(Object.keys(COMMANDS)));
    expect(help.split("\n").length).toBeLessThan(24);
    expect(help.split("\n").filter((line) => line.length > 80)).toEqual([]);
    expect(await runCli("help")).toEqual([0, help]);
  });

  it("of serve has the options of the server", async () => {
    expect(await runCli("serve", "--help")).toEqual([0, expect.stringContaining("\n  --http-port <port>")]);
  });

  it("is mentioned if a command does not exist, unless a similar command does", async () => {
    expect(await runCli("invent")).toEqual([1, 'Unknown command "invent". `pulsewire --help` lists the commands']);
    expect(await runCli("start")).toEqual([1, 'Unknown command "start". Did you mean serve?']);
    expect(await runCli("bakcup", "x")).toEqual([1, 'Unknown command "bakcup". Did you mean backup?']);
  });
});

it.each([
  ["--prot", "error: unknown option '--prot'. Did you mean --port?"],
  ["--xyzzy", "error: unknown option '--xyzzy'. --help lists the options"],
  ["--tokn=S3CR3T", "error: unknown option '--tokn=***'. --help lists the options"],
])("an unknown option gets one line with advice: %s", async (option, line) => {
  expect(await runCli(option)).toEqual([1, line]);
});

it.each([
  ...["health", "explain", "lab", "capacity", "gateway", "move", "backup", "restore", "decommission", "standalone"],
  ...["apply-config", "token", "tokens", "token create", "tokens create-key-pair", "token show"],
  ...CALCULATIONS.map(({ name }) => `capacity ${name}`),
])(
  "an unknown option of `pulsewire %s` gets one line with advice, even if other arguments are missing",
  async (name) => {
    const run = (option: string) => runCli(...name.split(" "), option);
    expect(await run("--xyzzy")).toEqual([1, "error: unknown option '--xyzzy'. --help lists the options"]);
    expect(await run("--hlep")).toEqual([1, "error: unknown option '--hlep'. Did you mean --help?"]);
    expect(await run("--x\n\u001by")).toEqual([1, expect.stringMatching(/^error: unknown option '[ -~]+$/)]);
  },
);

it("a missing option is reported if all others are known", async () => {
  expect(await runCli("gateway")).toEqual([1, "error: required option '--cluster <url>' not specified"]);
});

it.each(["EACCES: permission denied", "IO error: LOCK: Read-only file system"])(
  "a read-only data folder gets one line with advice: %s",
  (cause) => {
    using print = vi.spyOn(console, "error").mockImplementation(() => undefined);
    expect(failedToStart(storageErrorOf(new Error(cause), "/data"), { dataDir: "/data" })).toBe(1);
    expect(print.mock.calls).toEqual([
      [`/data: ${cause}; make /data writable for this user, or choose another folder with --data-dir`],
    ]);
  },
);

it("the option --version prints the version of the package", async () => {
  const { version } = JSON.parse(readFileSync(join(import.meta.dirname, "../../package.json"), "utf8"));
  expect(await runCli("--version")).toEqual([0, version]);
});

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire-cli-"));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe("the options of the command line", () => {
  it("have Pulsar's ports by default", async () => {
    expect((await parseCommandLine([])).cluster).toMatchObject({
      port: 6650,
      httpPort: 8080,
      host: "127.0.0.1",
      brokers: 1,
    });
  });

  it("name the clusters to start and the namespaces to replicate", async () => {
    const { regions } = await parseCommandLine(["--clusters", "east, west", "--replicate", "public/default"]);
    expect(regions).toEqual({ regions: ["east", "west"], replicatedNamespaces: ["public/default"] });
    expect((await parseCommandLine([])).regions).toBeUndefined();
    await expect(parseCommandLine(["--replicate", "public/default"])).rejects.toThrow("--replicate needs --clusters");
  });

  it("are read from a file, and the command line overrides them", async () => {
    const file = join(folder, "broker.conf");
    writeFileSync(file, "# a comment\nmaxProducersPerTopic=7\nzookeeperServers=\nallowAutoTopicCreation=false\n");
    const { cluster, warnings } = await parseCommandLine(["--config", file, "--set", "maxProducersPerTopic=9"]);
    expect(cluster.settings).toEqual({ maxProducersPerTopic: "9", allowAutoTopicCreation: "false" });
    expect(warnings).toEqual([]);
  });

  it.each([
    ["--tls-port needs", ["--tls-port", "0"]],
    ["--https-port needs", ["--https-port", "0"]],
    ["must be set together", ["--set", "tlsKeyFilePath=x"]],
    ["cannot read /no/such/file", ["--config", "/no/such/file"]],
  ])("are rejected without the option they depend on: %s", async (message, args) => {
    await expect(parseCommandLine(args)).rejects.toThrow(UsageError);
    await expect(parseCommandLine(args)).rejects.toThrow(message);
  });
});
