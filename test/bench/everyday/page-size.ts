import { basename } from "node:path";
import { gzipSync } from "node:zlib";
import { build } from "esbuild";

/** Pages that only read. The application's own RxJS and validator are left out. */
export const READING_PAGES: Readonly<Record<string, string>> = {
  "a reader of bytes": `export { MessageId, PulsarClient } from "@pulsewire/client";`,
  "watch$ with jsonSchema": `export { defineTopic, jsonSchema, PulsarClient } from "@pulsewire/client";
    export { watch$ } from "@pulsewire/client/rxjs";`,
};

/** Bundles a script with the packages of a folder. Resolves with its gzipped bytes, without chunks that load on demand. */
export async function pageBytes(folder: string, contents: string): Promise<number> {
  const { outputFiles, metafile } = await build({
    stdin: { contents, resolveDir: folder },
    absWorkingDir: folder,
    outdir: ".",
    bundle: true,
    minify: true,
    splitting: true,
    format: "esm",
    platform: "browser",
    external: ["rxjs"],
    // The repository's own settings must not lead to the sources.
    tsconfigRaw: {},
    write: false,
    metafile: true,
    logLevel: "silent",
  });
  const loaded = new Set(["stdin.js"]);
  for (const name of loaded) {
    for (const { kind, path } of metafile.outputs[name]?.imports ?? [])
      if (kind === "import-statement") loaded.add(path);
  }
  return outputFiles
    .filter(({ path }) => loaded.has(basename(path)))
    .reduce((sum, file) => sum + gzipSync(file.contents).length, 0);
}
