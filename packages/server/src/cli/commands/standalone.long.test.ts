import {
  existsSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { runCliUntil } from "../cli-fixture.ts";

let folder: string;
let data: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "pulsewire-standalone-"));
  data = join(folder, "pulsewire");
});
afterEach(() => rmSync(folder, { recursive: true }));

/** Starts the server and stops it again. */
function run(...flags: string[]): Promise<[code: number, output: string]> {
  const stop = async (): Promise<void> => void process.emit("SIGINT");
  const ports = ["--port", "0", "--http-port", "0"];
  return runCliUntil(stop, "standalone", "-nfw", "--bookkeeper-dir", folder, ...ports, ...flags);
}

/** Creates a data directory. Returns a file in it that shows whether it was wiped. */
async function used(...flags: string[]): Promise<string> {
  expect(await run(...flags)).toEqual([0, expect.stringContaining("is ready")]);
  writeFileSync(join(data, "bookies/0/witness"), "");
  return join(data, "bookies/0/witness");
}

describe("standalone --wipe-data", { timeout: 60_000 }, () => {
  it("leaves no half directory that a server would start with", async () => {
    const witness = await used();
    // The last step of the deletion writes this file.
    mkdirSync(join(data, "FORMAT.new"));
    expect((await run("--wipe-data"))[0]).toBe(1);
    rmSync(join(data, "FORMAT.new"), { recursive: true });
    expect(await run()).toEqual([1, expect.stringContaining("the deletion of its data was interrupted")]);
    expect(await run("--wipe-data")).toEqual([0, expect.stringContaining("is ready")]);
    expect([witness, join(data, "INCOMPLETE-RESET")].filter((path) => existsSync(path))).toEqual([]);
  });

  it("keeps the data if the server cannot start", async () => {
    const witness = await used();
    const listener = await createNodeRuntime().network.listen({ host: "127.0.0.1", port: 0 }, () => undefined);
    const provider = "authenticationProviders=org.apache.pulsar.broker.authentication.AuthenticationProviderToken";
    const withoutKey = ["authenticationEnabled=true", provider, "tokenSecretKey=file:///missing.key"];
    for (const [flags, reason] of [
      [["--set", "authenticationEnabld=true"], "authenticationEnabld"],
      [["--set", "allowAutoTopicCreation=perhaps"], "perhaps"],
      [withoutKey.flatMap((setting) => ["--set", setting]), "missing.key"],
      [["--seed", join(folder, "missing.yaml")], "missing.yaml"],
      [["--http-port", String(listener.port)], "choose another port with --http-port"],
    ] as const) {
      expect(await run("--wipe-data", ...flags)).toEqual([1, expect.stringContaining(reason)]);
      expect(existsSync(witness)).toBe(true);
    }
    await listener.close();
  });

  it("empties the target of a link, also if it is damaged, and follows no link inside", async () => {
    const [target, other] = [join(folder, "target"), join(folder, "other")];
    for (const path of [target, other]) mkdirSync(path);
    symlinkSync(target, data, "junction");
    await used();
    writeFileSync(join(other, "kept"), "");
    symlinkSync(other, join(data, "bookies/0/link"), "junction");
    writeFileSync(join(data, "FORMAT"), "damaged");
    expect(await run("--wipe-data")).toEqual([0, expect.stringContaining("is ready")]);
    expect(lstatSync(data).isSymbolicLink()).toBe(true);
    expect([existsSync(join(target, "bookies/0/witness")), readdirSync(other)]).toEqual([false, ["kept"]]);
  });

  it("deletes all that the server has created, and keeps files with similar names", async () => {
    await used("--num-bookies", "4");
    const leftovers = ["INCOMPLETE-RESTORE", "MEMBERS.new", "damaged/bookie-3/1.log.9f", "metadata/witness"];
    const own = ["app.sqlite", "week.end", "FORMAT.md", "metadata.json", "bookies/notes.txt", "damaged/parcel.jpg"];
    rmSync(join(data, "reserve"), { force: true });
    own.push("reserve/seats.csv", "uploads/metadata/CURRENT");
    for (const name of [...leftovers, ...own]) {
      mkdirSync(dirname(join(data, name)), { recursive: true });
      writeFileSync(join(data, name), "mine");
    }
    symlinkSync(folder, join(data, "link"), "junction");
    expect(await run("--wipe-data", "--set", "diskReserveMb=0")).toEqual([0, expect.stringContaining("is ready")]);
    const gone = [...leftovers, "bookies/3", "bookies/3.end", "bookie-3.end", "bookies/0/witness"];
    expect([...gone, ...own, "link"].filter((name) => existsSync(join(data, name)))).toEqual([...own, "link"]);
  });
});

it("names --num-bookies if there are too few bookies", { timeout: 60_000 }, async () => {
  await used("--num-bookies", "2");
  expect(await run("--num-bookies", "1")).toEqual([
    1,
    expect.stringContaining("Set --num-bookies to 2 or more, not 1"),
  ]);
  expect(await run("--num-bookies", "0")).toEqual([1, expect.stringContaining("--num-bookies must be an integer")]);
  expect(await run("--set", "managedLedgerDefaultEnsembleSize=3")).toEqual([
    1,
    "managedLedgerDefaultEnsembleSize=3 needs 3 bookies, not 2. Lower the setting, or raise --num-bookies",
  ]);
});
