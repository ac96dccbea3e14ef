import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { version } from "../../package.json";

const root = join(import.meta.dirname, "..", "..");

/** Returns the files below a folder, by default those that readers copy commands from. */
function filesIn(folder: string, names = /\.(md|sh|tsx|ya?ml)$/): string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return /^(\.|node_modules$|dist$|api$)/.test(entry.name) ? [] : filesIn(path, names);
    return names.test(entry.name) ? [path] : [];
  });
}

const PAGES = [
  "README.md",
  "CONTRIBUTING.md",
  "packages/client/README.md",
  "packages/server/README.md",
  ...["docs", "examples", "packages/console/src"].flatMap((folder) => filesIn(folder)),
].map((file) => ({ file, text: readFileSync(join(root, file), "utf8") }));

/** Commands that download a package by a name that is not ours on npm, or that can do so. */
const DOWNLOADING = [
  /(?:^|[`>$&;:-] ?|^ +)npx (?!--no-install |--yes "?git\+)\S+/gm,
  /\[npx, (?!--no-install,|--yes, "git\+)\S+/g,
  /\b(?:bunx|(?:pnpm|yarn) dlx|npm (?:exec|x)) \S+/g,
  /\b(?:npm|pnpm|yarn|bun) (?:install|i|add)(?: [^\s`#]+)*? ["']?(?:@pulsewire\/|pulsewire\b)\S*/g,
];

const downloadsIn = (text: string): string[] => DOWNLOADING.flatMap((pattern) => text.match(pattern) ?? []);

it.each([
  "npx pulsewire",
  "Run `npx @pulsewire/server lab`.",
  "    - npx --no pulsewire --port 1",
  'command: [npx, --yes, "@pulsewire/server"]',
  "pnpm dlx pulsewire",
  "npm install --save-dev @pulsewire/server",
  "yarn add rxjs pulsewire",
])("recognizes that %s can download a package", (command) => {
  expect(downloadsIn(command)).toHaveLength(1);
});

it("no documented command can download another package in place of ours", () => {
  expect(PAGES.flatMap(({ file, text }) => downloadsIn(text).map((command) => `${file}: ${command}`))).toEqual([]);
});

it("shell examples start the command as `npx --no-install pulsewire`", () => {
  const bare = PAGES.flatMap(({ file, text }) =>
    [...text.matchAll(/^```(?:sh|bash)\n([\s\S]*?)^```/gm)].flatMap(([, code = ""]) =>
      (code.match(/^ *pulsewire\b.*/gm) ?? []).map((command) => `${file}: ${command}`),
    ),
  );
  expect(bare).toEqual([]);
});

const textOf = (files) => files.map((file) => readFileSync(join(root, file), "utf8")).join("\n");

const MANUAL = textOf([
  "README.md",
  "CHANGELOG.md",
  ...["client", "server", "pulsar-client"].map((name) => `packages/${name}/README.md`),
  ...filesIn("docs", /\.md$/).filter((file) => !file.includes("decisions")),
]);

it("the manual names the current version, also in each tarball", () => {
  const named = MANUAL.matchAll(/(?:pulsewire-[a-z-]+-|This manual describes )(\d+\.\d+\.\d+)/g);
  expect(new Set([...named].map((match) => match[1]))).toEqual(new Set([version]));
});

/** The flags of runtimes, bundlers, package managers, examples and the benchmarks. */
const OTHER_FLAGS =
  "--accept-gaps --allow-env --allow-net --compile --conditions --experimental-vm-modules --format --hot --ignore-scripts --only " +
  "--rounds --run --splitting --tls-min-v1 --watch-preserve-output";

it("running text names only flags that the sources have", () => {
  const flagsIn = (text) => new Set(text.match(/(?<![\w-])--[a-z][a-z0-9-]*/g));
  const sources = ["server", "tools"].flatMap((name) => filesIn(`packages/${name}/src`, /(?<!\.test)\.ts$/));
  const known = flagsIn(`${textOf(sources)} ${OTHER_FLAGS}`);
  const named = [...flagsIn(MANUAL.match(/`[^`\n]+`/g).join(" "))];
  expect(named).toContain("--data-dir");
  expect(named.filter((flag) => !known.has(flag))).toEqual([]);
});
