import { join } from "node:path";
import { vi } from "vitest";
import { runSync } from "../../../../test/support/program.ts";
import type { Cluster } from "../index.ts";
import { main } from "./main.ts";

/** Creates a certificate for localhost. Returns its path, and the flags with which a server uses it. */
export function createCertificate(folder: string): { certificate: string; tlsFlags: readonly string[] } {
  const [key, certificate] = [join(folder, "key.pem"), join(folder, "cert.pem")];
  const subject = ["-subj", "/CN=localhost", "-days", "2", "-nodes"];
  const files = ["-keyout", key, "-out", certificate];
  runSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", ...subject, ...files]);
  const tlsFlags = ["--set", `tlsCertificateFilePath=${certificate}`, "--set", `tlsKeyFilePath=${key}`];
  return { certificate, tlsFlags };
}

/** Runs a command line in this process and returns its exit code and everything it printed. */
export function runCli(...args: string[]): Promise<[code: number, output: string]> {
  return runCliUntil(async () => undefined, ...args);
}

/** Runs a command line as `runCli` does. Calls `onReady` when its cluster runs. */
export async function runCliUntil(
  onReady: (cluster: Cluster) => Promise<void>,
  ...args: string[]
): Promise<[code: number, output: string]> {
  const lines: string[] = [];
  const spies = [
    ...(["log", "error"] as const).map((stream) =>
      vi.spyOn(console, stream).mockImplementation((line: unknown) => void lines.push(String(line))),
    ),
    ...[process.stdout, process.stderr].map((stream) =>
      vi.spyOn(stream, "write").mockImplementation((text) => lines.push(String(text).trimEnd()) > 0),
    ),
  ];
  try {
    return [await main(args, onReady), lines.join("\n")];
  } finally {
    for (const spy of spies) spy.mockRestore();
  }
}
