// Three unequal queues beside a plain topic, and the command line that reaches them.
import { defineQueue, defineTopic, FinalError, jsonSchema } from "@pulsewire/client";
import { QueueAdmin } from "@pulsewire/client/admin";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, onTestFinished, vi } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";

export const HOUR = { deliverAfterMs: 3_600_000 };
export const reports = defineQueue("reports", { schema: jsonSchema(), attempts: 2, retryDelayMs: 3_600_000 });
/** Its name begins with that of the other queue. */
export const reportsEu = defineQueue("reports-eu", { attempts: 1 });
export const mail = defineQueue("acme/shop/mail", { schema: jsonSchema() });

/** Repeats a check until it passes. `settle` would wait for the jobs that run. */
export const soon = (check) => vi.waitFor(check, { timeout: 25_000, interval: 10 });

const logger = { debug: String, info: String, warn: String, error: String };

export async function startQueues(options = {}) {
  const t = await startTestCluster({ topics: [reports, reportsEu, mail, defineTopic("orders")], ...options });
  onTestFinished(() => t.close());
  const cli = (...args) => runCli(...args, "--url", t.serviceUrl, "--admin-url", t.adminUrl);
  const queue = new QueueAdmin(reports, { client: t.client, admin: t.admin });
  const calls = [];
  const state = { isBroken: true };
  const held = Promise.withResolvers();
  onTestFinished(() => held.resolve());
  return {
    t,
    cli,
    queue,
    calls,
    state,
    queues: (...args) => cli("queues", ...args),
    /** Resolves with the lines of JSON that a command prints, without its notes. */
    async json(...args) {
      const [code, output] = await cli("queues", ...args, "--json");
      expect(code, output).toBe(0);
      const whole = /^[[{]\n.*^[\]}]$/ms.exec(output)?.[0];
      return whole ? JSON.parse(whole) : (output.match(/^\{.*/gm) ?? []).map((line) => JSON.parse(line));
    },
    /** Sends jobs such as `bad 7`, whose first word says what their calls do. Resolves with their ids. */
    async send(names, delay = {}) {
      const ids = [];
      for (const name of names) ids.push((await t.client.send(reports, { name, n: ids.length }, delay)).jobId);
      return ids;
    },
    async work(concurrency = 1) {
      const worker = await t.createClient({ logger }).subscribe(reports);
      const handler = ({ value: { name } }) => {
        calls.push(name);
        if (state.isBroken && name.startsWith("hopeless")) throw new FinalError(`no customer ${name.slice(9)}`);
        if (state.isBroken && name.startsWith("unpaid")) throw new FinalError("no money");
        if (name.startsWith("bad")) throw new Error("no paper");
        return name.startsWith("long") ? held.promise : undefined;
      };
      void worker.run(handler, { concurrency });
      return worker;
    },
    names: async (name) => (await Array.fromAsync(queue.jobs(name))).map(({ value }) => value.name),
  };
}
