import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { installAddon } from "../../addon/clients.ts";
import { launchChromium } from "../../browser/chromium.ts";
import { buildGo, javaCommand } from "../peers.ts";
import { output } from "../program.ts";
import type { BenchServer } from "../servers.ts";
import { type Installation, pageScripts } from "./installation.ts";
import type { Entrant, Side } from "./measure.ts";
import { orders } from "./orders.ts";
import { ROWS, type Row, type RowName, WINDOW } from "./rows.ts";
import { newestNode, startPage, startProgram } from "./runners.ts";
import { WARM_HEAP_FLAGS } from "./warm-heap.ts";
import type { Assignment } from "./workload.ts";

/** A checkout's client, and the server that it uses. */
export interface Stage {
  readonly side: Exclude<Side, "peer">;
  readonly installation: Installation;
  readonly server: BenchServer & { webSocketUrl?: string; serviceUrlTls?: string; ca?: string };
}

/** What some rows need, besides this repository. Each is absent if it is not available, or if no row needs it. */
export interface Tools {
  readonly addon?: Awaited<ReturnType<typeof installAddon>> | undefined;
  readonly newestNode?: string | undefined;
  readonly hasChromium?: boolean | undefined;
}

/** Prepares the tools of some rows. The notes name their versions, or say why they are missing. */
export async function prepareTools(rows: readonly Row[], notes: string[]): Promise<Tools> {
  const prepared = async <T>(name: string, prepare: () => Promise<T>): Promise<T | undefined> => {
    if (!rows.some(({ api, platform }) => api === name || platform === name)) return undefined;
    return prepare().catch((error: Error) => void notes.push(`${name} skipped: ${error.message}`));
  };
  return {
    addon: await prepared("official", () => installAddon("optimized")),
    newestNode: await prepared("newest Node", async () => {
      const node = await newestNode();
      notes.push(`The newest Node is ${(await output([node, "--version"])).lines[0]}, and runs only the client.`);
      return node;
    }),
    hasChromium: await prepared("Chromium", async () => {
      await using browser = await launchChromium();
      notes.push(`Chromium ${browser.version()} uses WebSocket, and its CPU time is that of all its processes.`);
      return true;
    }),
  };
}

function assignmentOf(row: Row, { server }: Stage, { addon }: Tools): Assignment {
  if (row.transport === "TLS") return { row, serviceUrl: server.serviceUrlTls as string, ca: server.ca as string };
  if (row.transport === "WebSocket") return { row, serviceUrl: server.webSocketUrl as string };
  const officialApi = row.api === "official" ? addon?.path : row.api && "@pulsewire/client/compat";
  return { row, serviceUrl: server.serviceUrl, ...(officialApi !== undefined && { officialApi }) };
}

/** Returns how to run a row in JavaScript, or `undefined` if it cannot run on this stage. */
export function entrantOf(name: keyof typeof ROWS, stage: Stage, tools: Tools): Entrant | undefined {
  const row: Row = ROWS[name];
  const { side, installation, server } = stage;
  const assignment = assignmentOf(row, stage, tools);
  const args = [...WARM_HEAP_FLAGS, installation.program, JSON.stringify(assignment)];
  if (row.api === "official") {
    if (tools.addon === undefined || side === "baseline") return undefined;
    const env = Object.entries(tools.addon.env).map((variable) => variable.join("="));
    const command = ["env", ...env, process.execPath, ...args];
    return { name, side: "peer", row, server, start: async () => startProgram(name, command) };
  }
  if (row.platform === "Chromium") {
    if (!tools.hasChromium) return undefined;
    return { name, side, row, server, start: async () => startPage(await pageScripts(installation), assignment) };
  }
  const node = row.platform === "newest Node" ? tools.newestNode : process.execPath;
  if (node === undefined) return undefined;
  return { name, side, row, server, start: async () => startProgram(name, [node, ...args]) };
}

/** Returns how to run the typed service with the official Java or Go client. Rejects if the program does not build. */
export async function peerEntrant(
  name: Extract<RowName, "Java" | "Go">,
  { installation, server }: Stage,
): Promise<Entrant> {
  const ordersFile = join(installation.folder, "orders.json");
  writeFileSync(ordersFile, JSON.stringify(orders));
  const program = name === "Java" ? javaCommand("Everyday.java", "broker") : [await buildGo("everyday")];
  const command = [...program, server.serviceUrl, ordersFile, `${WINDOW}`];
  return { name, side: "peer", row: ROWS["typed service"], server, start: async () => startProgram(name, command) };
}
