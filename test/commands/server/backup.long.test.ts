import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "pulsewire-backup-command-"));
});
afterEach(async () => {
  await killAll();
  rmSync(root, { recursive: true, force: true });
});

const TEXT = "x".repeat(100_000);

interface Server {
  serviceUrl: string;
  admin: readonly [string, string];
  kill(): Promise<void>;
}

async function startServer(dataDir: string): Promise<Server> {
  const server = spawnCli("--port", "0", "--http-port", "0", "--json", "--data-dir", dataDir);
  const { serviceUrl, adminUrl } = JSON.parse(await server.line());
  expect(server.stderr).toBe("");
  const kill = async (): Promise<void> => {
    await server.stop("SIGKILL");
  };
  return { serviceUrl, admin: ["--admin-url", adminUrl], kill };
}

async function storeMessages({ serviceUrl }: Server, count: number): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const producer = await client.createProducer({ topic: "t" });
  await Promise.all(Array.from({ length: count }, (_, i) => producer.send(`${i} ${TEXT}`)));
}

async function countMessages({ serviceUrl }: Server): Promise<number> {
  await using client = new PulsarClient({ serviceUrl });
  const reader = await client.createReader({ topic: "t", startMessageId: MessageId.earliest });
  let count = 0;
  while (await reader.hasMessageAvailable()) {
    expect((await reader.readNext()).text()).toBe(`${count} ${TEXT}`);
    count++;
  }
  return count;
}

describe("the backup command", { timeout: 180_000 }, () => {
  it("creates a folder from which the restore command creates a data directory", async () => {
    const [data, backup, restored] = ["data", "backup", "restored"].map((name) => join(root, name)) as [
      string,
      string,
      string,
    ];
    const server = await startServer(data);
    await storeMessages(server, 20);
    expect(await runCli("backup", backup, ...server.admin)).toEqual([
      0,
      expect.stringMatching(/backup contains \d+ files with [6-9]\.\d MB$/),
    ]);
    expect(await runCli("backup", backup, ...server.admin)).toEqual([
      1,
      `${backup} is not empty. Delete its files, or choose another folder`,
    ]);
    await server.kill();
    expect(await runCli("restore", backup, restored)).toEqual([0, expect.stringContaining(`--data-dir ${restored}`)]);
    expect(await countMessages(await startServer(restored))).toBe(20);
  });

  it.runIf(process.platform === "linux")("reports a folder that cannot be created", async () => {
    const server = await startServer(join(root, "data"));
    for (let i = 0; i < 5; i++) {
      expect(await runCli("backup", "/proc/missing", ...server.admin)).toEqual([
        1,
        "/proc/missing: ENOENT: no such file or directory, mkdir '/proc/missing'",
      ]);
    }
    await storeMessages(server, 1);
  });

  it("leaves an incomplete folder and an intact data directory if the server is killed meanwhile", async () => {
    const [data, backup] = [join(root, "data"), join(root, "backup")];
    const server = await startServer(data);
    await storeMessages(server, 400);
    const running = runCli("backup", backup, ...server.admin);
    await expect.poll(() => existsSync(join(backup, "data", "FORMAT")), { interval: 1, timeout: 120_000 }).toBe(true);
    await server.kill();
    expect(await running).toEqual([1, expect.stringMatching(/^No cluster answers at /)]);
    const [code, output] = await runCli("restore", backup, join(root, "restored"));
    expect([code, output]).toEqual([
      1,
      `${backup} is an incomplete backup, because writing it was interrupted. Use another backup`,
    ]);
    expect(readdirSync(root)).not.toContain("restored");
    const again = await startServer(data);
    expect(await countMessages(again)).toBe(400);
    expect(await runCli("backup", backup, ...again.admin)).toEqual([
      1,
      `${backup} contains an incomplete backup, which was interrupted or is still running. If it was interrupted, ` +
        "delete it, or choose another folder",
    ]);
  });
});

it("says after Ctrl-C that the cluster continues the backup", { timeout: 60_000 }, async () => {
  const silent = createServer();
  await once(silent.listen(0, "127.0.0.1"), "listening");
  const command = spawnCli("backup", root, "--admin-url", `http://127.0.0.1:${(silent.address() as AddressInfo).port}`);
  await once(silent, "request");
  await command.stop("SIGINT");
  silent.close();
  expect(command.stderr).toContain(`The cluster continues the backup, and \`pulsewire check ${root}\``);
});
