import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { build } from "esbuild";
import { root } from "../../support/bundle.ts";
import { runSync } from "../../support/program.ts";
import { type ShippedServer, startShipped } from "../shipped.ts";

/** An application that has the built packages of a checkout in its `node_modules`. */
export interface Installation extends Disposable {
  readonly folder: string;
  /** The file of `in-node.ts`. */
  readonly program: string;
}

/** Installs the built packages of a checkout. Other libraries are those of this repository for every checkout. */
export async function install(checkout: string): Promise<Installation> {
  const packages = ["client", "server"].map((name) => ({ name, source: join(checkout, "packages", name) }));
  // A build writes this file near its end.
  const unbuilt = packages.find(({ source }) => !existsSync(join(source, "dist", "THIRD-PARTY-NOTICES.md")));
  if (unbuilt !== undefined) throw new Error(`${unbuilt.source} is not built; run npm run build in ${checkout}`);
  mkdirSync(join(root, ".cache"), { recursive: true });
  const folder = mkdtempSync(join(root, ".cache", "bench-everyday-"));
  writeFileSync(join(folder, "package.json"), '{ "private": true, "type": "module" }');
  for (const { name, source } of packages) {
    for (const file of ["package.json", "dist"]) {
      cpSync(join(source, file), join(folder, "node_modules", "@pulsewire", name, file), { recursive: true });
    }
  }
  for (const file of ["in-node.ts", "in-page.ts"]) await addProgram(folder, `everyday/${file}`);
  return { folder, program: join(folder, "in-node.js"), [Symbol.dispose]: () => rmSync(folder, { recursive: true }) };
}

/** Compiles a program of the benchmarks so that it uses the packages of an installation. Returns its file. */
export async function addProgram(folder: string, entry: string): Promise<string> {
  const outfile = join(folder, basename(entry).replace(/ts$/, "js"));
  await build({
    entryPoints: [join(root, "test", "bench", entry)],
    outfile,
    bundle: true,
    packages: "external",
    platform: "node",
    target: "node26",
    format: "esm",
    logLevel: "warning",
  });
  return outfile;
}

/** Bundles `in-page.ts` with the installed client, as an application's bundler does. Returns the files by URL path. */
export async function pageScripts({ folder }: Installation): Promise<Map<string, string>> {
  const { outputFiles } = await build({
    entryPoints: [join(folder, "in-page.js")],
    outdir: "/",
    bundle: true,
    splitting: true,
    platform: "browser",
    format: "esm",
    // The repository's own settings must not lead to the sources.
    tsconfigRaw: {},
    write: false,
    logLevel: "warning",
  });
  return new Map(outputFiles.map(({ path, text }) => [path, text]));
}

/** Starts the installed server, also with TLS. `ca` is its certificate. */
export async function startInstalled(
  { folder }: Installation,
  flags: readonly string[] = [],
): Promise<ShippedServer & { ca: string }> {
  const key = join(folder, "key.pem");
  const certificate = join(folder, "cert.pem");
  const request = ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", "-keyout", key, "-out", certificate];
  const names = ["-subj", "/CN=localhost", "-addext", "subjectAltName=IP:127.0.0.1,DNS:localhost"];
  runSync("openssl", [...request, ...names]);
  const files = ["--set", `tlsCertificateFilePath=${certificate}`, "--set", `tlsKeyFilePath=${key}`];
  const cli = join(folder, "node_modules", "@pulsewire", "server", "dist", "cli.cjs");
  const server = await startShipped(
    join(folder, "caches"),
    ["--tls-port", "0", "--https-port", "0", ...files, ...flags],
    cli,
  );
  return { ...server, ca: readFileSync(certificate, "utf8") };
}
