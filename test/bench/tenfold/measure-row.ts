// Measures one row on its small and its large input, and prints the CPU times as JSON. They include the server and commands.
// Usage: node --expose-gc measure-row.js INDEX
import { join } from "node:path";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import { startTestCluster, type TestCluster } from "@pulsewire/server/testing";
import { output } from "../program.ts";
import { ROWS, type Row } from "./rows.ts";

export interface Costs {
  readonly baselineMs: number;
  readonly featureMs: number;
}

const folder = import.meta.dirname;
const CLI = join(folder, "node_modules", "@pulsewire", "server", "dist", "cli.cjs");

async function costsOf(row: Row, size: number): Promise<Costs> {
  const settings = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 };
  await using cluster = await startCluster({ settings });
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  const others: TestCluster[] = [];
  let childrenMs = 0;
  const node = async (...args: string[]): Promise<void> => {
    const env = {
      PULSEWIRE_URL: cluster.serviceUrl,
      PULSEWIRE_ADMIN_URL: cluster.adminUrl,
      PULSEWIRE_CONFIG_DIR: folder,
    };
    const { cpuSeconds } = await output(["env", "-C", folder, process.execPath, ...args], env);
    childrenMs += 1000 * cpuSeconds;
  };
  const { baseline, feature } = await row.prepare(
    {
      client,
      admin: new PulsarAdmin({ serviceUrl: cluster.adminUrl }),
      folder,
      command: (...args) => node(CLI, ...args),
      program: (body) =>
        node(
          "--input-type=module",
          "-e",
          `import { MessageId, PulsarClient } from "@pulsewire/client";
          import { PulsarAdmin } from "@pulsewire/client/admin";
          const client = new PulsarClient({ serviceUrl: process.env.PULSEWIRE_URL });
          const admin = new PulsarAdmin({ serviceUrl: process.env.PULSEWIRE_ADMIN_URL });
          ${body}
          await client.close();`,
        ),
      async testCluster() {
        const other = await startTestCluster({ clock: "virtual", network: "memory" });
        others.push(other);
        return other;
      },
    },
    size,
  );
  const cpuMs = async (work: () => Promise<unknown>): Promise<number> => {
    gc?.();
    childrenMs = 0;
    const before = process.cpuUsage();
    await work();
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000 + childrenMs;
  };
  const costs = { baselineMs: await cpuMs(baseline), featureMs: await cpuMs(feature) };
  for (const other of others) await other.close();
  return costs;
}

const row = ROWS[Number(process.argv[2])] as Row;
// The first run only warms up.
await costsOf(row, row.size);
console.log(JSON.stringify([await costsOf(row, row.size), await costsOf(row, 10 * row.size)]));
