// Installs the dependencies if they are missing or older than the lock file, so that `npm start` and `npm test` work in
// a fresh clone. Imports only Node's own modules, because nothing else is installed yet.
// node .ci/install.mjs [FOLDER...]   also installs the dependencies of these folders
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { requireNode } from "../packages/server/src/cli/node-version.mjs";
import { exclusively } from "./lock.mjs";

requireNode(JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8")).engines.node);

const root = join(import.meta.dirname, "..");

/** Overrides the user's own settings. */
const SETTINGS = ["--include=dev", "--global=false"];

function isInstalled(cwd) {
  const installed = join(cwd, "node_modules", ".package-lock.json");
  const wanted = join(cwd, "package-lock.json");
  return existsSync(installed) && statSync(installed).mtimeMs >= statSync(wanted).mtimeMs - 1000;
}

/** Resolves with the exit code of npm. */
async function install() {
  for (const folder of ["", ...process.argv.slice(2)]) {
    const cwd = join(root, folder);
    if (isInstalled(cwd)) continue;
    console.error(`Installing dependencies${folder && ` of ${folder}`} ...`);
    const npm = spawn("npm", ["ci", ...SETTINGS, "--no-audit", "--no-fund", "--loglevel=error"], {
      cwd,
      stdio: ["ignore", 2, 2],
      shell: process.platform === "win32",
    });
    const [status] = await once(npm, "exit");
    if (status !== 0) return status ?? 1;
  }
  return 0;
}

// `npm ci` empties node_modules first, so a second one would delete the files of the first.
process.exitCode = await exclusively("install", install, () => console.error("Waiting for another installation ..."));
