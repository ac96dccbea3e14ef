import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { CLI_PROGRAM } from "../../support/cli-program.ts";
import { startProgram } from "../../support/program.ts";

/** Returns an empty project folder, which is deleted after the test. */
export function project(): string {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-dev-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Starts `pulsewire dev` on free ports in a process group of its own, as a shell does. */
export function startDev(cwd: string, ...args: string[]) {
  const words = [...CLI_PROGRAM, "dev", "--port", "0", "--http-port", "0", ...args];
  // The tests check that `dev` itself ends the processes that it has started.
  const dev = startProgram(process.execPath, words, { cwd, input: "pipe", errors: "pipe", leavesChildren: true });
  onTestFinished(() => dev[Symbol.asyncDispose]());
  const ended = dev.exit.then((code) => ({ code, output: dev.output }));
  return Object.assign(dev, {
    ended,
    urls: async () => ({
      serviceUrl: await dev.printed(/(pulsar:\S+)\n/),
      adminUrl: await dev.printed(/(http:\S+)\/console\/\n/),
    }),
    end: () => dev.stop().then(() => ended),
  });
}
