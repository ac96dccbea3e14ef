// Packs both packages and installs them in an empty project with scripts disabled. Then checks ES modules, CommonJS,
// types, the command line, Bun, Deno, and pages bundled with esbuild, webpack and vite. Also checks the
// installation from a git URL and with other package managers, peer dependencies, bundled applications and workerd.
// npm run test:packaging -- [PART_OF_A_NAME...] [--packed] [--all]
import { readdirSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { startCluster } from "@pulsewire/server";
import { checkApplications } from "./applications.ts";
import { checkBundlers, servePages } from "./bundlers.ts";
import { checkClone } from "./clone.ts";
import { checkErrors } from "./errors.ts";
import { checkGit, checkTarballs } from "./installation.ts";
import { checkJest } from "./jest.ts";
import { check, counts, packed, project, removeProjects, root, run, runBeside } from "./kit.ts";
import { checkPeers } from "./peers.ts";
import { checkRuntimes } from "./runtimes.ts";
import { checkSize } from "./size.ts";
import { checkTypes } from "./types.ts";
import { checkWorkerd } from "./workerd.ts";

const tarballs: string[] = [];

await check("prepare: the packages", async () => {
  if (!packed) await runBeside(process.execPath, [join(root, ".build", "pack.mjs")], root);
  const dist = join(root, "dist");
  for (const file of readdirSync(dist)) if (file.endsWith(".tgz")) tarballs.push(join(dist, file));
  return tarballs.map((path) => `${basename(path)} ${(statSync(path).size / 1024).toFixed(0)} KB`).join(", ");
});

if (counts.failed > 0) process.exit(1);

await check("publint and attw report no problem", async () => {
  const program = (name: string): string => join(root, "node_modules", ".bin", name);
  for (const path of tarballs) {
    await Promise.all([
      runBeside(program("publint"), [path, "--strict"], root),
      runBeside(program("attw"), [path], root),
    ]);
  }
});

await check("prepare: an empty project installs the packages with scripts disabled", () => {
  writeFileSync(join(project, "package.json"), '{ "name": "empty", "private": true, "type": "module" }');
  const flags = ["--ignore-scripts", "--no-audit", "--no-fund", "--silent", "--prefer-offline"];
  // Optional peer dependencies that the checks use.
  const peers = ["rxjs@7", "avsc@5", "protobufjs@8", "@opentelemetry/api@1", "msw@2", "vitest@4"];
  run("npm", ["install", ...flags, ...tarballs, ...peers, "@types/node@20"], project);
});

await checkSize();
// The installation builds the packages again, so it runs beside the other checks.
const fromGit = checkGit(tarballs);
await checkTypes();
await checkJest();
{
  await using cluster = await startCluster({ http: servePages });
  await checkErrors(cluster);
  await checkRuntimes(cluster);
  await checkBundlers(cluster);
  await checkWorkerd(cluster);
}
await checkApplications(project, "@pulsewire/");
await checkTarballs(tarballs);
await checkPeers(tarballs);
await fromGit;
await checkClone();

removeProjects();
console.log(`${counts.passed} passed, ${counts.failed} failed`);
if (counts.asked === 0) console.error("no check was run");
process.exitCode = counts.failed === 0 && counts.asked > 0 ? 0 : 1;
