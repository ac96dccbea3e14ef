import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { type DefaultTheme, defineConfig } from "vitepress";
import { checkAnchors } from "./check-anchors.ts";
import { longNames } from "./long-names.ts";
import { mermaidBlocks } from "./mermaid-blocks.ts";
import { playgroundServer, writePlayground } from "./playground.ts";
import { repositoryLinks } from "./repository-links.ts";
import { search } from "./search.ts";

const docs = join(import.meta.dirname, "..");
const icon = readFileSync(join(docs, "..", "packages", "console", "src", "ui", "icon.svg"), "utf8");
const apiSidebar = join(docs, "reference", "api", "typedoc-sidebar.json");

/**
 * Returns the sidebars of the API reference, from the list that typedoc writes before the site is built. Each lists all
 * entry points, but the exports of only one, because every page contains its whole sidebar.
 */
function apiSidebars(): DefaultTheme.SidebarMulti {
  const entries: DefaultTheme.SidebarItem[] = existsSync(apiSidebar)
    ? JSON.parse(readFileSync(apiSidebar, "utf8"))
    : [];
  const sidebarAt = (path: string): DefaultTheme.SidebarItem[] => [
    { text: "All guides", link: "/start" },
    {
      text: "API",
      items: entries.map(({ text, link, items }) => (link === path ? { text, link, items } : { text, link })),
    },
  ];
  const paths = ["/reference/api/", ...entries.flatMap(({ link }) => link ?? [])];
  return Object.fromEntries(paths.map((path) => [path, sidebarAt(path)]));
}

/** Creates sidebar entries from `[title, file name]` pairs. */
function pages(folder: string, entries: readonly (readonly [string, string])[]): DefaultTheme.SidebarItem[] {
  return entries.map(([text, page]) => ({ text, link: posix.join("/", folder, page) }));
}

