import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { it } from "vitest";
import { root } from "../support/bundle.ts";
import { outputOf } from "../support/process.ts";
import { runsAll } from "../support/suite-options.ts";
import { install, newProject } from "./kit.ts";

/** Uses the client over TCP and WebSocket, and the parts of the server that load libraries. */
const APPLICATION = `import { PulsarClient, PulsarError } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startTestCluster } from "@pulsewire/server/testing";
import { startCluster } from "@pulsewire/server";
async function run([dataDir]) {
  const t = await startTestCluster();
  if (!(t.client instanceof PulsarClient)) throw new Error("the client's class exists twice");
  await t.close();
  const cluster = await startCluster({ dataDir });
  await cluster.seed("seed.yaml");
  const text = "long enough for ws to prefer its optional addon ".repeat(100);
  for (const [i, serviceUrl] of [cluster.serviceUrl, cluster.webSocketUrl].entries()) {
    const client = new PulsarClient({ serviceUrl });
    const consumer = await client.subscribe({ topic: "t" + i, subscription: "s" });
    await (await client.createProducer({ topic: "t" + i, compressionType: i ? "ZSTD" : "ZLIB" })).send(text);
    if ((await consumer.receive()).text() !== text) throw new Error("wrong text");
    await client.close();
  }
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
  if (!((await admin.tenants.get("missing").catch((e) => e)) instanceof PulsarError)) throw new Error("wrong error");
  const { status } = await fetch(cluster.adminUrl + "/console/");
  if (status === 500) throw new Error("the missing console is an internal error");
  await cluster.close();
  console.log("done, global require: " + typeof globalThis.require);
}
run(process.argv.slice(2));
`;

type Format = "esm" | "cjs";
const bundleOf = (folder: string, format: Format): string =>
  join(folder, "bundle", format === "esm" ? "app.mjs" : "app.cjs");

async function withEsbuild(folder: string, format: Format): Promise<void> {
  const options = { bundle: true, platform: "node", format, logLevel: "error" } as const;
  await build({ ...options, entryPoints: [join(folder, "application.mjs")], outfile: bundleOf(folder, format) });
}

/** Returns a function that bundles with the Vite of a project. */
const withVite =
  (owner: string) =>
  async (folder: string, format: Format): Promise<void> => {
    const output = { format, inlineDynamicImports: true, entryFileNames: format === "esm" ? "app.mjs" : "app.cjs" };
    const config = {
      ssr: { noExternal: true },
      build: { ssr: "application.mjs", outDir: "bundle", rollupOptions: { output } },
    };
    writeFileSync(join(folder, "bundle.config.mjs"), `export default ${JSON.stringify(config)};`);
    const vite = join(owner, "node_modules", "vite", "bin", "vite.js");
    await outputOf(process.execPath, [vite, "build", "--config", "bundle.config.mjs", "--logLevel", "error"], folder);
  };

async function withNewestVite(folder: string, format: Format): Promise<void> {
  const owner = newProject();
  await install(["vite@latest"], owner);
  await withVite(owner)(folder, format);
}

/** Runs a bundle where no package is installed, and then in its project with a data directory, which needs LevelDB. */
async function runBundle(folder: string, format: Format): Promise<void> {
  const bundle = bundleOf(folder, format);
  const alone = newProject();
  const copy = bundleOf(alone, format);
  cpSync(bundle, copy);
  for (const args of [[copy], [bundle, join(alone, "data")]]) {
    writeFileSync(join(alone, "seed.yaml"), "- { topic: seeded }");
    const output = await outputOf(process.execPath, args, alone);
    if (output.trim() !== "done, global require: undefined") throw new Error(output);
  }
  if (readFileSync(join(alone, "data", "metadata", "CURRENT")).length === 0) throw new Error("no data was stored");
}

/**
 * Checks applications for Node that are bundled into one file.
 * @param prefix What the names of the entry points start with: `pulsewire/` or `@pulsewire/`.
 */
export function testApplications(folderOf: () => string, prefix: string): void {
  const bundlers = { esbuild: withEsbuild, Vite: withVite(root), "the newest Vite": withNewestVite };
  for (const [name, make] of Object.entries(bundlers)) {
    for (const format of ["esm", "cjs"] as const) {
      if (!runsAll && name !== "esbuild") continue;
      it(`an application with ${prefix}* runs as one ${format} file from ${name}`, async () => {
        const folder = folderOf();
        writeFileSync(join(folder, "application.mjs"), APPLICATION.replaceAll("@pulsewire/", prefix));
        await make(folder, format);
        await runBundle(folder, format);
      });
    }
  }
}
