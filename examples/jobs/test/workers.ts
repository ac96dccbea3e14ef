import { startTestCluster } from "@pulsewire/server/testing";
import { onTestFinished } from "vitest";
import * as topics from "../src/topics.ts";

/** Starts a cluster for one test, and three clients that stand for worker processes. */
export async function startWorkers() {
  const t = await startTestCluster({ topics, clock: "virtual", network: "memory", pulsarVersion: "4.2" });
  const clients = [t.createClient(), t.createClient(), t.createClient()];
  onTestFinished(async () => {
    await Promise.all(clients.map((client) => client.close({ timeoutMs: 0 })));
    await t.close();
  });
  const send = (queue, ...ids) => Promise.all(ids.map((id) => t.client.send(queue, { id, pages: 1 })));
  return { t, clients, send };
}

export const ids = (prefix, length) => Array.from({ length }, (_, i) => `${prefix}${i}`);
