// Builds the playground from the sources of the workspace.
//   node docs/playground/build.mjs FOLDER
import { mkdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join, relative } from "node:path";
import { notices } from "../../scripts/notices.mjs";
import { pageStubs } from "../../scripts/plugins.mjs";

const folder = import.meta.dirname;
const root = join(folder, "../..");
// The site installs an older esbuild of its own.
const { build } = createRequire(join(root, "package.json"))("esbuild");
const server = JSON.parse(readFileSync(join(root, "packages/server/package.json"), "utf8"));

/** Imports `FILE?raw` as the text of the file. */
const rawFiles = {
  name: "raw-files",
  setup(setup) {
    setup.onLoad({ filter: /\.ts$/ }, ({ path, suffix }) =>
      suffix === "?raw" ? { contents: readFileSync(path), loader: "text" } : undefined,
    );
  },
};

/** Lets the console's Storage tab ask the page which bookies are dead. */
const downBookies = {
  name: "down-bookies",
  setup(setup) {
    setup.onResolve({ filter: /\/down-bookies\.ts$/ }, () => ({ path: join(folder, "src/frame/down-bookies.ts") }));
  },
};

const OPTIONS = {
  absWorkingDir: folder,
  bundle: true,
  minify: true,
  target: "es2022",
  logLevel: "warning",
  write: false,
};

/** Returns the contents of the playground's files by their paths. */
export async function buildPlayground() {
  const [app, worker] = await Promise.all([
    build({
      ...OPTIONS,
      entryPoints: {
        page: "src/page/main.ts",
        frame: "src/frame/main.ts",
        style: "style.css",
        icon: join(root, "packages/console/src/ui/icon.svg"),
      },
      // The console expects its script in this folder. The page shares the client with it.
      outdir: "console/assets",
      entryNames: "[name]-[hash]",
      format: "esm",
      splitting: true,
      // Safari lacks this symbol. An import would not come first, because shared chunks run before the entry.
      banner: { js: 'Symbol.asyncDispose??=Symbol.for("Symbol.asyncDispose");' },
      conditions: ["source", "module"],
      // Only `pulsarHandlers` imports MSW, and the playground does not use it.
      external: ["msw"],
      // The console is no published module. The counters ask it which dead letters are open.
      alias: {
        "web-console": join(root, "packages/console/src/app/main.tsx"),
        "web-console-letters": join(root, "packages/workbench/src/letters/stretches.ts"),
      },
      jsx: "automatic",
      loader: { ".svg": "copy" },
      metafile: true,
      plugins: [rawFiles, downBookies, pageStubs(server.build.pageStubs)],
    }),
    build({ ...OPTIONS, entryPoints: ["src/frame/service-worker.ts"], outdir: "console" }),
  ]);
  const built = [...app.outputFiles, ...worker.outputFiles];
  const files = new Map(built.map(({ path, text }) => [relative(folder, path).replaceAll("\\", "/"), text]));
  const names = built.map(({ path }) => basename(path));
  const withHashes = (page) =>
    readFileSync(join(folder, page), "utf8").replaceAll(/(?<=assets\/)(\w+)(\.\w+)/g, (_, name, extension) =>
      names.find((hashed) => hashed.startsWith(`${name}-`) && hashed.endsWith(extension)),
    );
  files.set("index.html", withHashes("index.html"));
  files.set("console/index.html", withHashes("console.html"));
  const sources = Object.values(app.metafile.outputs).flatMap(({ inputs }) => Object.keys(inputs));
  files.set("THIRD-PARTY-NOTICES.txt", notices(folder, sources));
  return files;
}

export async function writePlayground(to) {
  for (const [path, text] of await buildPlayground()) {
    mkdirSync(dirname(join(to, path)), { recursive: true });
    writeFileSync(join(to, path), text);
  }
}

if (realpathSync(process.argv[1]) === import.meta.filename) {
  if (process.argv.length === 3) await writePlayground(process.argv[2]);
  else {
    console.error("Usage: node docs/playground/build.mjs FOLDER");
    process.exitCode = 2;
  }
}
