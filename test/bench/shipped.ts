import { join } from "node:path";
import { root } from "../support/bundle.ts";
import { runSync } from "../support/program.ts";
import { serve } from "./program.ts";
import type { BenchServer } from "./servers.ts";

export const shippedFile = (name: string, file: string): string => join(root, "packages", name, "dist", file);

export function buildPackages(): void {
  runSync(process.execPath, [join(root, "scripts", "build.mjs")], { cwd: root });
}

export interface ShippedServer extends BenchServer {
  webSocketUrl: string;
  /** Only if the flags turn on TLS. */
  serviceUrlTls?: string;
}

/** Starts the command line as it ships, with its compile cache in a folder. */
export async function startShipped(
  caches: string,
  flags: readonly string[] = [],
  cli = shippedFile("server", "cli.cjs"),
): Promise<ShippedServer> {
  const command = [process.execPath, cli, "--port", "0", "--http-port", "0", "--json"];
  const service = await serve("env", [`NODE_COMPILE_CACHE=${caches}`, ...command, ...flags], root);
  return { ...service, ...(JSON.parse(service.firstLine) as Omit<ShippedServer, keyof typeof service>) };
}
