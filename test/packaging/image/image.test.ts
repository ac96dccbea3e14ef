// Replays set-ups of apachepulsar/pulsar against the files of our image. Needs Linux, and no container engine.
import { copyFileSync, mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, it } from "vitest";
import { bundle, root } from "../../support/bundle.ts";
import { outputOf } from "../../support/process.ts";
import { sampleOf } from "../../support/suite-options.ts";
import { pack } from "../../support/tarballs.ts";
import { REPLAYS } from "./replays.ts";

const NAMESPACES = ["--map-root-user", "--net", "--mount", "--pid", "--mount-proc", "--fork", "--kill-child"];

const SAMPLE = [
  "Testcontainers for Java",
  "with authentication",
  "pulsar-rs",
  "with TLS",
  "as a daemon",
  "stays private",
  "the compose file",
  "a start that fails",
  "a full disk",
  "the health check",
];

let folder: string;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire image-"));
  mkdirSync(join(folder, "root"));
  await pack();
  await outputOf("npm", ["run", "--silent", "image", "--", join(folder, "tree"), "--packed"], root);
  await bundle({ entry: "test/packaging/image/start.ts", outfile: join(folder, "start.mjs") });
  for (const file of ["compose.yaml", "Dockerfile"]) {
    copyFileSync(join(root, "packages/server/image", file), join(folder, file));
  }
});
afterAll(() => rmSync(folder, { recursive: true }));

for (const name of sampleOf([...REPLAYS.keys()], SAMPLE)) {
  it.concurrent(name, async ({ signal }) => {
    const enter = ["sh", join(import.meta.dirname, "enter.sh"), join(folder, "tree"), join(folder, "root")];
    await outputOf(
      "unshare",
      [...NAMESPACES, ...enter, process.execPath, "/tmp/test/start.mjs", name],
      root,
      {},
      signal,
    );
  });
}
