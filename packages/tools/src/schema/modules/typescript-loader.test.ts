import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, it, onTestFinished } from "vitest";
import { resolveAsCompiled } from "./typescript-loader.ts";

/** Returns the specifier that Node gets for an import of `parent`, in a folder with these files. */
function resolved(specifier: string, files: readonly string[], parent = "topics.ts"): string {
  const folder = mkdtempSync(join(tmpdir(), "pulsewire-loader-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), "");
  }
  const context = { conditions: [], importAttributes: {}, parentURL: pathToFileURL(join(folder, parent)).href };
  return resolveAsCompiled(specifier, context, (url) => ({ url })).url;
}

it.each([
  ["./a", ["a/index.ts", "a/index.js"], "./a/index.ts"],
  ["./a", ["a.ts", "a.js", "a/index.ts"], "./a.ts"],
  ["./a", ["a.js", "a/index.ts"], "./a"],
  ["./a.js", ["a.js", "a.ts"], "./a.ts"],
  ["./a.mjs", ["a.mjs", "a.ts"], "./a.mjs"],
  ["./node_modules/a.js", ["node_modules/a.js", "node_modules/a.ts"], "./node_modules/a.js"],
  ["a", ["a.ts"], "a"],
])("resolves %s among %j as %s", (specifier, files, expected) => {
  expect(resolved(specifier, files)).toBe(expected);
});

it("leaves the imports of a compiled file alone", () => {
  expect(resolved("./a.js", ["a.js", "a.ts"], "topics.js")).toBe("./a.js");
});
