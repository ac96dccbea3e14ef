import { join, parse } from "node:path";
import { build, type Plugin } from "esbuild";

export const root: string = join(import.meta.dirname, "../..");

export interface BundleOptions {
  /** Path from the root of the repository. */
  entry: string;
  outfile: string;
  plugins?: Plugin[];
  /** Packages that the bundle imports from `node_modules`. */
  external?: readonly string[];
  /** Writes the code that loads on demand to further files beside `outfile`. Default: one file. */
  isSplit?: boolean;
}

/**
 * Bundles a program, as it ships, so that it starts quickly.
 * The file must be inside the repository, so that it finds external packages.
 * @returns Size of the bundle in bytes.
 */
export async function bundle({
  entry,
  outfile,
  plugins = [],
  external = [],
  isSplit = false,
}: BundleOptions): Promise<number> {
  const { dir, name, ext } = parse(outfile);
  const { metafile } = await build({
    entryPoints: { [name]: join(root, entry) },
    outdir: dir,
    outExtension: { ".js": ext },
    splitting: isSplit,
    bundle: true,
    metafile: true,
    platform: "node",
    format: "esm",
    target: "node26",
    conditions: ["source"],
    // classic-level loads a native addon from its folder.
    external: ["classic-level", ...external],
    define: { __dirname: "import.meta.dirname" },
    plugins,
    logLevel: "warning",
    // CommonJS dependencies load Node's modules with `require`.
    banner: {
      js: 'import { createRequire as requireFor } from "node:module";\nconst require = requireFor(import.meta.url);',
    },
  });
  return Object.values(metafile.outputs).reduce((sum, output) => sum + output.bytes, 0);
}
