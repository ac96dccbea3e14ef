import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { project } from "./kit.ts";

/** The present size, rounded up. The limit catches accidents, and is no reason to bend a design. */
const CLIENT_MB_MAX = 5.88;

function bytesOf(folder: string): number {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.reduce((sum, file) => sum + statSync(join(file.parentPath, file.name)).size, 0);
}

export function testSize(): void {
  it(`the client with its dependencies takes at most ${CLIENT_MB_MAX} MB`, () => {
    const installed = join(project, "node_modules");
    const manifest = readFileSync(join(installed, "@pulsewire", "client", "package.json"), "utf8");
    const { dependencies } = JSON.parse(manifest) as { dependencies: Record<string, string> };
    const names = ["@pulsewire/client", ...Object.keys(dependencies)];
    const megabytes = names.reduce((sum, name) => sum + bytesOf(join(installed, name)), 0) / 1e6;
    expect(megabytes, names.join(", ")).toBeLessThanOrEqual(CLIENT_MB_MAX);
  });
}
