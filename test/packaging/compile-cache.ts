import { existsSync, mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { serve } from "../bench/program.ts";
import { project } from "./kit.ts";

/** Starts the installed command, sends a request at once, and stops it when it has written a file or folder. */
async function runUntilWritten(caches: string, path: string): Promise<void> {
  const command = [process.execPath, "node_modules/.bin/pulsewire", "--port", "0", "--http-port", "0", "--json"];
  const settings = [`XDG_CACHE_HOME=${caches}`, "NODE_DISABLE_COMPILE_CACHE="];
  const { firstLine, stop } = await serve("env", [...settings, ...command], project);
  try {
    const { adminUrl } = JSON.parse(firstLine) as { adminUrl: string };
    expect(await (await fetch(`${adminUrl}/admin/v2/clusters`)).json()).toEqual(["standalone"]);
    await vi.waitUntil(() => existsSync(path), { timeout: 30_000 });
  } finally {
    await stop();
  }
}

export function testCompileCache(): void {
  it("a later start of the command line uses the compile cache, and completes it", async () => {
    const caches = mkdtempSync(join(project, "caches-"));
    const folder = join(caches, "pulsewire", "compile-cache");
    await runUntilWritten(caches, folder);
    const [largest = "", ...others] = readdirSync(folder)
      .map((name) => join(folder, name))
      .sort((a, b) => statSync(b).size - statSync(a).size);
    const inodes = (): number[] => others.map((path) => statSync(path).ino);
    const before = inodes();
    rmSync(largest);
    await runUntilWritten(caches, largest);
    // The command would have replaced each file that V8 rejects.
    expect(before).not.toEqual([]);
    expect(inodes()).toEqual(before);
  });
}
