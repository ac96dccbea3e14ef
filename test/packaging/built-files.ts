// Quick guards for what breaks the packages in other people's tools. The suite `hosts` runs these tools themselves.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { project } from "./kit.ts";

/** Returns the modules of a package whose text matches. `paths` selects among their paths below `dist`. */
function modulesWith(text: RegExp, name: string, paths = /\.c?js$/): string[] {
  const dist = join(project, "node_modules", "@pulsewire", name, "dist");
  const files = readdirSync(dist, { recursive: true, encoding: "utf8" }).filter((file) => paths.test(file));
  expect(files).not.toEqual([]);
  return files.filter((file) => text.test(readFileSync(join(dist, file), "utf8")));
}

export function testBuiltFiles(): void {
  it("the client's ES modules for Node only export again, which every bundler and tracer follows", () => {
    expect(modulesWith(/^(?!import all |export |$)/m, "client", /^[\w-]+\.js$/)).toEqual([]);
    const manifest = readFileSync(join(project, "node_modules/@pulsewire/client/package.json"), "utf8");
    expect(manifest.match(/"module": "(?!\.\/dist\/browser).*/g)).toBeNull();
  });

  it.each(["client", "server"])("no module of the %s has a text for which Next.js compiles it", (name) => {
    expect(modulesWith(/use (client|server|cache)|next\/(font|dynamic)/, name)).toEqual([]);
  });

  it.each(["client", "server"])("no module of the %s has `using`, which WebKit cannot parse", (name) => {
    expect(modulesWith(/^ *(await )?using \w+ = /m, name)).toEqual([]);
  });

  it("the client requires no variable, about which webpack would warn", () => {
    expect(modulesWith(/(?<![\w.]|\.\.\.)(module\.)?require\((?!["'])/, "client")).toEqual([]);
  });

  it.each(["client", "server"])("a page has the %s's method for `await using` also in Safari", (name) => {
    const ofPages = /^browser\/.*\.js$/;
    expect(modulesWith(/\[Symbol\.asyncDispose\]|Symbol\.\w+ (\?\?)?= /, name, ofPages)).toEqual([]);
    expect(modulesWith(/\[Symbol\.asyncDispose \?\? Symbol\.for\(/, name, ofPages)).not.toEqual([]);
  });
}
