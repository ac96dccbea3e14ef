// Runs the guides, examples and tests of each release, from git history, with the packages as they ship today.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { outputOf } from "../../support/process.ts";
import { runsAll, sampleOf } from "../../support/suite-options.ts";
import { installWithTarballs, pack, tarballOf } from "../../support/tarballs.ts";
import { RELEASES } from "../release.ts";
import { expectedFailuresOf } from "./expected-failures.ts";
import { preparePublicTests } from "./public-tests.ts";
import { runTests } from "./released-tests.ts";
import { examplesOf, ReleasedTree } from "./released-tree.ts";

/** Parts of the paths of the test files in the sample. */
const SAMPLE = ["producing/sending", "rxjs/messages", "table-view/table-view"];
/** The sample also has all guides of the first release. */
const SAMPLE_OF_FIRST = [...SAMPLE, "scenario/documentation"];
/**
 * PostgreSQL refuses to run as root, the only user in the namespace of `tree.run`. Another user cannot use Debian's TLS
 * key and socket folder, so the namespace has empty folders in their place.
 */
const AS_NOBODY = `mount -t tmpfs none /etc/ssl/private && mount -t tmpfs none /var/run/postgresql &&
  exec unshare --map-user=65534 --map-group=65534 "$@"`;

beforeAll(pack);

describe.each(RELEASES)("release %s", (release) => {
  it("passes its guides and its tests of the public API", { timeout: 3_600_000 }, async ({ signal, annotate }) => {
    using tree = ReleasedTree.extract(release, ".");
    const all = preparePublicTests(release, tree.folder);
    const part = process.env.TEST_FILE;
    const sample = sampleOf(all, release === RELEASES[0] ? SAMPLE_OF_FIRST : SAMPLE);
    const files = part ? all.filter((file) => file.includes(part)) : sample;
    expect(files).not.toEqual([]);
    tree.installPackages();
    const outcomes = await runTests(tree, files, signal);
    const failed = outcomes.filter(({ failure }) => failure !== undefined);
    await annotate(`${outcomes.length - failed.length} of ${outcomes.length} tests in ${files.length} files pass`);
    expect(outcomes.length).toBeGreaterThan(failed.length);
    const expected = expectedFailuresOf(release).filter(({ file }) => files.includes(file));
    const unlisted = failed.filter((outcome) => !expected.some(({ matches }) => matches(outcome)));
    expect.soft(unlisted, "failures that expected-failures.txt does not list").toEqual([]);
    expect(
      expected.filter(({ matches }) => !failed.some(matches)),
      "listed failures that are gone",
    ).toEqual([]);
  });

  it.for(runsAll ? examplesOf(release) : [])("passes %s", async (path, { signal }) => {
    using tree = ReleasedTree.extract(release, path);
    const folder = join(tree.folder, path);
    // Only the installation can reach a registry. `run.sh` and `pretest` install the packages of Python.
    if (existsSync(join(folder, "run.sh"))) {
      await outputOf("bash", ["run.sh", "--version"], folder, { PULSEWIRE_SERVER: tarballOf("server") }, signal);
      await tree.run(path, [".venv/bin/python", "-m", "pytest"], {}, signal);
    } else {
      await installWithTarballs(folder);
      await outputOf("npm", ["run", "--if-present", "pretest"], folder, {}, signal);
      const user = path === "examples/postgres" ? ["sh", "-c", AS_NOBODY, "sh"] : [];
      await tree.run(path, [...user, "npm", "test", "--ignore-scripts"], {}, signal);
    }
  });
});
