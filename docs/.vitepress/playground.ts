import type { Plugin } from "vitepress";
import { servePlayground } from "../playground/serve.mjs";

/** Loads the build from its own place. VitePress would otherwise bundle it with the configuration, and change its paths. */
const loadBuild = () => import(new URL("../playground/build.mjs", import.meta.url).href);

export async function writePlayground(folder: string): Promise<void> {
  await (await loadBuild()).writePlayground(folder);
}

/** Serves the playground under `npm run docs`, and builds it again whenever its page is loaded. */
export function playgroundServer(): Plugin {
  return {
    name: "playground",
    // Vite would otherwise search the HTML files of the playground for dependencies.
    config: () => ({ optimizeDeps: { entries: [] } }),
    configureServer({ config, middlewares }) {
      const base = `${config.base}playground/`;
      let files: Promise<Map<string, string>> | undefined;
      middlewares.use((request, response, next) => {
        const [path = ""] = (request.url ?? "").split("?");
        if (`${path}/` === base) return response.writeHead(302, { location: base }).end();
        if (!path.startsWith(base)) return next();
        if (files === undefined || path === base) files = loadBuild().then((build) => build.buildPlayground());
        files.then((built) => servePlayground(built, base)(request, response, next), next);
      });
    },
  };
}
