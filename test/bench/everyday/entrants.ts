import { writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { installAddon } from "../../interop/addon/clients.ts";
import { launchChromium } from "../../support/chromium.ts";
import type { Context } from "../context.ts";
import { buildGo, javaCommand } from "../peers.ts";
import type { BenchServer } from "../servers.ts";
import { OrderEvent } from "./events.ts";
import { type Installation, pageScripts } from "./installation.ts";
import type { Entrant, Side } from "./measure.ts";
import { orders } from "./orders.ts";
import { PEERS, ROWS, type Row, type RowName, TRANSACTION_MESSAGES, WINDOW } from "./rows.ts";
import { type Runner, startPage, startRunner } from "./runners.ts";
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
  readonly go?: string | undefined;
  readonly hasChromium?: boolean | undefined;
}

/** Prepares the tools with which the names of some rows start. The notes name their versions. */
export async function prepareTools(names: readonly RowName[], { skip }: Context, notes: string[] = []): Promise<Tools> {
  const prepared = async <T>(name: string, prepare: () => Promise<T>): Promise<T | undefined> => {
    if (!names.some((row) => row.startsWith(name))) return undefined;
    return prepare().catch((error: Error) => void skip(name, error.message));
  };
  return {
    addon: await prepared("official", () => installAddon("optimized")),
    go: await prepared("Go", () => buildGo("everyday")),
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

/** Earlier releases reject a validator whose values are a union. */
function acceptsUnions({ program }: Installation): boolean {
  const { jsonSchema } = createRequire(program)("./node_modules/@pulsewire/client/dist/index.cjs");
  try {
    return jsonSchema(OrderEvent).info !== undefined;
  } catch {
    return false;
  }
}

/** Returns how to run a row in JavaScript, or `undefined` if it cannot run on this stage. */
function entrantOf(name: keyof typeof ROWS, stage: Stage, tools: Tools): Entrant | undefined {
  const row: Row = ROWS[name];
  const { side, installation, server } = stage;
  if (row.events && side === "baseline" && !acceptsUnions(installation)) return undefined;
  const assignment = assignmentOf(row, stage, tools);
  const args = [...WARM_HEAP_FLAGS, installation.program, JSON.stringify(assignment)];
  if (row.api === "official") {
    if (tools.addon === undefined || side === "baseline") return undefined;
    const env = Object.entries(tools.addon.env).map((variable) => variable.join("="));
    const command = ["env", ...env, process.execPath, ...args];
    return { name, side: "peer", row, server, start: async () => startRunner(command) };
  }
  if (row.platform === "Chromium") {
    if (!tools.hasChromium) return undefined;
    return { name, side, row, server, start: async () => startPage(await pageScripts(installation), assignment) };
  }
  return { name, side, row, server, start: async () => startRunner([process.execPath, ...args]) };
}

/** Java compiles its code slowly, in the client and in the broker. */
const WARM_UP_ROUNDS = { Java: 10, Go: 1 };

/** Returns how to run a program of the official Java or Go client, or `undefined` if it cannot run. */
function peerOf(name: keyof typeof PEERS, { side, installation, server }: Stage, { go }: Tools): Entrant | undefined {
  const row: Row = PEERS[name];
  const language = name === "Go" ? "Go" : "Java";
  const program = language === "Java" ? javaCommand("Everyday.java", "broker") : go && [go];
  if (!program || side === "baseline") return undefined;
  const ordersFile = join(installation.folder, "orders.json");
  writeFileSync(ordersFile, JSON.stringify(orders));
  const sizes = row.way === "transactions" ? [WINDOW, TRANSACTION_MESSAGES] : [WINDOW];
  const start = async (): Promise<Runner> =>
    startRunner([...program, server.serviceUrl, ordersFile, ...sizes.map(String)]);
  return {
    name,
    side: "peer",
    row,
    server,
    start,
    warmUpRounds: WARM_UP_ROUNDS[language],
    compilesSlowly: language === "Java",
  };
}

const isPeer = (name: RowName): name is keyof typeof PEERS => name in PEERS;

/** Returns the rows that can run, each followed by its baseline. */
export function entrantsOf(names: readonly RowName[], stages: readonly Stage[], tools: Tools): Entrant[] {
  return names.flatMap((name) =>
    stages.flatMap((stage) => (isPeer(name) ? peerOf(name, stage, tools) : entrantOf(name, stage, tools)) ?? []),
  );
}
