import { type ClusterOptions, startCluster } from "@pulsewire/server";

/** Runs a cluster in its own process. `AttackedServer` starts it and reads its memory usage. */
const cluster = await startCluster(JSON.parse(process.argv[2] as string) as ClusterOptions);
process.stdin.on("data", () => console.log(`${process.resourceUsage().maxRSS * 1024}`));
console.log(JSON.stringify({ serviceUrl: cluster.serviceUrl, adminUrl: cluster.adminUrl }));
