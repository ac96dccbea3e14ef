// @vitest-environment jsdom
import { readFileSync } from "node:fs";
import { pulsarHandlers } from "@pulsewire/server/msw";
import { setupServer } from "msw/node";
import { expect, onTestFinished, test } from "vitest";
import { withProgress } from "../src/progress.ts";
import { acme } from "../src/topics.ts";
import { startWorkers } from "./workers.ts";

/** Opens the page. MSW serves its WebSocket from the test's cluster. */
async function openPage(t) {
  const server = setupServer(...pulsarHandlers(t, { webSocketUrl: import.meta.env.PULSEWIRE_WEBSOCKET_URL }));
  server.listen({ onUnhandledFrame: "error" });
  document.documentElement.innerHTML = readFileSync("index.html", "utf8");
  const { client } = await import("../src/page.ts");
  onTestFinished(() => client.close().finally(() => server.close()));
}

const rows = () =>
  [...document.querySelectorAll("li")].map((row) => `${row.textContent} ${row.lastChild.value}%`).toSorted();

test("a page that opens late shows the jobs of all workers, and follows them to their end", async () => {
  const { t, clients, send } = await startWorkers();
  const jobs = {};
  for (const client of clients) {
    const worker = await client.subscribe(acme);
    void worker.run(({ value: { id } }, context) =>
      withProgress(client, id, context, (report) => {
        if (context.attempt > 1) throw new Error("still no paper");
        return new Promise((finish, fail) => (jobs[id] = { report, finish, fail }));
      }),
    );
  }
  await send(acme, "costs", "sales", "stock");
  await expect.poll(() => Object.keys(jobs)).toHaveLength(3);
  jobs.sales.report(40);

  await openPage(t);
  await expect.poll(rows).toEqual(["costs: running 0%", "sales: running 40%", "stock: running 0%"]);
  jobs.sales.finish();
  jobs.stock.report(75);
  await expect.poll(rows).toEqual(["costs: running 0%", "sales: done 100%", "stock: running 75%"]);
  jobs.stock.finish();
  jobs.costs.fail(new Error("no paper"));
  await expect.poll(rows).toContain("costs: retrying 0%");
  await t.time.advance(60_000);
  await expect.poll(rows).toEqual(["costs: failed 0%", "sales: done 100%", "stock: done 100%"]);
});
