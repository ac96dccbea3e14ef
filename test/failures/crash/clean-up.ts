import { readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import type { Random } from "@pulsewire/runtime";
import { createReadOnlyDisk } from "@pulsewire/runtime/node";
import { readCheckpoint } from "../../../packages/server/src/bookkeeper/bookie/checkpoint/checkpoint.ts";
import { ENTRY_LOG_FOLDER } from "../../../packages/server/src/bookkeeper/bookie/entry-log/entry-log.ts";
import { folderBytes } from "../../support/folder-size.ts";
import { check } from "./check.ts";
import { startServer } from "./server.ts";
import { KEEPER, type TopicHistory, textOf } from "./workload.ts";

const MESSAGES = 200;
const MESSAGE_BYTES = 50_000;
const KILLS_MAX = 4;
const PATIENCE_MS = 30_000;

/**
 * Deletes one of two interleaved topics, and kills the server several times while it compacts their entry logs. The other
 * topic must stay whole, and the space must come back. Returns a description of each error.
 */
export async function killDuringCleanUp(program: string, dataDir: string, random: Random): Promise<string[]> {
  let server = await startServer(program, dataDir);
  try {
    const kept = await interleave(server.serviceUrl);
    // Empty the write caches, so that only the clean-up writes to entry logs from now on.
    await server.interrupt();
    server = await startServer(program, dataDir);
    const bookies = readdirSync(join(dataDir, "bookies"))
      .filter((name) => /^\d+$/.test(name))
      .map((name) => join(dataDir, "bookies", name));
    const ratio = (): number => Math.max(...bookies.map(folderBytes)) / (MESSAGES * MESSAGE_BYTES);
    const isClean = (): boolean => ratio() <= 1.3;
    const isAnyCompacting = async (): Promise<boolean> => (await Promise.all(bookies.map(isCompacting))).includes(true);
    await new PulsarAdmin({ serviceUrl: server.adminUrl }).topics.delete("deleted");
    let kills = 0;
    let hits = 0;
    for (; kills < KILLS_MAX && !isClean(); kills++) {
      await until(async () => isClean() || (await isAnyCompacting()));
      // After one hit, vary the moment to reach the later steps too.
      if (hits > 0) await sleep(random.integer(30));
      await server.kill();
      if (await isAnyCompacting()) hits++;
      server = await startServer(program, dataDir);
    }
    await until(async () => isClean() && !(await isAnyCompacting()));
    const wrong = await check(server.serviceUrl, [], [kept]);
    await server.interrupt();
    if (hits === 0) wrong.push("no kill interrupted a compaction");
    if (!isClean()) wrong.push("the space of the deleted topic did not come back");
    const what = `${hits} of ${kills} kills interrupted a compaction; ${ratio().toFixed(2)} times the live bytes remain`;
    console.log(`clean-up: ${what}: ${wrong.length === 0 ? "ok" : "FAILED"}`);
    return wrong;
  } finally {
    await server.kill();
  }
}

async function interleave(serviceUrl: string): Promise<TopicHistory> {
  await using client = new PulsarClient({ serviceUrl });
  const topics = ["kept", "deleted"];
  for (const topic of topics) await (await client.subscribe({ topic, subscription: KEEPER })).close();
  const sent = Array.from({ length: MESSAGES }, (_, i) => textOf(i, MESSAGE_BYTES));
  for (const text of sent) await Promise.all(topics.map((topic) => client.send(topic, text)));
  return { topic: "kept", sent, stored: new Set(sent), acknowledging: new Set(), acknowledged: new Set() };
}

/** Returns whether a bookie has entries that its checkpoint does not list: new copies, or the log that they replace. */
async function isCompacting(bookie: string): Promise<boolean> {
  const logs = (await readCheckpoint(createReadOnlyDisk(bookie)))?.logs ?? [];
  const listedBytes = logs.reduce((sum, { lengthBytes }) => sum + lengthBytes, 0);
  return folderBytes(join(bookie, ENTRY_LOG_FOLDER)) > listedBytes + MESSAGE_BYTES;
}

/** Waits until a condition is met or the time is up. */
async function until(isMet: () => Promise<boolean>): Promise<void> {
  const endMs = performance.now() + PATIENCE_MS;
  while (!(await isMet()) && performance.now() < endMs) await sleep(1);
}
