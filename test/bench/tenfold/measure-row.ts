// Measures one row on its small and its large input, and prints the costs as JSON.
// Usage: node --expose-gc measure-row.js INDEX
import { join } from "node:path";
import { promiseHooks } from "node:v8";
import { PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { output, startDialogue } from "../program.ts";
import { ROWS } from "./rows.ts";
import type { Row, Work } from "./scene.ts";
import type { ServerState } from "./serve.ts";

/** What both sides of a row cost, in the row's meter. */
export interface Costs {
  readonly baseline: number;
  readonly feature: number;
}

const folder = import.meta.dirname;
const CLI = join(folder, "node_modules", "@pulsewire", "server", "dist", "cli.cjs");
const row = ROWS[Number(process.argv[2])] as Row;

await using server = startDialogue<ServerState>([process.execPath, join(folder, "serve.js")]);
function ask(line: "start" | "cpu"): Promise<ServerState> {
  server.say(line);
  return server.answer();
}

let childrenMs = 0;
let promises = 0;
// Counting slows down every promise, so only the rows that need the count have the hook.
if (row.meter === "promises") promiseHooks.onInit(() => promises++);

async function readMeter(): Promise<number> {
  const serverMs = (await ask("cpu")).cpuMs;
  const { user, system } = process.cpuUsage();
  const clientMs = (user + system) / 1000;
  const all = clientMs + serverMs + childrenMs;
  return { all, client: clientMs, server: serverMs, promises, elapsed: performance.now() }[row.meter ?? "all"];
}

async function costOf(work: Work): Promise<number> {
  gc?.();
  const before = await readMeter();
  await work();
  return (await readMeter()) - before;
}

async function costsOf(size: number): Promise<Costs> {
  const { serviceUrl, adminUrl } = await ask("start");
  await using stack = new AsyncDisposableStack();
  const node = async (...args: string[]): Promise<void> => {
    const env = { PULSEWIRE_URL: serviceUrl, PULSEWIRE_ADMIN_URL: adminUrl, PULSEWIRE_CONFIG_DIR: folder };
    const { cpuSeconds } = await output(["env", "-C", folder, process.execPath, ...args], env);
    childrenMs += 1000 * cpuSeconds;
  };
  const { baseline, feature } = await row.prepare(
    {
      serviceUrl,
      adminUrl,
      client: stack.use(new PulsarClient({ serviceUrl })),
      admin: new PulsarAdmin({ serviceUrl: adminUrl }),
      folder,
      stack,
      node,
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
    },
    size,
  );
  return { baseline: baseline ? await costOf(baseline) : 0, feature: await costOf(feature) };
}

// The first runs only warm up.
for (const size of row.needsOptimizedCode ? [10 * row.size, 10 * row.size] : [row.size]) await costsOf(size);
console.log(JSON.stringify([await costsOf(row.size), await costsOf(10 * row.size)]));