const sidebar: DefaultTheme.SidebarItem[] = [
  { text: "Start in five minutes", link: "/start" },
  { text: "How a message is processed", link: "/concepts/messaging" },
  {
    text: "Applications",
    items: pages("guides", [
      ["A typed service", "services"],
      ["Local development", "local-development"],
      ["Job queues", "job-queues"],
      ["Schemas", "schemas"],
      ["Connecting", "connecting"],
      ["Deploying", "deploying"],
      ["Graceful shutdown", "graceful-shutdown"],
      ["Sending", "sending"],
      ["Consuming", "consuming"],
      ["Transactions", "transactions"],
      ["Outbox and projection", "databases"],
      ["Types from a topic", "schema-types"],
      ["Live pages", "live-pages"],
      ["RxJS", "rxjs"],
      ["NestJS", "nestjs"],
      ["Producers and receive", "client"],
      ["Move from pulsar-client", "migrating-from-pulsar-client"],
      ["Troubleshooting", "troubleshooting"],
    ]),
  },
  {
    text: "Tests",
    items: pages("guides", [
      ["Testing your application", "testing"],
      ["Pitfalls", "pitfalls"],
      ["Faults", "faults"],
      ["Finding delivery bugs", "explore"],
      ["CI and containers", "ci"],
      ["Test set-ups and MSW", "test-setups"],
      ["Testing from other languages", "testing-other-languages"],
    ]),
  },
  {
    text: "Operation",
    collapsed: true,
    items: pages("guides", [
      ["The terminal", "terminal"],
      ["The web console", "console"],
      ["Administration", "admin"],
      ["Capacity", "capacity"],
      ["The server", "server"],
      ["Durability", "durability"],
      ["Authentication and permissions", "security"],
      ["Monitoring", "monitoring"],
      ["Several brokers", "load-balancing"],
      ["Storage and recovery", "storage"],
      ["Tiered storage", "tiered-storage"],
      ["Geo-replication", "geo-replication"],
      ["Scalable topics", "scalable-topics"],
      ["Shadow topics", "shadow-topics"],
      ["Moving to a Pulsar cluster", "moving-out"],
    ]),
  },
  {
    text: "Concepts",
    collapsed: true,
    items: pages("concepts", [
      ["Inside a cluster", "cluster"],
      ["Architecture of Pulsewire", "architecture"],
    ]),
  },
  {
    text: "Labs",
    collapsed: true,
    items: pages("labs", [
      ["Failures to try", "overview"],
      ["The life of an entry", "life-of-an-entry"],
      ["Zombie broker", "zombie-broker"],
      ["Metadata store degraded", "metadata-degraded"],
      ["Storage pinned by one message", "storage-pinned"],
      ["Acknowledgements lost in a crash", "ack-holes"],
      ["Too few writable bookies", "too-few-bookies"],
      ["Replication lag", "replication-lag"],
      ["Slow bookie", "slow-bookie"],
    ]),
  },
  {
    text: "Client reference",
    collapsed: true,
    items: pages("reference", [
      ["Features", "features"],
      ["Options", "client-options"],
      ["Errors", "errors"],
      ["Guarantees", "guarantees"],
      ["Producers", "producers"],
      ["Positions and gaps", "positions"],
      ["Delivery and retries", "delivery"],
      ["Outages and slow calls", "outages"],
      ["Connections", "connections"],
      ["Logs, health and telemetry", "observability"],
      ["Schema values", "schema-values"],
      ["Payloads", "payloads"],
      ["NestJS transport", "nestjs"],
      ["Differences from pulsar-client", "pulsar-client"],
      ["Platforms", "platforms"],
      ["Pulsar versions", "pulsar-versions"],
    ]),
  },
  {
    text: "Tools reference",
    collapsed: true,
    items: pages("reference", [
      ["Test kit", "test-kit"],
      ["Seed files", "seed-files"],
      ["Control API", "control-api"],
      ["Commands", "commands"],
      ["Admin command", "admin-command"],
      ["Schema command", "schema-command"],
      ["Apply command", "apply-command"],
      ["Move command", "move"],
      ["Public gateway", "public-gateway"],
      ["Web console", "console"],
      ["Filters", "filters"],
      ["JSON lines", "json-lines"],
    ]),
  },
  {
    text: "Server reference",
    collapsed: true,
    items: [
      { text: "Differences from Pulsar", link: "/unsupported" },
      ...pages("reference", [
        ["Settings", "settings"],
        ["Policies", "policies"],
        ["Authentication", "authentication"],
        ["Storage", "storage"],
        ["Replication", "replication"],
        ["Schema registry", "schema-registry"],
        ["Scalable topics", "scalable-topics"],
        ["Container image", "image"],
        ["Admin REST API", "admin-rest"],
        ["JSON WebSocket API", "json-websocket"],
        ["Binary protocol", "protocol"],
      ]),
    ],
  },
  {
    text: "Releases",
    collapsed: true,
    items: pages("reference", [
      ["Upgrading", "upgrading"],
      ["Older releases", "older-releases"],
      ["Changelog", "changelog"],
      ["Versions", "versioning"],
      ["Benchmarks", "benchmarks"],
    ]),
  },
];

export default defineConfig({
  title: "Pulsewire",
  description: "Apache Pulsar for TypeScript: a client without a native addon, and a whole cluster for your tests",
  lang: "en",
  head: [["link", { rel: "icon", href: `data:image/svg+xml,${encodeURIComponent(icon)}` }]],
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
    },
  },
  vite: { plugins: [playgroundServer()] },
  async buildEnd({ outDir }) {
    await writePlayground(join(outDir, "playground"));
    checkAnchors(outDir);
  },
  themeConfig: {
    search: { provider: "local", options: search },
    outline: [2, 3],
    nav: [
      { text: "Start", link: "/start" },
      { text: "Guides", link: "/guides/services", activeMatch: "/guides/" },
      // The playground is not a page of VitePress, whose router leaves links with a target to the browser.
      { text: "Playground", link: "/playground/", target: "_self" },
      { text: "API", link: "/reference/api/", activeMatch: "/reference/api/" },
    ],
    sidebar: { "/": sidebar, ...apiSidebars() },
    footer: { message: "Apache License 2.0" },
  },
});
