// Publishes the packages that the registry does not have yet, and tags the commit.
//   npm run release [-- --dry-run]
// The packages are published as `npm run pack` writes them. In GitHub Actions, npm adds a signed statement of the
// commit and the workflow that built them (provenance).
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { PUBLISHED, publicManifest, root, tarballName } from "./packages.mjs";

const dryRun = process.argv.includes("--dry-run");
/** Windows starts npm and npx through a shell, which would split a path with spaces, such as that of Node. */
const run = (command, args, stdio = "inherit") =>
  execFileSync(command, args, {
    cwd: root,
    stdio,
    shell: process.platform === "win32" && command !== process.execPath,
  });

/** Returns whether the registry has this version. Throws if the registry cannot answer. */
function isPublished({ name, version }) {
  try {
    return (
      run("npm", ["view", `${name}@${version}`, "version"], "pipe")
        .toString()
        .trim() === version
    );
  } catch (error) {
    if (String(error.stderr).includes("E404")) return false;
    throw error;
  }
}

run(process.execPath, [join(root, "scripts", "pack.mjs")]);
for (const name of PUBLISHED) {
  const manifest = publicManifest(name);
  if (!dryRun && isPublished(manifest)) {
    console.log(`${manifest.name} ${manifest.version} is already published`);
    continue;
  }
  // A version such as 1.0.0-beta.1 does not become the default of `npm install`.
  const tag = manifest.version.includes("-") ? "next" : "latest";
  const provenance = process.env.GITHUB_ACTIONS === "true" && !dryRun;
  const flags = ["--access", "public", "--tag", tag, `--provenance=${provenance}`];
  // Without "./", npm takes the path for a repository on GitHub.
  run("npm", ["publish", `./dist/${tarballName(name)}`, ...flags, ...(dryRun ? ["--dry-run"] : [])]);
}
if (!dryRun) run("npx", ["--no-install", "changeset", "tag"]);
