// Runs the projects in `examples/` with the packages as they ship. Each is copied to an empty folder, where the tarballs
// in `dist/` are installed and its tests run.
import { cpSync, existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { root } from "../../support/bundle.ts";
import { outputOf } from "../../support/process.ts";
import { sampleOf } from "../../support/suite-options.ts";
import { installWithTarballs, pack, tarballOf } from "../../support/tarballs.ts";

const examples = join(root, "examples");
const names = readdirSync(examples, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map((entry) => entry.name);

/** The projects whose files the guides copy. Between them, they use Jest, vitest, node:test and Python. */
const SAMPLE = ["nestjs", "shared-cluster", "typed-topic"];

beforeAll(pack);

// An example is a Node project with a test script, or a folder with a shell script `run.sh`.
it.for(sampleOf(names, SAMPLE))("examples/%s", async (name, { onTestFinished, signal }) => {
  // In a clone, npm and vitest look for their files in the repository around the example.
  const around = mkdtempSync(join(tmpdir(), `pulsewire-example-${name}-`));
  onTestFinished(() => rmSync(around, { recursive: true, force: true }));
  writeFileSync(join(around, "package.json"), "{}");
  writeFileSync(join(around, "vitest.config.mjs"), 'throw new Error("The example has no settings of its own");');
  const folder = join(around, name);
  cpSync(join(examples, name), folder, {
    recursive: true,
    filter: (path) => !/[\\/](node_modules|dist|\.venv|\.pulsewire)$/.test(path),
  });
  if (existsSync(join(folder, "package.json"))) await installWithTarballs(folder);
  const packages = { PULSEWIRE_CLIENT: tarballOf("client"), PULSEWIRE_SERVER: tarballOf("server") };
  if (existsSync(join(folder, "run.sh"))) await outputOf("bash", ["run.sh"], folder, packages, signal);
  else await outputOf("npm", ["test"], folder, {}, signal);
  expect(existsSync(join(around, "node_modules"))).toBe(false);
});
