import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "..", "..");

/** Returns the specifiers that a program can import from our packages once they are installed. */
function published(name: string): string[] {
  const manifest = JSON.parse(readFileSync(join(root, "packages", name, "package.json"), "utf8")) as {
    name: string;
    private: boolean;
    exports: Record<string, string | { import?: unknown }>;
  };
  expect(manifest.private).toBe(false);
  return Object.entries(manifest.exports)
    .filter(([, target]) => typeof target === "object" && target.import !== undefined)
    .map(([entry]) => manifest.name + entry.slice(1));
}

/** Returns the pages and examples that readers copy from. */
function files(folder: string): string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((file) => /\.(md|[cm]?[jt]sx?|html)$/.test(file) && !/node_modules|\.vitepress|dist|decisions/.test(file))
    .map((file) => join(folder, file));
}

it("the documentation and the examples import only published entry points", () => {
  const known = new Set(["client", "server"].flatMap(published));
  const pages = ["README.md", ...["client", "server", "pulsar-client"].map((name) => `packages/${name}/README.md`)];
  const specifier = /(?:from|import|require)\s*\(?\s*["']([^"']+)["']/g;
  const wrong = [...pages, ...files("docs"), ...files("examples")].flatMap((file) =>
    [...readFileSync(join(root, file), "utf8").matchAll(specifier)]
      .map((match) => match[1] as string)
      .filter((name) => (/^@?pulsewire\//.test(name) && !known.has(name)) || name.includes("/packages/"))
      .map((name) => `${file} imports ${name}`),
  );
  expect(wrong).toEqual([]);
});
