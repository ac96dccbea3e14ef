import { explore, startTestCluster, type TestCluster, useTestCluster } from "@pulsewire/server/testing";
import { test } from "@pulsewire/server/vitest";
import { describe, expect, it } from "vitest";

const pulsarOptions = { network: "memory", clock: "virtual" } as const;

async function subscribeLate({ client }: TestCluster): Promise<void> {
  await (await client.createProducer({ topic: "orders" })).send("early");
  await client.subscribe({ topic: "orders", subscription: "billing", initialPosition: "Latest" });
}

describe("the vitest fixture", () => {
  const lenient = test.extend({ pulsarOptions });
  const strict = test.extend({ pulsarOptions, failOnPitfalls: true });
  const accepting = test.extend({ pulsarOptions, failOnPitfalls: { accept: ["missed-before-subscription"] } });

  lenient("passes a test with a pitfall by default", ({ pulsar }) => subscribeLate(pulsar));
  strict.fails("fails it on request", ({ pulsar }) => subscribeLate(pulsar));
  accepting("passes it if the code is accepted", ({ pulsar }) => subscribeLate(pulsar));
  strict("passes a test without a pitfall that closes its cluster", ({ pulsar }) => pulsar.close());
});

describe("useTestCluster", () => {
  it("fails after the last test with the remedy, and still closes the cluster", async () => {
    const hooks: (() => Promise<void>)[] = [];
    const add = (hook: () => Promise<void>): number => hooks.push(hook);
    const failOnPitfalls = { accept: ["delay-ignored"] } as const;
    const cluster = useTestCluster({ before: add, after: add }, { ...pulsarOptions, failOnPitfalls });
    await hooks[0]?.();
    const t = cluster();
    await subscribeLate(t);
    await expect(hooks[1]?.()).rejects.toThrow(
      /^Pitfall missed-before-subscription on .*orders[\s\S]*earliest[\s\S]*\["delay-ignored","missed-before-subscription"\]/,
    );
    await expect(t.settle()).rejects.toMatchObject({ code: "AlreadyClosed" });
  });

  it.each([
    [{ accept: ["delay-ignore"] }, "did you mean delay-ignored?"],
    [["delay-ignored"], "must be true, false or { accept: [codes] }"],
    [null, "must be true, false or { accept: [codes] }"],
  ])("rejects failOnPitfalls: %j", (option, message) => {
    const hooks = { before: () => undefined, after: () => undefined };
    expect(() => useTestCluster(hooks, { failOnPitfalls: option as never })).toThrow(message);
  });
});

describe("the summary of explore", () => {
  it("names the pitfalls of the test, but not those of its own disturbances", async () => {
    const summary = await explore(async (t) => {
      await subscribeLate(t);
      await t.settle();
    });
    expect(summary.occurred["lost-receipt"]).toBeGreaterThan(0);
    expect(summary.pitfalls).toMatchObject([{ code: "missed-before-subscription" }]);
    expect(String(summary).match(/^Pitfall \S+/gm)).toEqual(["Pitfall missed-before-subscription"]);
  });
});

describe("over HTTP", () => {
  it("a cluster without a control API lists pitfalls for its console", async () => {
    await using t = await startTestCluster();
    await subscribeLate(t);
    const response = await fetch(`${t.adminUrl}/control/pitfalls`);
    expect(await response.json()).toMatchObject([{ code: "missed-before-subscription" }]);
  });

  it("that cluster rejects a client that is neither on this machine nor authenticated", async () => {
    await using t = await startTestCluster(pulsarOptions);
    const response = await t.runtime.network.fetch(new Request(`${t.adminUrl}/control/pitfalls`));
    expect(response.status).toBe(403);
  });

  it("a cluster that does not watch says so", async () => {
    await using t = await startTestCluster({ controlPort: 0, pitfalls: false });
    const response = await fetch(`${t.cluster.controlUrl}/pitfalls`);
    expect([response.status, await response.json()]).toEqual([409, { reason: expect.stringContaining("--pitfalls") }]);
  });
});
