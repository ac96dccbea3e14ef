// The script `prepare`: builds the package `pulsewire` when a project installs this repository, or `npm pack` packs it.
// npm also runs the script when it installs the dependencies of a clone, which needs no build.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const root = realpathSync(join(import.meta.dirname, ".."));
const { npm_command: command, npm_config_local_prefix: project, npm_config_user_agent: agent = "" } = process.env;
// pnpm prepares a git dependency by running npm in it, and only the user agent shows that.
const isInstalling = command === "ci" || (agent.startsWith("npm/") && command !== "pack");
const isOwnInstallation = isInstalling && project !== undefined && realpathSync(project) === root;

if (!isOwnInstallation) {
  // The standard output belongs to the package manager: `npm pack` prints the name of the tarball there.
  const run = (script) => execFileSync(process.execPath, [join(root, script)], { stdio: ["ignore", 2, 2] });
  // With NODE_ENV=production, the package manager has left out the build tools.
  const { devDependencies } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  if (!Object.keys(devDependencies).every((name) => existsSync(join(root, "node_modules", name)))) {
    rmSync(join(root, "node_modules", ".package-lock.json"), { force: true });
    run(".ci/install.mjs");
    // pnpm can keep its temporary folder in node_modules, which the installation has emptied.
    mkdirSync(tmpdir(), { recursive: true });
  }
  run("scripts/combined.mjs");
}
