import { readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { StorageError } from "../../bookkeeper/bookie/storage-error.ts";
import { dataFiles, folderWith } from "../folder-fixture.ts";
import { ignoreInGit, isCuredByReset, resetData } from "./dev-folder.ts";

const CALL = { given: ["--reset", "--", "a b"], isDefaultFolder: true };
const optionsOf = (dataDir: string, regions?: string[]) => ({
  cluster: { dataDir, port: 0, httpPort: 0 },
  seeds: [],
  regions: regions && { regions },
});
const reset = (dataDir: string, regions?: string[], call = CALL) =>
  resetData(optionsOf(dataDir, regions), call, createNodeRuntime());

describe("a reset", () => {
  it("follows a link only if the user has named it", async () => {
    const data = folderWith(dataFiles("", "east"));
    const { path } = folderWith();
    const link = join(path, "east");
    symlinkSync(data.path, link, "junction");
    await expect(reset(link)).rejects.toThrow(`${link} is a link to ${data.path}, so nothing was deleted`);
    await expect(reset(link)).rejects.toThrow("name that folder with --data-dir");
    await expect(reset(path, ["west", "east"])).rejects.toThrow(`name ${path} with --data-dir`);
    expect(data.existing(["metadata"])).toEqual(["metadata"]);
    await reset(link, undefined, { ...CALL, isDefaultFolder: false });
    expect(data.existing(["metadata"])).toEqual([]);
  });

  it("refuses the folder of several clusters, and prints the command for them", async () => {
    const { path, existing } = folderWith({
      ...dataFiles("west/", "west"),
      ...dataFiles("east/", "east"),
      ...dataFiles("copy/", "east"),
      "notes.txt": "",
    });
    await expect(reset(path)).rejects.toThrow("\n  pulsewire dev --clusters east,west --reset -- 'a b'\n");
    await reset(path, ["east"]);
    expect(existing(["east/metadata", "west/metadata"])).toEqual(["west/metadata"]);
  });

  it.each([
    ["damaged data", "Corrupt", dataFiles(), true],
    ["a folder in use", "InUse", dataFiles(), false],
    ["an empty folder", "Corrupt", {}, false],
    ["the folder of another program", "Foreign", { "notes.txt": "" }, false],
    ["the folder of several clusters", "Foreign", { ...dataFiles(), ...dataFiles("east/", "east") }, false],
  ])("is advised for %s only if it helps", async (_, code, files, helps) => {
    const error = new StorageError(code, "on purpose");
    expect(await isCuredByReset(error, optionsOf(folderWith(files).path), CALL)).toBe(helps);
  });
});

it.each([
  ["a new folder", {}, "*\n"],
  ["a data directory", dataFiles(".pulsewire/"), "*\n"],
  ["an empty file that a full disk has left", { ".pulsewire/.gitignore": "", ".pulsewire/east/FORMAT": "" }, "*\n"],
  ["the user's own file", { ".pulsewire/.gitignore": "mine" }, "mine"],
  ["other content", { ".pulsewire/notes.txt": "", ".pulsewire/.DS_Store": "" }, undefined],
  ["a folder that the user has named", {}, undefined, "data"],
])(
  "git ignores only the default folder with nothing but data: %s",
  async (_, files, content, folder = ".pulsewire") => {
    const { path, existing } = folderWith(files);
    const cwd = vi.spyOn(process, "cwd").mockReturnValue(path);
    onTestFinished(() => cwd.mockRestore());
    await ignoreInGit(optionsOf(join(path, folder), ["east"]));
    const [found] = existing([`${folder}/.gitignore`]);
    expect(found && readFileSync(join(path, found), "utf8")).toBe(content);
  },
);
