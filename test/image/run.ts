// Replays set-ups of apachepulsar/pulsar against the files of our image. Needs Linux, and no container engine.
import { execFile, execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { bundle, root } from "../bundle.ts";
import { exitCodeOf, readArguments } from "../run-arguments.ts";
import { REPLAYS } from "./replays.ts";

const USAGE = `
npm run test:image -- [PART_OF_A_NAME...] [--packed]

  PART_OF_A_NAME  Runs only the containers whose names contain it. Default: all.
  --packed        Uses the tarballs that dist/ already contains. Default: packs them first.`;
const { positionals: only, values } = readArguments(USAGE, {
  allowPositionals: true,
  options: { packed: { type: "boolean", default: false } },
});

const folder = mkdtempSync(join(tmpdir(), "pulsewire image-"));
const [tree, emptyRoot] = [join(folder, "tree"), join(folder, "root")];
mkdirSync(emptyRoot);
execFileSync("npm", ["run", "--silent", "image", "--", tree, ...(values.packed ? ["--packed"] : [])], { cwd: root });
await bundle({ entry: "test/image/start.ts", outfile: join(folder, "start.mjs") });
for (const file of ["compose.yaml", "Dockerfile"])
  copyFileSync(join(root, "packages/server/image", file), join(folder, file));

const NAMESPACES = ["--map-root-user", "--net", "--mount", "--pid", "--mount-proc", "--fork", "--kill-child"];
const enter = ["sh", join(import.meta.dirname, "enter.sh"), tree, emptyRoot];
const waiting = [...REPLAYS.keys()].filter((name) => only.length === 0 || only.some((part) => name.includes(part)));
let [passed, failed] = [0, 0];

async function work(): Promise<void> {
  for (let name = waiting.shift(); name !== undefined; name = waiting.shift()) {
    try {
      const args = [...NAMESPACES, ...enter, process.execPath, "/tmp/test/start.mjs", name];
      await promisify(execFile)("unshare", args, { timeout: 90_000, killSignal: "SIGKILL" });
      console.log(`ok ${name}`);
      passed++;
    } catch (error) {
      console.log(`FAIL ${name}\n${(error as { stderr?: string }).stderr || error}`);
      failed++;
    }
  }
}

await Promise.all([work(), work()]);
rmSync(folder, { recursive: true });
console.log(`${passed} passed, ${failed} failed`);
process.exitCode = exitCodeOf(passed, failed);
