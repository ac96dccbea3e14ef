import { spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { CLI_PROGRAM } from "../../support/cli-program.ts";

/** Returns an empty project folder, which is deleted after the test. */
export function project(): string {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-dev-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Starts `pulsewire dev` on free ports in a process group of its own, as a shell does. */
export function startDev(cwd: string, ...args: string[]) {
  const child = spawn(process.execPath, [...CLI_PROGRAM, "dev", "--port", "0", "--http-port", "0", ...args], {
    cwd,
    detached: true,
  });
  const pid = child.pid as number;
  const changes = new EventEmitter();
  let output = "";
  let hasClosed = false;
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk) => {
      output += chunk;
      changes.emit("change");
    });
  }
  /** Resolves when all processes that share the output have ended. */
  const ended = once(child, "close").then(([code]) => {
    hasClosed = true;
    changes.emit("change");
    return { code: code as number | null, output };
  });
  onTestFinished(async () => {
    if (!hasClosed) process.kill(-pid, "SIGKILL");
    await ended;
  });
  /** Resolves with the first group of a pattern, or with its match, once the output has it. */
  async function printed(pattern: RegExp): Promise<string> {
    while (!pattern.test(output)) {
      if (hasClosed) throw new Error(`dev ended without ${pattern}:\n${output}`);
      await once(changes, "change");
    }
    const [all = "", group = all] = pattern.exec(output) ?? [];
    return group;
  }
  return {
    pid,
    stdin: child.stdin,
    ended,
    printed,
    urls: async () => ({
      serviceUrl: await printed(/(pulsar:\S+)\n/),
      adminUrl: await printed(/(http:\S+)\/console\/\n/),
    }),
    stop() {
      child.kill("SIGTERM");
      return ended;
    },
  };
}
