import type { Command } from "commander";
import { expect, it } from "vitest";
import { runCli } from "../cli-fixture.ts";
import { COMMANDS } from "./index.ts";

/** Returns the words that lead to a command, and to each of its own commands. */
function pathsOf(command: Command, path: readonly string[]): (readonly string[])[] {
  return [path, ...command.commands.flatMap((inner) => pathsOf(inner, [...path, inner.name()]))];
}

it.each(Object.entries(COMMANDS))("the help of %s has examples with existing options", async (name, { load }) => {
  const root = await (await load()).parser();
  for (const path of name === "admin" ? [[name]] : pathsOf(root, [name])) {
    const [code, help] = await runCli(...path, "--help");
    expect([code, help]).toEqual([0, expect.stringContaining(`Usage: pulsewire ${path.join(" ")} [options]`)]);
    expect(help).toMatch(/^Examples?:\s+.*pulsewire/m);
    for (const [, first = "", rest = ""] of help
      .slice(help.search(/^Example/m))
      .matchAll(/pulsewire (\S+)([^|&\n]*)/g)) {
      const used = await (await (COMMANDS[first] ?? COMMANDS.serve)?.load())?.parser();
      const flagsOf = (command: Command): unknown[] => [
        ...command.options.map(({ long }) => long),
        ...command.commands.flatMap(flagsOf),
      ];
      expect(used && flagsOf(used)).toEqual(
        expect.arrayContaining(`${first}${rest}`.replace(/ -- .*/, "").match(/--[\w-]+/g) ?? []),
      );
    }
  }
});

it("settings lists all settings, and describes those that mention a word", async () => {
  expect(await runCli("settings")).toEqual([0, expect.stringMatching(/^maxMessageSize +5242880$.*^tlsKeyFilePath$/ms)]);
  const [, found] = await runCli("settings", "MAXMESSAGESIZE", "--json");
  expect(JSON.parse(found)[0]).toEqual({
    name: "maxMessageSize",
    default: 5_242_880,
    values: "an integer from 1 to 1073741824",
    description: expect.stringMatching(/^Maximum size of a message/),
  });
  expect(await runCli("settings", "pings")).toEqual([
    0,
    expect.stringMatching(/^keepAliveIntervalSeconds=30\n {2}Sec/m),
  ]);
  expect(await runCli("settings", "maxMesageSize")).toEqual([
    1,
    expect.stringContaining("Did you mean maxMessageSize?"),
  ]);
  const all: { description: string }[] = JSON.parse((await runCli("settings", "--json"))[1]);
  expect(all.filter(({ description }) => description === "")).toEqual([]);
});
