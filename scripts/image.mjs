// Writes the files that the container image has at /pulsar.
//   npm run image -- DIR [--packed]   --packed uses the tarballs that dist/ already contains
import { execFileSync } from "node:child_process";
import { chmodSync, cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { standaloneFile } from "../packages/server/src/cli/standalone/standalone-file.ts";
import { PULSAR_VERSION, VERSION } from "../packages/server/src/version.ts";
import { copyDependencies, root } from "./packages.mjs";

const template = join(root, "packages", "server", "image");

function stop(message) {
  console.error(message);
  process.exit(1);
}

function writePackage(name, lib) {
  const target = join(lib, "node_modules", "@pulsewire", name);
  const tarball = join(root, "dist", `pulsewire-${name}-${VERSION}.tgz`);
  if (!existsSync(tarball)) stop(`${tarball} is missing. Leave out --packed`);
  mkdirSync(target, { recursive: true });
  execFileSync("tar", ["-xzf", "-", "--strip-components=1"], { cwd: target, input: readFileSync(tarball) });
  copyDependencies(name, target, { shared: lib });
}

function writeScripts(bin) {
  mkdirSync(bin, { recursive: true });
  for (const name of readdirSync(join(template, "bin"))) {
    const text = readFileSync(join(template, "bin", name), "utf8");
    writeFileSync(join(bin, name), text.replace("@PULSAR_VERSION@", PULSAR_VERSION).replace("@VERSION@", VERSION));
    chmodSync(join(bin, name), 0o755);
  }
}

const args = process.argv.slice(2);
const [given, ...others] = args.filter((argument) => argument !== "--packed");
if (!given || given.startsWith("-") || others.length > 0) stop("Usage: npm run image -- DIR [--packed]");
const tree = resolve(process.env.INIT_CWD ?? ".", given);
const isEarlierTree = existsSync(join(tree, "bin", "pulsewire")) && existsSync(join(tree, "bin", "pulsar-daemon"));
try {
  mkdirSync(tree, { recursive: true });
} catch (error) {
  stop(`Cannot create ${tree}: ${error.code}. Choose another folder`);
}
if (!isEarlierTree && readdirSync(tree).length > 0) stop(`${tree} contains other files. Choose an empty folder`);

if (!args.includes("--packed"))
  execFileSync(process.execPath, [join(root, "scripts", "pack.mjs")], { stdio: "inherit" });
writeScripts(join(tree, "bin"));
cpSync(join(template, "conf"), join(tree, "conf"), { recursive: true });
writeFileSync(join(tree, "conf", "standalone.conf"), standaloneFile());
rmSync(join(tree, "lib"), { recursive: true, force: true });
for (const name of ["client", "server"]) writePackage(name, join(tree, "lib"));
console.log(`Wrote ${tree}. Start it with bin/pulsar standalone, or build packages/server/image/Dockerfile in it.`);
