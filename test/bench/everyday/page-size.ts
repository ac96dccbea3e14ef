// What pages download until their first message. Each bundle really runs, so code that loads on demand counts if it is needed.
import { mkdtempDisposableSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { gzipSync } from "node:zlib";
import { defineTopic, jsonSchema, PulsarClient } from "@pulsewire/client";
import * as esbuild from "esbuild";
import * as vite from "vite";
import * as z from "zod";
import { outputOf } from "../../support/process.ts";

const IMPORTS = `import { defineTopic, jsonSchema, MessageId, PulsarClient } from "@pulsewire/client";
  import { createClient, send$, watch$ } from "@pulsewire/client/rxjs";`;
const TYPED = `defineTopic("page-size", { schema: jsonSchema(globalThis.validator) })`;
const watching = (topic: string): string =>
  `watch$(createClient({ serviceUrl }), { topic: ${topic}, startMessageId: MessageId.earliest }).subscribe(({ value }) => done(value));`;

/** Each program calls `done` once it has received or stored a message. */
const PAGES: Record<PageName, string> = {
  watch$: watching('"page-size"'),
  "watch$ with jsonSchema": watching(TYPED),
  send$: `send$(createClient({ serviceUrl }), "page-size-bytes", "hello").subscribe(done);`,
  "PulsarClient with jsonSchema": `new PulsarClient({ serviceUrl }).send(${TYPED}, { text: "hello" }).then(done);`,
};

export type PageName = "watch$" | "watch$ with jsonSchema" | "send$" | "PulsarClient with jsonSchema";
export type Bundler = "esbuild" | "Vite";

const external = ["rxjs"];

/** Each bundles `source.js` of a folder to `page.js` and its chunks, and resolves with their names and texts. */
const BUNDLERS: Record<Bundler, (root: string) => Promise<[string, string][]>> = {
  async esbuild(root) {
    const { outputFiles } = await esbuild.build({
      absWorkingDir: root,
      entryPoints: { page: "source.js" },
      outdir: ".",
      bundle: true,
      minify: true,
      splitting: true,
      format: "esm",
      platform: "browser",
      external,
      // The repository's own settings must not lead to the sources.
      tsconfigRaw: {},
      write: false,
      logLevel: "silent",
    });
    return outputFiles.map(({ path, text }) => [basename(path), text]);
  },
  async Vite(root) {
    const names = { entryFileNames: "page.js", chunkFileNames: "[name]-[hash].js" };
    const rollupOptions = { input: join(root, "source.js"), external, output: names };
    const build = { write: false, modulePreload: false, reportCompressedSize: false, rollupOptions };
    const { output } = (await vite.build({
      root,
      configFile: false,
      logLevel: "error",
      build,
    })) as vite.Rollup.RollupOutput;
    return output.flatMap((file) => (file.type === "chunk" ? [[file.fileName, file.code] as [string, string]] : []));
  },
};

/** Bundles a page with the packages of a folder, and resolves with the text of all its files. */
export async function pageCode(folder: string, page: PageName, bundler: Bundler): Promise<string> {
  using root = mkdtempDisposableSync(join(folder, "page-code-"));
  writeFileSync(join(root.path, "source.js"), IMPORTS + PAGES[page]);
  return (await BUNDLERS[bundler](root.path)).map(([, text]) => text).join("");
}

/**
 * Bundles a page with the packages of a folder. Resolves with the gzipped bytes of all files that have run by its first
 * message, without the application's own RxJS and validator.
 */
export async function pageBytes(folder: string, page: PageName, bundler: Bundler, serviceUrl: string): Promise<number> {
  const root = mkdtempSync(join(folder, "page-size-"));
  try {
    writeFileSync(join(root, "package.json"), '{"type":"module"}');
    writeFileSync(join(root, "source.js"), IMPORTS + PAGES[page]);
    for (const [name, text] of await BUNDLERS[bundler](root)) {
      writeFileSync(join(root, name), `globalThis.bytes += ${gzipSync(text).length};${text}`);
    }
    writeFileSync(
      join(root, "run.js"),
      `import * as z from "zod";
      const done = () => process.stdout.write(bytes + "\\n", () => process.exit());
      Object.assign(globalThis, { bytes: 0, serviceUrl: process.argv[2], validator: z.object({ text: z.string() }), done });
      await import("./page.js");`,
    );
    await storeMessage(serviceUrl);
    return Number.parseInt(await outputOf(process.execPath, ["run.js", serviceUrl], root), 10);
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}

async function storeMessage(serviceUrl: string): Promise<void> {
  await using client = new PulsarClient({ serviceUrl });
  const topic = defineTopic("page-size", { schema: jsonSchema(z.object({ text: z.string() })) });
  await client.subscribe({ topic, subscription: "keeps" });
  await client.send(topic, { text: "hello" });
}
