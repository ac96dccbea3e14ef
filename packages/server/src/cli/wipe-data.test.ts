import { mkdirSync, readdirSync, readFileSync, rmdirSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { expect, it, onTestFinished } from "vitest";
import { currentFormat } from "../cluster/data-folder/data-format.ts";
import { lockFolder } from "../cluster/data-folder/folder-lock.ts";
import { dataFiles, folderWith } from "./folder-fixture.ts";
import { wipeData } from "./wipe-data.ts";

const WITNESS = ["metadata/witness"];
const runtime = createNodeRuntime();
const filesNamed = (names: string[]) => Object.fromEntries(names.map((name) => [name, "mine"]));

function wipe(dataDir: string, { seeds = [], regions = undefined, ...cluster } = {}): Promise<void> {
  const options = { cluster: { dataDir, port: 0, httpPort: 0, ...cluster }, seeds, regions: regions && { regions } };
  return wipeData(options, runtime, { wipe: "--wipe", folder: "--folder" });
}

it("deletes all that a server has created, and keeps files with similar names", async () => {
  const created = ["INCOMPLETE-RESTORE", "MEMBERS", "MEMBERS.new", "reserve", "metadata.end", "bookie-12.end"];
  created.push("bookies/10/journal/1.log", "bookies/10.end", "damaged/bookie-12/1.log", "metadata/.hidden");
  const own = ["app.sqlite", "my-reserve", "reserve.txt", "bookie-a.end", "bookie-1.end/a", "uploads/metadata/CURRENT"];
  own.push("bookies/v1", "bookies/1.txt", "damaged/my-bookie-1", "damaged/bookie-1.jpg", "metadata/lost+found/a");
  const { path, existing } = folderWith({ ...dataFiles(), ...filesNamed([...created, ...own]), FORMAT: "damaged" });
  await wipe(path);
  expect(existing([...created, ...own, ...WITNESS, "bookies/10", "INCOMPLETE-RESET"])).toEqual(own);
  expect(JSON.parse(readFileSync(join(path, "FORMAT"), "utf8"))).toMatchObject(currentFormat("standalone"));
});

it("keeps a file that only has the name of the folder for damaged files, and follows no link", async () => {
  const other = folderWith({ kept: "" });
  const { path, existing } = folderWith({ ...dataFiles(), damaged: "mine" });
  symlinkSync(other.path, join(path, "metadata/link"), "junction");
  await wipe(path);
  expect([existing(["damaged", "metadata"]), readdirSync(other.path)]).toEqual([["damaged"], ["kept"]]);
});

it.each([
  [["notes.txt"]],
  [["FORMAT", "notes.txt"]],
  [["FORMAT.new", "metadata/CURRENT", "bookies/0"]],
  [["FORMAT", "metadata/CURRENT"]],
  [["FORMAT", "metadata/other", "bookies/0"]],
])("takes a folder with %j for that of another program", async (names) => {
  const { path, existing } = folderWith(filesNamed(names));
  await expect(wipe(path)).rejects.toThrow(`--wipe: ${path} is not a data directory`);
  expect(existing(names)).toEqual(names);
});

it.each([[["FORMAT.new"]], [["INCOMPLETE-RESET", "bookies/0"]], [["FORMAT", "metadata/CURRENT", "bookies/0"]]])(
  "recognizes a damaged data directory by %j",
  async (names) => {
    const { path, existing } = folderWith(filesNamed(names));
    await wipe(path);
    expect(existing(["FORMAT", ...names.filter((name) => name !== "FORMAT")])).toEqual(["FORMAT"]);
  },
);

it("changes nothing in a missing or empty folder, and rejects a file", async () => {
  const { path } = folderWith({ ".gitignore": "" });
  await wipe(path, { seeds: ["missing.yaml"] });
  await wipe(join(path, "missing"));
  await expect(wipe(join(path, ".gitignore"))).rejects.toThrow(/--wipe: cannot empty .*It must be a folder/);
  expect(readdirSync(path)).toEqual([".gitignore"]);
});

it("marks a folder as incomplete until a deletion has succeeded", async () => {
  const { path, existing } = folderWith(dataFiles());
  // The last step of the deletion writes this file.
  mkdirSync(join(path, "FORMAT.new"));
  await expect(wipe(path)).rejects.toThrow("Make it writable for this user");
  expect(existing(["INCOMPLETE-RESET", ...WITNESS])).toEqual(["INCOMPLETE-RESET"]);
  rmdirSync(join(path, "FORMAT.new"));
  await wipe(path);
  expect(existing(["INCOMPLETE-RESET"])).toEqual([]);
});

it("keeps the data if a key, a seed or a port would prevent the start", async () => {
  const { path, existing } = folderWith(dataFiles());
  const listener = await runtime.network.listen({ host: "127.0.0.1", port: 0 }, () => undefined);
  onTestFinished(() => listener.close());
  const settings = {
    authenticationEnabled: true,
    authenticationProviders: ["org.apache.pulsar.broker.authentication.AuthenticationProviderToken"],
    tokenSecretKey: `file://${path}/missing.key`,
  };
  await expect(wipe(path, { settings })).rejects.toThrow("missing.key");
  await expect(wipe(path, { seeds: [join(path, "missing.yaml")] })).rejects.toThrow("--seed: cannot read");
  await expect(wipe(path, { httpPort: listener.port })).rejects.toThrow(String(listener.port));
  expect(existing([...WITNESS, "INCOMPLETE-RESET"])).toEqual(WITNESS);
});

it("deletes the data of only the named clusters, and of none if one of them runs", async () => {
  const names = ["east", "west", "north"];
  const { path, existing } = folderWith(Object.assign({}, ...names.map((name) => dataFiles(`${name}/`, name))));
  const witnesses = names.map((name) => `${name}/${WITNESS}`);
  const running = await lockFolder(join(path, "west"));
  await expect(wipe(path, { regions: ["east", "west"] })).rejects.toThrow("west is in use");
  await running.release();
  await expect(wipe(path, { regions: ["east", "east"] })).rejects.toThrow(TypeError);
  expect(existing(witnesses)).toEqual(witnesses);
  await wipe(path, { regions: ["east", "west"] });
  expect(existing(witnesses)).toEqual(["north/metadata/witness"]);
});

it("deletes the journals in a separate directory, and none of another cluster", async () => {
  const own = ["pulsewire-standalone/OWNER-7", "pulsewire-standalone/0/1.log"];
  const journals = folderWith(filesNamed([...own, "pulsewire-other/OWNER-8"]));
  const record = { version: 3, journal: join(journals.path, "pulsewire-standalone"), journalId: "7" };
  await wipe(folderWith({ FORMAT: JSON.stringify({ ...currentFormat("standalone"), ...record }) }).path);
  expect(journals.existing([...own, "pulsewire-other/OWNER-8"])).toEqual(["pulsewire-other/OWNER-8"]);
});
