// A worker that joins the four recipes. Each of them also works alone.
import { setTimeout as sleep } from "node:timers/promises";
import { type MessageHandler, PulsarClient } from "@pulsewire/client";
import { followCancellations } from "./cancelling.ts";
import { runFairly } from "./fairness.ts";
import { withProgress } from "./progress.ts";
import { shareRateLimit } from "./rate-limit.ts";
import { acme, globex, type Report } from "./topics.ts";

const client = new PulsarClient({ serviceUrl: process.env.PULSEWIRE_URL ?? "pulsar://localhost:6650" });
const takePermit = await shareRateLimit(client, "reports", 2);
const unlessCancelled = await followCancellations(client);

const render: MessageHandler<Report> = ({ value: { id, pages } }, context) =>
  unlessCancelled(id, context.signal, async (signal) => {
    await takePermit(signal);
    await withProgress(client, id, { ...context, signal }, async (report) => {
      for (let page = 1; page <= pages; page++) {
        await sleep(500, undefined, { signal }); // Stands for your work.
        report((100 * page) / pages);
      }
    });
  });

await runFairly(client, [acme, globex], render, 5);
for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => client.close({ drain: true }));
console.log("The worker is running");
