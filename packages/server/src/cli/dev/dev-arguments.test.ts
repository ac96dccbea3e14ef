import { expect, it } from "vitest";
import { devArguments } from "./dev-arguments.ts";

const parsed = (line: string, env = {}) => devArguments(line.split(" ").filter(Boolean), env);
const DEFAULTS = ["--pitfalls", "--data-dir", ".pulsewire", "--log-level", "warn"];

it("gives serve the defaults for development", () => {
  expect(parsed("")).toEqual({
    args: DEFAULTS,
    command: [],
    modules: [],
    resets: false,
    isDefaultFolder: true,
    json: false,
    wantsAllPitfalls: false,
  });
});

it.each([
  "--topics a.ts --reset --port 0 --topics b.ts",
  "--topics=a.ts --port 0 --topics=b.ts --reset",
  "--reset --topics a.ts --topics=b.ts --port 0",
])("keeps its own options from serve in %s", (line) => {
  expect(parsed(line)).toMatchObject({ args: [...DEFAULTS, "--port", "0"], modules: ["a.ts", "b.ts"], resets: true });
});

it.each(["--data-dir x--reset", "--data-dir=x--topics"])("passes on %s in place of its own folder", (flag) => {
  expect(parsed(`${flag} --json --pitfalls`, { PULSEWIRE_LOG_LEVEL: "info" })).toMatchObject({
    args: ["--pitfalls", ...flag.split(" "), "--json", "--pitfalls"],
    isDefaultFolder: false,
    json: true,
    wantsAllPitfalls: true,
  });
});

it("leaves all that follows the first -- to the command", () => {
  const command = ["vite", "--reset", "--", "--topics=a"];
  expect(parsed(`-- ${command.join(" ")}`)).toMatchObject({ args: DEFAULTS, command, modules: [], resets: false });
});

it.each([
  ["reset", "write: pulsewire dev --reset"],
  ["--port 0 node --version", "Put -- before the command: pulsewire dev --port 0 -- node --version\nYarn 1 and"],
  ["--topics a.ts b.ts c.ts -- vite", "Repeat --topics for each module: --topics b.ts"],
  ["--topics a.ts vite", "Put -- before the command: pulsewire dev --topics a.ts -- vite"],
  ["--port 0 npm test -- -t a", "Put -- before the command: pulsewire dev --port 0 -- npm test -- -t a"],
  ["-- --reset", "Put the options of dev before --"],
])("rejects %s, and shows the right way", (line, advice) => {
  expect(() => parsed(line)).toThrow(advice);
});
