import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { importTime } from "../import-time.ts";
import { check, project } from "./kit.ts";

const CLIENT_MB_MAX = 5;
/** The import takes half the time in which Node starts, which is 40 ms on a usual machine. */
const STARTS_MAX = 0.9;

function bytesOf(folder: string): number {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.reduce((sum, file) => sum + statSync(join(file.parentPath, file.name)).size, 0);
}

export async function checkSize(): Promise<void> {
  await check(`the client with its dependencies takes at most ${CLIENT_MB_MAX} MB`, () => {
    const installed = join(project, "node_modules");
    const manifest = readFileSync(join(installed, "@pulsewire", "client", "package.json"), "utf8");
    const { dependencies } = JSON.parse(manifest) as { dependencies: Record<string, string> };
    const names = ["@pulsewire/client", ...Object.keys(dependencies)];
    const megabytes = names.reduce((sum, name) => sum + bytesOf(join(installed, name)), 0) / 1e6;
    if (megabytes > CLIENT_MB_MAX) throw new Error(`it takes ${megabytes.toFixed(1)} MB`);
    return `${megabytes.toFixed(1)} MB with ${Object.keys(dependencies).join(", ")}`;
  });
  await check("the import of the client takes less time than the start of Node", () => {
    const { importMs, startMs } = importTime("@pulsewire/client", 10, project);
    const detail = `${importMs.toFixed(0)} ms, and ${startMs.toFixed(0)} ms for the start of Node`;
    if (importMs > STARTS_MAX * startMs) throw new Error(`it takes ${detail}`);
    return detail;
  });
}
