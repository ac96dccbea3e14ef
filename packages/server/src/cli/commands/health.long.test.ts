import { createNodeRuntime } from "@pulsewire/runtime/node";
import { expect, it, vi } from "vitest";
import { startRunningCluster } from "../../cluster/running-cluster.ts";
import { runCli } from "../cli-fixture.ts";
import { health } from "./health.ts";

it("the health command prints the reason if a cluster cannot store messages", async () => {
  await using cluster = await startRunningCluster();
  const url = ["--admin-url", cluster.adminUrl];
  expect(await runCli("health", ...url)).toEqual([0, "ok"]);
  expect(await runCli("health", ...url, "--wait", "20.5")).toEqual([0, "ok"]);
  await using _full = await cluster.faults.bookie(0).fill();
  expect(await runCli("health", ...url)).toEqual([1, expect.stringContaining("only 2 bookies are writable")]);
});

it("the health command waits until the cluster answers", async () => {
  // Reserve a port that is free again when the cluster starts.
  const listener = await createNodeRuntime().network.listen({ host: "127.0.0.1", port: 0 }, () => undefined);
  await listener.close();
  const url = ["--admin-url", `http://127.0.0.1:${listener.port}`];
  expect(await runCli("health", ...url)).toEqual([1, expect.stringMatching(/^No cluster answers at http/)]);
  const waiting = runCli("health", ...url, "--wait", "30s");
  await using _cluster = await startRunningCluster({ httpPort: listener.port });
  expect(await waiting).toEqual([0, "ok"]);
});

it("the health command rejects an invalid time", async () => {
  expect(await runCli("health", "--wait", "soon")).toEqual([1, expect.stringContaining("--wait must be a number")]);
});

it.each(["0", "30"])("the health command gives a slow broker 15 s with --wait %s", async (wait) => {
  const runtime = createNodeRuntime();
  const fetch = vi.spyOn(runtime.network, "fetch").mockResolvedValue(new Response("ok"));
  expect(await health.run(["--wait", wait], runtime)).toBe(0);
  expect(fetch.mock.lastCall?.[1]).toMatchObject({ timeoutMs: 15_000 });
});
