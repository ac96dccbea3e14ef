import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { SUBJECTS } from "../suites.ts";
import { root } from "./bundle.ts";
import { commandsFor, filesWithoutSuite, pathsOf } from "./changed-suites.ts";

it("names only paths that exist", () => {
  const paths = Object.keys(SUBJECTS).flatMap(pathsOf);
  expect(paths.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

it("has suites for each folder of the product", () => {
  const foldersIn = (path) =>
    readdirSync(join(root, path), { withFileTypes: true })
      .filter((entry) => entry.isDirectory())
      .map(({ name }) => `${path}/${name}`);
  const large = ["packages/client", "packages/server"];
  const small = foldersIn("packages").filter((folder) => !large.includes(folder));
  const folders = ["protocol", ...small, ...large.flatMap((folder) => foldersIn(`${folder}/src`))];
  expect(folders.filter((folder) => commandsFor([folder]).length === 0)).toEqual([]);
});

it("selects the suites of the changed folders, each once", () => {
  const files = ["packages/server/src/bookkeeper/index.ts", "packages/server/src/metadata/a.ts", "docs/start.md"];
  expect(commandsFor(files)).toEqual([
    expect.stringMatching(/^long .*bookkeeper .*test\/docs/),
    "sim --seeds 20 --seconds 60 --storage disks",
    "crash",
    "accidents",
    "documentation",
  ]);
});

it("selects nothing for a quick test, a file without a subject, or a folder that only starts like a listed one", () => {
  expect(commandsFor(["protocol/src/codec.test.ts", "LICENSE", "docs-old/a.md"])).toEqual([]);
});

it("selects the suites of outer folders for the product, but not for a test", () => {
  expect(commandsFor(["packages/server/src/broker/settings/profiles.ts"])).toEqual(
    expect.arrayContaining(["profiles", "differential"]),
  );
  expect(commandsFor(["test/interop/addon/program.ts"])).toEqual(["addon"]);
});

it.each([
  ["test/interop/cluster/loads.ts", "cluster"],
  ["test/interop/beside-java/days.ts", "beside-java"],
  ["test/scenario/ending/rules.ts", "long test/scenario/ending"],
])("selects the suite that %s belongs to", (file, command) => {
  expect(commandsFor([file])).toEqual([command]);
});

it("names the files that select no suite", () => {
  expect(filesWithoutSuite(["LICENSE", "docs/start.md", "test/support/a.test.ts"])).toEqual(["LICENSE"]);
});

it("selects a changed long test, unless it was deleted", () => {
  const changed = "test/support/install-lock.long.test.ts";
  expect(commandsFor([changed, "test/support/deleted.long.test.ts"])).toEqual([`long ${changed}`]);
});
