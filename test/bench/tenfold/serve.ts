// The server of `measure-row.ts`. It answers the line `start` with a new cluster, and any other line with its CPU time.
import { createInterface } from "node:readline";
import { type Cluster, startCluster } from "@pulsewire/server";

export interface ServerState {
  readonly serviceUrl: string;
  readonly adminUrl: string;
  readonly cpuMs: number;
}

let cluster: Cluster | undefined;
for await (const line of createInterface({ input: process.stdin })) {
  if (line === "start") {
    await cluster?.close();
    cluster = await startCluster({ settings: { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: -1 } });
  }
  const { user, system } = process.cpuUsage();
  const { serviceUrl, adminUrl } = cluster as Cluster;
  console.log(JSON.stringify({ serviceUrl, adminUrl, cpuMs: (user + system) / 1000 }));
}
await cluster?.close();
