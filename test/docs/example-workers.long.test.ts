// Stops the workers of the examples while they start.

import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { startCluster } from "@pulsewire/server";
import { describe, expect, it, onTestFinished } from "vitest";
import { root } from "../support/bundle.ts";
import { startProgram } from "../support/program.ts";

describe.each(["start/src/worker.ts", "shop/src/worker.ts", "service/src/main.ts"])("examples/%s", (file) => {
  function start(url: string) {
    const env = { PULSEWIRE_URL: url, PULSAR_URL: url, PORT: "0" };
    const args = ["--conditions=source", `examples/${file}`];
    const worker = startProgram(process.execPath, args, { cwd: root, env, errors: "pipe" });
    onTestFinished(() => worker[Symbol.asyncDispose]());
    return worker;
  }

  it.skipIf(process.platform === "win32").each(["is silent", "hangs up"])(
    "exits with 0 on SIGTERM while the broker %s",
    async (way) => {
      await using broker = createServer((socket) => (way === "is silent" ? socket.resume() : socket.destroy()));
      await once(broker.listen(0, "127.0.0.1"), "listening");
      const worker = start(`pulsar://127.0.0.1:${(broker.address() as AddressInfo).port}`);
      await once(broker, "connection");
      expect(await worker.stop(), worker.stderr).toBe(0);
    },
  );

  it("fails if it cannot subscribe", async () => {
    await using cluster = await startCluster({ settings: { allowAutoTopicCreation: false } });
    const worker = start(cluster.serviceUrl);
    expect([await worker.exit, worker.stderr]).toEqual([1, expect.stringContaining("TopicNotFound")]);
  });
});
