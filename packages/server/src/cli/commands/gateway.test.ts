import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterEach, expect, it, vi } from "vitest";
import { startRunningCluster } from "../../cluster/running-cluster.ts";
import { gateway } from "./gateway.ts";

const PUBLIC = ["--public", "--allow-topics", "chat"];

afterEach(() => void vi.restoreAllMocks());

/** Runs the gateway until it has printed its banner. Its request to the admin URL goes nowhere. */
async function bannerOf(...args: string[]): Promise<string> {
  const lines: string[] = [];
  const on = vi.spyOn(process, "on");
  vi.spyOn(console, "error").mockImplementation((line) => void lines.push(line));
  vi.spyOn(console, "log").mockImplementation((line) => {
    lines.push(line);
    on.mock.calls.findLast(([event]) => event === "SIGINT")?.[1]();
  });
  const runtime = createNodeRuntime();
  vi.spyOn(runtime.network, "fetch").mockImplementation(async ({ url }) => {
    lines.push(`Asked ${url}`);
    return Response.json([]);
  });
  await gateway.run([...args, "--port", "0", "--http-port", "0"], runtime, undefined as never);
  return lines.join("\n");
}

it("names the admin URL of the cluster, and guesses none from an unusual port", async () => {
  await using cluster = await startRunningCluster();
  const { serviceUrl, adminUrl } = cluster;
  await expect(bannerOf("--url", serviceUrl)).rejects.toThrow("Add --admin-url");
  const banner = await bannerOf("--url", serviceUrl, "--admin-url", adminUrl);
  expect(banner).toContain(`The gateway to ${serviceUrl} and ${adminUrl} is running.`);
});

it("listens on a host that has the brackets of a URL", async () => {
  await using cluster = await startRunningCluster();
  const banner = await bannerOf("--url", cluster.serviceUrl, "--admin-url", cluster.adminUrl, "--host", "[::1]");
  expect(banner).toContain("pulsar://[::1]:");
  expect(banner).not.toContain("other machines");
});

it.each([
  [[], "--public needs the topics that pages may use"],
  [["--allow-topics", " , "], "--public needs the topics that pages may use"],
  [["--allow-topics", "chat,site/chat"], '"site/chat" is not a topic name'],
  [["--allow-topics", "public/*/chat"], '"*" can only contain letters'],
  [["--allow-topics", "chat-partition-0"], "Replace chat-partition-0 with persistent://public/default/chat"],
])("does not become public with the topics %j", async (args, message) => {
  await expect(bannerOf("--public", "--url", "pulsar://127.0.0.1:1", ...args)).rejects.toThrow(message);
});

it("asks no admin API if it is public, and the port of the cluster implies none", async () => {
  await using cluster = await startRunningCluster();
  expect(await bannerOf(...PUBLIC, "--allow-anonymous", "--url", cluster.serviceUrl)).not.toMatch(/Asked|admin/);
});

it("shows an example for a wrong --max-delay", async () => {
  await using cluster = await startRunningCluster();
  const args = [...PUBLIC, "--allow-anonymous", "--url", cluster.serviceUrl];
  expect(await bannerOf(...args)).not.toContain("--max-delay");
  for (const wrong of ["60", "-1m", "soon", ""])
    await expect(bannerOf(...args, "--max-delay", wrong)).rejects.toThrow("such as 30s, 10m or 1h");
});

it("becomes public only before a cluster that asks for credentials, unless it is told to", async () => {
  await using open = await startRunningCluster();
  await expect(bannerOf(...PUBLIC, "--url", open.serviceUrl)).rejects.toThrow("add --allow-anonymous");
  expect(await bannerOf(...PUBLIC, "--allow-anonymous", "--url", open.serviceUrl)).toMatch(
    /running.\n {2}WebSocket .*\nPress/,
  );
  await expect(bannerOf("--max-producers", "1", "--url", open.serviceUrl)).rejects.toThrow(
    "--max-producers needs --public",
  );
  const { serviceUrl } = open;
  await open.close();
  await expect(bannerOf(...PUBLIC, "--url", serviceUrl)).rejects.toThrow("cannot check");
});
