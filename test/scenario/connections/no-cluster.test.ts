import { PulsarClient } from "@pulsewire/client";
import { NetworkError } from "@pulsewire/runtime";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";

/** Starts to create two producers with a new client, and returns the errors that it logs. */
function connect(t: TestCluster, serviceUrl: string, network = t.runtime.network) {
  const errors: string[] = [];
  const ignore = (): void => undefined;
  const logger = { debug: ignore, info: ignore, warn: ignore, error: (text: string) => void errors.push(text) };
  const client = new PulsarClient({ serviceUrl, logger, runtime: { ...t.runtime, network } });
  const opened = Promise.allSettled(["a", "b"].map((topic) => client.createProducer({ topic })));
  return { errors, opened, [Symbol.asyncDispose]: () => client.close() };
}

const start = (): Promise<TestCluster> => startTestCluster({ clock: "virtual", network: "memory" });

describe("a new client", () => {
  it.each(["pulsar://127.0.0.1:1", "ws://127.0.0.1:1", "http://127.0.0.1:1"])(
    "logs one error within seconds if nothing listens at %s",
    async (url) => {
      await using t = await start();
      await using attempt = connect(t, url);
      await t.time.advance(3000);
      expect(attempt.errors).toEqual([expect.stringContaining(`no Pulsar cluster answers at ${url} (`)]);
      await t.time.advance(30_000);
      expect(attempt.errors).toHaveLength(1);
    },
  );

  it("logs an error within seconds if the host is silent", async () => {
    await using t = await start();
    const silent: TestCluster["runtime"]["network"]["connect"] = (_, options) =>
      new Promise((__, reject) => {
        options?.signal?.addEventListener("abort", () => reject(new NetworkError("Aborted", "aborted")));
      });
    await using attempt = connect(t, t.serviceUrl, { ...t.runtime.network, connect: silent });
    await t.time.advance(5000);
    expect(attempt.errors).toEqual([expect.stringContaining("no response within 4000 ms")]);
  });

  it("logs no error if the cluster starts a moment later", async () => {
    await using t = await start();
    await t.cluster.faults.broker(0).kill();
    await using attempt = connect(t, t.serviceUrl);
    await t.time.advance(300);
    await t.cluster.faults.broker(0).restart();
    await t.time.advance(10_000);
    expect((await attempt.opened).map(({ status }) => status)).toEqual(["fulfilled", "fulfilled"]);
    expect(attempt.errors).toEqual([]);
  });
});
