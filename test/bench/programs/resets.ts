// Resets a cluster over its control API after each of many small tests. Prints the growth of the heap and the buffers in MB.
import { PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { usedBytes } from "./used-bytes.ts";

const cluster = await startCluster({ controlPort: 0 });

async function test(): Promise<void> {
  const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
  await (await client.createProducer({ topic: "uploads" })).send(new Uint8Array(100_000));
  await client.close();
  const answer = await fetch(`${cluster.controlUrl}/reset`, { method: "POST" });
  if (!answer.ok) throw new Error(await answer.text());
}

// The heap also contains compiled code, of which the first rounds create about 4 MB.
for (let round = 0; round < 100; round++) await test();
const before = await usedBytes();
for (let round = 0; round < Number(process.argv[2]); round++) await test();
console.log(JSON.stringify(((await usedBytes()) - before) / 1e6));
await cluster.close();
