import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Logger } from "@pulsewire/runtime";
import { printable } from "@pulsewire/tools/printable";
import type { RunningCluster } from "../../cluster/running-cluster.ts";

const LOOPBACK: Readonly<Record<string, string>> = { "0.0.0.0": "127.0.0.1", "::": "::1" };

/**
 * Writes the URL at which this machine reaches the admin REST API, for the image's `bin/health`. The advertised URL can
 * name another host or port. Deletes the file when the process exits. Only warns if it cannot write the file.
 */
export function writeAddressFile(path: string, { options, brokers }: RunningCluster, log: Logger): void {
  const host = LOOPBACK[options.host] ?? options.host;
  const port = brokers[0]?.urls.brokerId.split(":").at(-1);
  const line = `http://${host.includes(":") ? `[${host}]` : host}:${port}\n`;
  try {
    mkdirSync(dirname(path), { recursive: true });
    // The file of a killed server can belong to another user.
    rmSync(path, { force: true });
    writeFileSync(path, line);
  } catch (error) {
    const effect = "bin/health uses the address in the configuration file. Set PULSAR_PID_DIR to a writable folder";
    log.warn(printable(`Cannot write ${path}: ${(error as NodeJS.ErrnoException).code}. ${effect}`));
    return;
  }
  process.once("exit", () => {
    try {
      // A later server can have replaced the file.
      if (readFileSync(path, "utf8") === line) rmSync(path);
    } catch {
      // A file that remains does no harm, because no server answers at its URL.
    }
  });
}
