// Builds the cases against the installed packages, and runs them on each kind of platform.

import { once } from "node:events";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { extname, join } from "node:path";
import { PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { build } from "esbuild";
import { launchChromium } from "../../support/chromium.ts";
import { outputOf } from "../../support/process.ts";
import { startProgram } from "../../support/program.ts";
import { newProject, project } from "../kit.ts";
import { type Addresses, type Results, ZSTD } from "./scene.ts";

const folder = join(project, "platforms");
const site = join(folder, "dist");

export async function buildCases(): Promise<void> {
  const common = { bundle: true, format: "esm", supported: { using: false }, logLevel: "error" } as const;
  const entryPoints = ["in-process", "in-workerd", "in-page"].map((name) => join(import.meta.dirname, `${name}.ts`));
  // This step only removes the types. The packages are resolved in the project.
  await build({ ...common, entryPoints, outdir: folder, packages: "external", splitting: true });
  await build({
    ...common,
    entryPoints: [join(folder, "in-workerd.js")],
    outfile: join(folder, "worker.js"),
    minify: true,
    conditions: ["workerd", "worker", "browser"],
  });
  writeFileSync(
    join(folder, "index.html"),
    '<!doctype html><meta charset="utf-8"><script type="module" src="./in-page.js"></script>',
  );
  cpSync(join(project, "node_modules/msw/lib/mockServiceWorker.js"), join(folder, "public/mockServiceWorker.js"));
  await outputOf(process.execPath, [join(project, "node_modules/vite/bin/vite.js"), "build"], folder);
}

async function withCluster(
  run: (addresses: Addresses) => Promise<Results>,
  http?: (request: Request) => Promise<Response>,
): Promise<Results> {
  await using cluster = await startCluster(http && { http });
  // The local port of a connection refuses others, and no other test can take it meanwhile.
  await using holder = createServer().listen(0, "127.0.0.1");
  await once(holder, "listening");
  const held = connect({ host: "127.0.0.1", port: (holder.address() as AddressInfo).port, localAddress: "127.0.0.1" });
  using _ = { [Symbol.dispose]: () => void held.destroy() };
  await once(held, "connect");
  const { serviceUrl, webSocketUrl, adminUrl } = cluster;
  await using client = new PulsarClient({ serviceUrl });
  await client.subscribe({ topic: ZSTD.topic, subscription: "keeps-the-message" });
  await (await client.createProducer({ topic: ZSTD.topic, compressionType: "ZSTD" })).send(ZSTD.text);
  return await run({ serviceUrl, webSocketUrl, adminUrl, closedPort: held.localPort as number });
}

async function resultsOf(...command: string[]): Promise<Results> {
  // workerd keeps running after an uncaught exception while a connection is open.
  const output = await outputOf("timeout", ["180", ...command], folder, { DENO_NO_UPDATE_CHECK: "1" });
  const [, json] = /^results: (.*)$/m.exec(output) ?? [];
  if (json === undefined) throw new Error(output);
  return JSON.parse(json);
}

export function inProcess(...command: string[]): Promise<Results> {
  return withCluster((addresses) => resultsOf(...command, "in-process.js", JSON.stringify(addresses)));
}

/** @param date The compatibility date, which decides whether a worker has the globals of Node. */
export function inWorkerd(program: string, date: string): Promise<Results> {
  return withCluster((addresses) => {
    const config = `using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (services = [
  (name = "internet", network = (allow = ["local"])),
  (name = "main", worker = (
    modules = [(name = "worker.js", esModule = embed "worker.js")],
    compatibilityDate = "${date}",
    bindings = [(name = "addresses", json = ${JSON.stringify(JSON.stringify(addresses))})],
  )),
]);`;
    writeFileSync(join(folder, "workerd.capnp"), config);
    return resultsOf(program, "test", "workerd.capnp");
  });
}

/** Keeps a page open until it has posted its results. */
type Visit = (url: string, posted: Promise<Results>, addresses: Addresses) => Promise<Results>;

/** @param scripts The `script-src` of the page's content security policy. */
export function inPage(visit: Visit, scripts = "'self' 'wasm-unsafe-eval'"): Promise<Results> {
  let post: (results: Results) => void;
  const posted = new Promise<Results>((resolve) => {
    post = resolve;
  });
  const serve = async (request: Request): Promise<Response> => {
    const { pathname } = new URL(request.url);
    if (pathname === "/results") post(await request.json());
    const file = join(site, pathname);
    if (extname(file) === "" || !existsSync(file)) return new Response(null, { status: 204 });
    const type = extname(file) === ".html" ? "text/html" : "text/javascript";
    return new Response(readFileSync(file), {
      headers: { "content-type": type, "content-security-policy": `script-src ${scripts}` },
    });
  };
  return withCluster(
    (addresses) =>
      visit(`${addresses.adminUrl}/index.html#${encodeURIComponent(JSON.stringify(addresses))}`, posted, addresses),
    serve,
  );
}

export const chromium: Visit = async (url, posted) => {
  await using browser = await launchChromium();
  await (await browser.newPage()).goto(url);
  return await posted;
};

/** Playwright can drive only its own build of Firefox, so the system's one is started with the URL. */
export const firefox: Visit = async (url, posted, { closedPort }) => {
  // The proxy keeps Firefox's own requests on this machine. Those of the page go to loopback, and bypass it.
  const proxy = {
    type: 1,
    http: "127.0.0.1",
    http_port: closedPort,
    ssl: "127.0.0.1",
    ssl_port: closedPort,
    failover_direct: false,
    allow_bypass: false,
  };
  const lines = Object.entries(proxy).map(
    ([name, value]) => `user_pref("network.proxy.${name}", ${JSON.stringify(value)});`,
  );
  const profile = newProject({ "user.js": [...lines, 'user_pref("network.dns.disabled", true);'].join("\n") });
  const browser = startProgram(
    process.env.FIREFOX ?? "firefox-esr",
    ["--headless", "--no-remote", "--profile", profile, url],
    { env: { HOME: profile }, output: "ignore", errors: "ignore" },
  );
  const ended = browser.exit.then((code) => ({
    uncaught: `Firefox ended with ${code}. Install firefox-esr, or set FIREFOX to its path`,
  }));
  const results = await Promise.race([posted, ended]);
  await browser.stop();
  return results;
};
