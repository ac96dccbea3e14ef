import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startCluster } from "@pulsewire/server";
import { folderBytes } from "../support/folder-size.ts";
import { type Figure, OURS } from "./figures.ts";

const COPIES = 3;
const ALLOWANCE_BYTES = 32_000_000;
/** Bytes that one topic receives before it is the other one's turn. */
const TURN_BYTES = 500_000;

/** Stores two interleaved topics, deletes one, and measures the data directory an hour later. */
export async function diskAtRest(messageBytes: number, liveBytes: number): Promise<Figure> {
  const dataDir = mkdtempSync(join(tmpdir(), "pulsewire-bench-"));
  try {
    await using cluster = await startCluster({ dataDir, controlPort: 0 });
    await interleave(cluster.serviceUrl, messageBytes, liveBytes);
    await new PulsarAdmin({ serviceUrl: cluster.adminUrl }).topics.delete("deleted");
    await fetch(`${cluster.controlUrl}/time`, { method: "POST", body: JSON.stringify({ advanceMs: 3_600_000 }) });
    // The disk works in real time.
    let usedBytes = 0;
    while (usedBytes !== folderBytes(dataDir)) {
      usedBytes = folderBytes(dataDir);
      await sleep(2000);
    }
    return {
      what: `disk at rest beyond 32 MB, messages of ${messageBytes} B`,
      who: OURS,
      value: (usedBytes - ALLOWANCE_BYTES) / (COPIES * liveBytes),
      unit: "× live bytes",
      more: false,
      target: 1.3,
    };
  } finally {
    rmSync(dataDir, { recursive: true, force: true });
  }
}

async function interleave(serviceUrl: string, messageBytes: number, topicBytes: number): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const producers = await Promise.all(
    ["kept", "deleted"].map(async (topic) => {
      await (await client.subscribe({ topic, subscription: "waiting" })).close();
      return client.createProducer({ topic, blockIfQueueFull: true });
    }),
  );
  const messages = new Array<Uint8Array>(TURN_BYTES / messageBytes).fill(new Uint8Array(messageBytes));
  for (let sent = 0; sent < topicBytes; sent += TURN_BYTES) {
    for (const producer of producers) await Promise.all(messages.map((message) => producer.send(message)));
  }
}
