import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { root } from "./bundle.ts";
import { outputOf } from "./process.ts";
import { isSet } from "./suite-options.ts";

/** Packs the packages, unless `TEST_PACKED=1` says that `dist/` already contains them. */
export async function pack(): Promise<void> {
  if (!isSet("TEST_PACKED")) await outputOf(process.execPath, [join(root, "scripts", "pack.mjs")], root);
}

/** Returns the path of a package's tarball. */
export function tarballOf(name: string): string {
  const dist = join(root, "dist");
  const files = existsSync(dist) ? readdirSync(dist) : [];
  const file = files.find((entry) => entry.startsWith(`pulsewire-${name}-`) && entry.endsWith(".tgz"));
  if (file === undefined) throw new Error(`dist/ has no tarball of @pulsewire/${name}; run npm run pack`);
  return join(dist, file);
}

/** Installs a project's dependencies, with the tarballs in place of the published packages. */
export async function installWithTarballs(folder: string): Promise<void> {
  const { dependencies, devDependencies } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  const ours = Object.keys({ ...dependencies, ...devDependencies }).filter((name) => name.startsWith("@pulsewire/"));
  const tarballs = ours.map((name) => tarballOf(basename(name)));
  await outputOf(
    "npm",
    ["install", "--no-audit", "--no-fund", "--prefer-offline", "--loglevel=error", ...tarballs],
    folder,
  );
}
