// Stops the workers of the examples while they start.
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { text } from "node:stream/consumers";
import { startCluster } from "@pulsewire/server";
import { describe, expect, it, onTestFinished } from "vitest";
import { spawnBound } from "../support/bound-process.ts";
import { root } from "../support/bundle.ts";

describe.each(["start/src/worker.ts", "shop/src/worker.ts", "service/src/main.ts"])("examples/%s", (file) => {
  function start(url: string) {
    const env = { PULSEWIRE_URL: url, PULSAR_URL: url, PORT: "0" };
    const child = spawnBound(process.execPath, ["--conditions=source", `examples/${file}`], {
      cwd: root,
      env,
      errors: "pipe",
    });
    onTestFinished(() => void child.kill("SIGKILL"));
    const ended = Promise.all([once(child, "exit"), text(child.stderr as NodeJS.ReadableStream)]);
    return { child, ended: ended.then(([[code], errors]) => ({ code, errors })) };
  }

  it.skipIf(process.platform === "win32").each(["is silent", "hangs up"])(
    "exits with 0 on SIGTERM while the broker %s",
    async (way) => {
      await using broker = createServer((socket) => (way === "is silent" ? socket.resume() : socket.destroy()));
      await once(broker.listen(0, "127.0.0.1"), "listening");
      const { child, ended } = start(`pulsar://127.0.0.1:${(broker.address() as AddressInfo).port}`);
      await once(broker, "connection");
      child.kill("SIGTERM");
      expect(await ended).toMatchObject({ code: 0 });
    },
  );

  it("fails if it cannot subscribe", async () => {
    await using cluster = await startCluster({ settings: { allowAutoTopicCreation: false } });
    expect(await start(cluster.serviceUrl).ended).toEqual({
      code: 1,
      errors: expect.stringContaining("TopicNotFound"),
    });
  });
});
