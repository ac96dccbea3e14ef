import { join } from "node:path";
import { build } from "esbuild";

/** Bundles a script named `page.ts`, given by its path from this folder. Returns a handler that serves it at `/page`. */
export async function servePage(entry: string): Promise<(request: Request) => Promise<Response>> {
  const result = await build({
    entryPoints: [join(import.meta.dirname, entry)],
    outdir: "/",
    bundle: true,
    splitting: true,
    format: "esm",
    platform: "browser",
    target: "es2022",
    conditions: ["source"],
    // These modules are only imported by files that a page never loads.
    external: ["node:*"],
    write: false,
    logLevel: "warning",
  });
  const scripts = new Map(result.outputFiles.map(({ path, text }) => [path, text]));
  return async (request: Request): Promise<Response> => {
    const { pathname } = new URL(request.url);
    const script = scripts.get(pathname);
    if (script !== undefined) return new Response(script, { headers: { "content-type": "text/javascript" } });
    if (pathname !== "/page") return new Response("not found", { status: 404 });
    const html = `<!doctype html><title>page</title><script type="module" src="${pathname}.js"></script>`;
    return new Response(html, { headers: { "content-type": "text/html; charset=utf-8" } });
  };
}
