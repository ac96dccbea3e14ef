import { PulsarClient } from "@pulsewire/client";
import { afterEach, expect, it } from "vitest";
import { killAll, spawnCli } from "../../support/spawn-cli.ts";

afterEach(killAll);

async function serve(...flags: string[]) {
  const server = spawnCli("--port", "0", "--http-port", "0", "--json", ...flags);
  return { server, urls: JSON.parse(await server.line()) };
}

async function subscribeLate(serviceUrl: string, topic: string, consumerName = "late"): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  await (await client.createProducer({ topic })).send("early");
  await client.subscribe({ topic, subscription: "billing", consumerName, initialPosition: "Latest" });
}

it("logs each pitfall once and as text, also before a reset and at the end, and lists it in the control API", async () => {
  const { urls, server } = await serve("--pitfalls", "--control-port", "0");
  const listed = async (): Promise<unknown> => (await fetch(`${urls.controlUrl}/pitfalls`)).json();
  await subscribeLate(urls.serviceUrl, "first", "\u009b2J\u202e");
  expect(await listed()).toMatchObject([{ code: "missed-before-subscription", subscription: "billing" }]);
  await expect.poll(() => server.stderr).toContain('consumer "\\u009b2J\\u202e"');
  await subscribeLate(urls.serviceUrl, "second");
  await fetch(`${urls.controlUrl}/reset`, { method: "POST" });
  expect(await listed()).toEqual([]);
  for (const topic of ["first", "third"]) await subscribeLate(urls.serviceUrl, topic);
  expect(await server.stop("SIGINT")).toBe(0);
  expect(server.stderr.match(/^Pitfall \S+ on [^,]+/gm)).toEqual(
    ["first", "second", "third"].map(
      (name) => `Pitfall missed-before-subscription on persistent://public/default/${name}`,
    ),
  );
}, 180_000);
