import { defineConfig, type UserConfigFnObject } from "vite";

/** The cluster that `npm run dev` shows. */
const target = process.env.ADMIN_URL ?? "http://localhost:8080";

const config: UserConfigFnObject = defineConfig(({ command }) => ({
  // Relative URLs also work below the path of a reverse proxy.
  base: command === "build" ? "./" : "/console/",
  // Use the sources of the client, so that it does not have to be built first.
  resolve: { conditions: ["source", "browser", "module", "development|production"] },
  oxc: { jsx: { runtime: "automatic" } },
  build: {
    target: "es2022",
    // The server allows only its own scripts and styles, not those in the page or in `data:` URLs.
    assetsInlineLimit: 0,
    // The list of all scripts, for `loadConsole`.
    manifest: "manifest.json",
    modulePreload: { polyfill: false },
    reportCompressedSize: false,
    rolldownOptions: {
      onwarn: (warning, warn) => {
        // Libraries mark modules for frameworks that also render on a server.
        if (warning.code !== "MODULE_LEVEL_DIRECTIVE") warn(warning);
      },
    },
  },
  server: {
    proxy: {
      "/admin": { target },
      "/lookup": { target },
      "/control": { target },
      "/metrics": { target },
      "/ws": { target, ws: true },
    },
  },
}));

export default config;
