import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { Server } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { createCertificate, runCli, runCliUntil } from "../../../packages/server/src/cli/cli-fixture.ts";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";

afterEach(killAll);

const ANY_PORT = ["--port", "0", "--http-port", "0"];

let folder: string;
let certificate: string;
let tlsFlags: readonly string[];
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire-cli-"));
  ({ certificate, tlsFlags } = createCertificate(folder));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

describe("the command line", { timeout: 180_000 }, () => {
  it("prints the cluster's addresses as JSON once it is ready, and exits with 0 after an interrupt", async () => {
    const server = spawnCli(...ANY_PORT, "--json", "--brokers", "2");
    const address = JSON.parse(await server.line());
    expect(address).toMatchObject({
      serviceUrl: expect.stringMatching(/^pulsar:\/\/127\.0\.0\.1:\d+,127\.0\.0\.1:\d+$/),
      webSocketUrl: expect.stringMatching(/^ws:\/\/127\.0\.0\.1:\d+,127\.0\.0\.1:\d+\/ws\/binary$/),
      adminUrl: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+$/),
    });
    expect(address.brokers).toHaveLength(2);
    expect(await (await fetch(`${address.adminUrl}/admin/v2/brokers/health`)).text()).toBe("ok");
    expect(await server.stop("SIGINT")).toBe(0);
  });

  it("starts several clusters that replicate a namespace, and prints their addresses", async () => {
    const server = spawnCli(...ANY_PORT, "--json", "--clusters", "east,west", "--replicate", "public/default");
    const { east, west } = JSON.parse(await server.line());
    expect(east.serviceUrl).not.toBe(west.serviceUrl);
    const clusters = await fetch(`${west.adminUrl}/admin/v2/namespaces/public/default/replication`);
    expect(await clusters.json()).toEqual(["east", "west"]);
    expect(await server.stop("SIGINT")).toBe(0);
  });

  it("seeds the cluster from all files before it is ready, and opens the control port", async () => {
    const seeds = ["a", "b"].flatMap((value) => {
      const seed = join(folder, `${value}.yaml`);
      writeFileSync(seed, `- { topic: orders, messages: [{ value: ${value} }] }`);
      return ["--seed", seed];
    });
    const server = spawnCli(...ANY_PORT, "--json", ...seeds, "--control-port", "0");
    const { controlUrl } = JSON.parse(await server.line());
    expect(await (await fetch(`${controlUrl}/messages?topic=orders`)).json()).toMatchObject([
      { value: "a" },
      { value: "b" },
    ]);
  });

  it.each([
    ["restarts the cluster if a port is free again", 1, 204],
    ["returns the reason and exits with 1 if a port stays in use", Number.POSITIVE_INFINITY, 500],
  ])("a reset %s", async (_, failures, status) => {
    const answers: unknown[] = [];
    const [code, output] = await runCliUntil(
      async ({ controlUrl }) => {
        let left = failures;
        const listen = Server.prototype.listen;
        const taken = vi.spyOn(Server.prototype, "listen").mockImplementation(function (this: Server, ...args) {
          if (left-- <= 0) return listen.apply(this, args);
          const error = Object.assign(new Error("taken"), { code: "EADDRINUSE" });
          queueMicrotask(() => this.emit("error", error));
          return this;
        });
        const response = await fetch(`${controlUrl}/reset`, { method: "POST" });
        answers.push(response.status, await response.text());
        taken.mockRestore();
        if (response.ok) process.emit("SIGINT");
      },
      ...ANY_PORT,
      "--control-port",
      "0",
    );
    expect(answers).toEqual([status, status === 204 ? "" : expect.stringMatching(/port \d+ on 127.0.0.1 is in use/)]);
    expect(code).toBe(status === 204 ? 0 : 1);
    if (code === 1) expect(output).toMatch(/the cluster cannot start again:\nport \d+ on 127.0.0.1 is in use$/);
  });

  it("reports an invalid seed in one line, and exits with 1", async () => {
    const seed = join(folder, "invalid.yaml");
    writeFileSync(seed, "- { topik: orders }");
    const outcome = await runCli(...ANY_PORT, "--seed", seed);
    expect(outcome).toEqual([1, `${seed}, line 1, record 1: needs a tenant, a namespace or a topic`]);
  });

  it("reports a port that is in use in one line, and exits with 1", async () => {
    const listener = await createNodeRuntime().network.listen({ host: "127.0.0.1", port: 0 }, () => undefined);
    const server = spawnCli("--port", String(listener.port), "--http-port", "0");
    expect(await server.exit).toBe(1);
    expect(server.stderr.trim()).toBe(
      `port ${listener.port} on 127.0.0.1 is in use; stop the program that uses it, or choose another port with --port (0 picks a free one)`,
    );
    await listener.close();
  });

  it("reports an invalid option in one line, and exits with 1", async () => {
    const server = spawnCli(...ANY_PORT, "--set", "allowAutoTopicCreation=perhaps");
    expect(await server.exit).toBe(1);
    expect(server.stderr.trim()).toBe('settings.allowAutoTopicCreation must be true or false, not "perhaps"');
  });

  it("reports a data directory that is in use in one line, and exits with 1", async () => {
    const dataDir = join(folder, "data");
    const first = spawnCli(...ANY_PORT, "--data-dir", dataDir);
    expect(await first.line()).toBe(`Pulsewire is running: 1 broker, 3 bookies, in ${dataDir}.`);
    const second = spawnCli(...ANY_PORT, "--data-dir", dataDir);
    expect(await second.exit).toBe(1);
    expect(second.stderr.trim()).toBe(
      `${dataDir} is in use by another process, or by another cluster of this process; stop it, or choose another folder with --data-dir`,
    );
  });

  it("serves TLS on both listeners if it has a certificate", async () => {
    const server = spawnCli(...ANY_PORT, "--tls-port", "0", "--https-port", "0", "--json", ...tlsFlags);
    const address = JSON.parse(await server.line());
    const tls = { ca: readFileSync(certificate, "utf8") };
    for (const url of [address.serviceUrlTls, address.adminUrlTls]) {
      const { hostname, port } = new URL(url.replace(/^pulsar\+ssl/, "https"));
      const channel = await createNodeRuntime().network.connect({
        transport: "tls",
        host: hostname,
        port: Number(port),
        tls: { ...tls, verifyHostname: false },
      });
      expect(channel.transport).toBe("tls");
      channel.destroy();
    }
  });
});
