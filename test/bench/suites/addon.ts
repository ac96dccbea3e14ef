import { type InstalledClient, installAddon } from "../../interop/addon/clients.ts";
import { type Context, SIZES, type Suite } from "../context.ts";
import { type Figure, type Findings, OURS } from "../figures.ts";
import { output } from "../program.ts";
import type { Costs } from "../programs/official-api.ts";
import { mediansOf, orderOf } from "../rounds.ts";
import { startOurs } from "../servers.ts";
import { shippedFile } from "../shipped.ts";

const ADDON = "pulsar-client";
/** Our share of the official client's CPU time for a message. */
const SHARE_MAX = 0.25;

async function measure(
  who: string,
  client: InstalledClient,
  size: (typeof SIZES)[number],
  context: Context,
): Promise<Figure[]> {
  const server = await startOurs(context.bundles.cli);
  try {
    const workload = [server.serviceUrl, "100000", `${size.bytes}`];
    const { lines } = await output(
      [process.execPath, context.bundles.officialApi, client.path, ...workload],
      client.env,
    );
    const costs = JSON.parse(lines.findLast((line) => line.startsWith("{")) ?? "") as Costs;
    return Object.entries(costs).flatMap(([way, { cpuUs, elapsedUs }]) => [
      { what: `CPU, ${way}, ${size.text}`, who, value: cpuUs, unit: "µs/msg", more: false },
      { what: `${way}, ${size.text}`, who, value: 1e6 / elapsedUs, unit: "msg/s" },
    ]);
  } finally {
    await server.stop();
  }
}

async function run(context: Context): Promise<Findings> {
  const official = await installAddon("optimized").catch((error: Error) => error);
  if (official instanceof Error) return { figures: [], notes: [`skipped: ${official.message}`] };
  context.buildPackages(["pulsar-client"]);
  const clients = [
    { who: OURS, client: { path: shippedFile("pulsar-client", "index.cjs"), env: {} } },
    { who: ADDON, client: official },
  ];
  const all: Figure[] = [];
  for (const size of SIZES) {
    for (let round = 0; round < (context.quick ? 1 : 4); round++) {
      for (const { who, client } of orderOf(clients, round)) {
        context.progress(`${who}, ${size.text}, round ${round + 1}`);
        all.push(...(await measure(who, client, size, context)));
      }
    }
  }
  const medians = mediansOf(all);
  const figures = medians.map((figure) => {
    const theirs = medians.find(({ what, who }) => what === figure.what && who === ADDON);
    return figure.who === OURS && figure.more === false
      ? { ...figure, target: SHARE_MAX * Number(theirs?.value) }
      : figure;
  });
  return { figures, notes: ["The same program runs on both packages, with default options and against our server."] };
}

export const addon: Suite = { name: "addon", title: "In place of pulsar-client", run };
