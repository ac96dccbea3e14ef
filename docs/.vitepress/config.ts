import { readFileSync } from "node:fs";
import { join } from "node:path";
import { defineConfig } from "vitepress";
import { checkAnchors } from "./check-anchors.ts";
import { longNames } from "./long-names.ts";
import { mermaidBlocks } from "./mermaid-blocks.ts";
import { playgroundServer, writePlayground } from "./playground.ts";
import { repositoryLinks } from "./repository-links.ts";
import { search } from "./search.ts";
import { manualLink, sidebars } from "./sidebars.ts";
import { wideTables } from "./wide-tables.ts";

const docs = join(import.meta.dirname, "..");
const icon = readFileSync(join(docs, "..", "packages", "console", "src", "ui", "icon.svg"), "utf8");
const logo = `data:image/svg+xml,${encodeURIComponent(icon)}`;

export default defineConfig({
  title: "Pulsewire",
  description: "Apache Pulsar for TypeScript: a client without a native addon, and a whole cluster for your tests",
  lang: "en",
  head: [["link", { rel: "icon", href: logo }]],
  cleanUrls: true,
  // Otherwise every page contains the data of all sidebars.
  metaChunk: true,
  srcExclude: ["decisions/**", "playground/**", "README.md"],
  markdown: {
    config(md) {
      // Vue would drop a line break between code and a link.
      md.renderer.rules.softbreak = () => " ";
      longNames(md);
      mermaidBlocks(md);
      repositoryLinks(md);
      wideTables(md);
    },
  },
  vite: { plugins: [playgroundServer()] },
  async buildEnd({ outDir }) {
    await writePlayground(join(outDir, "playground"));
    checkAnchors(outDir);
  },
  themeConfig: {
    logo,
    search: { provider: "local", options: search },
    outline: [2, 3],
    nav: [
      manualLink,
      // The playground is not a page of VitePress, whose router leaves links with a target to the browser.
      { text: "Playground", link: "/playground/", target: "_self" },
      { text: "API", link: "/reference/api/", activeMatch: "/reference/api/" },
    ],
    sidebar: sidebars(),
    footer: { message: "Apache License 2.0" },
  },
});
