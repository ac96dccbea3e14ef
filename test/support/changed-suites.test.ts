import { existsSync, readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { LARGE_SUITES } from "../suites.ts";
import { commandsFor, filesWithoutRow, isIn, readTable } from "./changed-suites.ts";

const urlOf = (path) => new URL(`../../${path}`, import.meta.url);
const read = (path) => readFileSync(urlOf(path), "utf8");
const wordsIn = (path) => read(path).split(/[\s;]+/);

it("lists each script that runs a large suite", () => {
  const scripts = Object.keys(JSON.parse(read("package.json")).scripts);
  const large = scripts.filter((name) => /^(test:|sim)/.test(name) && !name.endsWith(":record"));
  expect(LARGE_SUITES.map(({ script }) => script).sort()).toEqual(large.sort());
});

it.each(LARGE_SUITES)("runs $script in the full run, and in the gate if the list says so", ({ script, isInGate }) => {
  expect(wordsIn(".ci/all")).toContain(script);
  expect(wordsIn(".ci/run").includes(script)).toBe(isInGate === true);
});

it("runs each project of vitest in the full run", () => {
  const projects = Array.from(read("vitest.config.ts").matchAll(/ project\("(.+?)"/g), ([, name]) => name);
  expect(projects).toContain("offload");
  const all = read(".ci/all");
  expect(projects.filter((name) => !all.includes(`test:${name}`) && !all.includes(`project ${name}`))).toEqual([]);
});

it("has a job in the workflow for each part of the full run", () => {
  const parts = Array.from(read(".ci/all").matchAll(/^part_(.+?)\(\)/gm), ([, name]) => name);
  expect(/^PARTS=\((.*)\)/m.exec(read(".ci/all"))[1].split(" ")).toEqual(parts);
  expect(parse(read(".github/workflows/full.yml")).jobs.suites.strategy.matrix.part).toEqual(parts);
});

it("leaves only existing files out of the gate", () => {
  const exists = (pattern) => {
    const [, folder, name] = /^(.*)\/(.*)$/.exec(pattern);
    const matching = new RegExp(`^${name.replaceAll("*", ".*")}$`);
    return readdirSync(urlOf(folder)).some((file) => matching.test(file));
  };
  const patterns = read(".ci/outside-gate.txt").match(/^[^#\n].*/gm);
  expect(patterns.filter((pattern) => !exists(pattern))).toEqual([]);
});

describe("the table of suites in CONTRIBUTING.md", () => {
  const table = readTable();
  const paths = table.flatMap((row) => row.paths);

  it("names existing paths and suites", () => {
    expect(paths.filter((path) => !existsSync(urlOf(path)))).toEqual([]);
    const names = LARGE_SUITES.map(({ script }) => script.replace(/^test:/, ""));
    expect(table.flatMap((row) => row.commands).filter((command) => !names.includes(command.split(" ")[0]))).toEqual(
      [],
    );
  });

  it("has a row for each folder of the product", () => {
    const foldersIn = (path) =>
      readdirSync(urlOf(path), { withFileTypes: true })
        .filter((entry) => entry.isDirectory())
        .map(({ name }) => `${path}/${name}`);
    const large = ["packages/client", "packages/server"];
    const small = foldersIn("packages").filter((folder) => !large.includes(folder));
    const folders = ["protocol", ...small, ...large.flatMap((folder) => foldersIn(`${folder}/src`))];
    expect(folders.filter((folder) => !paths.some((path) => isIn(folder, path)))).toEqual([]);
  });

  it("selects the suites of the changed folders, each once", () => {
    const files = ["packages/server/src/bookkeeper/index.ts", "packages/server/src/metadata/a.ts", "docs/start.md"];
    expect(commandsFor(files, table)).toEqual([
      expect.stringMatching(/^long .*bookkeeper .*test\/docs/),
      "crash",
      "accidents",
      "sim --seeds 20 --seconds 60 --storage disks",
      "documentation",
    ]);
  });

  it("selects nothing for a quick test, a file without a row, or a folder that only starts like a listed one", () => {
    expect(commandsFor(["protocol/src/codec.test.ts", "LICENSE", "docs-old/a.md"], table)).toEqual([]);
  });

  it("names the files that have no row", () => {
    expect(filesWithoutRow(["LICENSE", "docs/start.md", "test/support/changed-suites.test.ts"], table)).toEqual([
      "LICENSE",
    ]);
  });

  it("selects a changed long test, unless it was deleted", () => {
    const changed = "test/support/install-lock.long.test.ts";
    expect(commandsFor([changed, "test/support/deleted.long.test.ts"], [])).toEqual([`long ${changed}`]);
  });
});
