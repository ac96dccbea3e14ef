// Checks the imports between folders, as described in ARCHITECTURE.md.
const { readdirSync } = require("node:fs");
const { join } = require("node:path");
const layers = require("./scripts/layers.cjs");

const server = "^packages/server/src";
const jsonApi = `${server}/listeners/json-websocket/`;
const consuming = "^packages/client/src/consuming";
const tools = "^packages/tools/src";

/** Tests and their helpers can import everything. */
const tests = ["\\.test\\.ts$", "-fixture\\.ts$", "^packages/client/src/testing/"];

/** Returns the rules that let each folder in `parent` import only those in later rows. Throws if one has no row. */
function rulesOf([parent, rows]) {
  const names = rows.map((row) => row.split(" "));
  for (const entry of readdirSync(join(__dirname, parent), { withFileTypes: true })) {
    if (!entry.isDirectory() || names.flat().includes(entry.name)) continue;
    throw new Error(`${parent}/${entry.name} has no layer; add it to scripts/layers.cjs`);
  }
  const pathOf = (name) => (name === "." ? `^${parent}/[^/]+$` : `^${parent}/${name}/`);
  return names.flatMap((row, i) =>
    row.flatMap((name) => {
      const forbidden = names.slice(0, i + 1).flatMap((above) => above.filter((other) => other !== name));
      if (forbidden.length === 0) return [];
      return {
        name: "imports-go-down",
        comment:
          "See scripts/layers.cjs. Move what is shared downwards, or let the lower folder declare what it needs.",
        severity: "error",
        from: { path: pathOf(name), pathNot: tests },
        to: { path: forbidden.map(pathOf) },
      };
    }),
  );
}

module.exports = {
  forbidden: [
    ...Object.entries(layers).flatMap(rulesOf),
    {
      name: "no-circular",
      comment: "Imports of types count too. Move what both files need to a file of its own.",
      severity: "error",
      from: {},
      to: { circular: true },
    },
    {
      name: "the-engine-is-closed",
      comment: "Only the engine knows loans and their stages. Use the verbs of engine/way-in.ts.",
      severity: "error",
      // `consumer-engine.ts` composes the engine.
      from: { pathNot: `${consuming}/(engine/|consumer-engine\\.ts$)` },
      to: { path: `${consuming}/engine/`, pathNot: "/(way-in|awaiting-calls)\\.ts$" },
    },
    {
      name: "ways-in-only-translate",
      comment: "A way in uses the public interfaces and engine/way-in.ts.",
      severity: "error",
      from: { path: [`${consuming}/handling/`, "^packages/client/src/(rxjs|nestjs|compat)/", server], pathNot: tests },
      to: { path: `${consuming}/`, pathNot: `${consuming}/(options/|handling/|engine/way-in\\.ts$)` },
    },
    {
      name: "protocol-is-pure",
      comment: "The protocol only converts bytes and commands.",
      severity: "error",
      from: { path: "^protocol/src" },
      to: { path: "^(packages|test)/" },
    },
    {
      name: "schemas-are-independent",
      comment: "They only convert values, so every package can share them.",
      severity: "error",
      from: { path: "^packages/schemas/src", pathNot: tests },
      to: { path: "^(protocol|packages|test)/", pathNot: "^packages/(schemas/|runtime/src/index\\.ts$)" },
    },
    {
      name: "explain-and-capacity-are-independent",
      comment: "They only calculate, so the server, the command line and the console can share them.",
      severity: "error",
      from: { path: "^packages/(explain|capacity)/src", pathNot: tests },
      to: {
        path: "^(protocol|packages/(client|server|simulator|runtime)|test)/",
        pathNot: ["^protocol/src/(position|queues|rest-paths)\\.ts$", "^packages/runtime/src/kit/units\\.ts$"],
      },
    },
    {
      name: "runtime-is-independent",
      severity: "error",
      from: { path: "^packages/runtime/src" },
      // Checksums and compression share the assembler for WebAssembly.
      to: { path: "^(protocol|packages/(client|server|simulator)|test)/", pathNot: "^protocol/src/wasm-code\\.ts$" },
    },
    {
      name: "platform-only-in-adapters",
      comment: "Only runtime/src/node and the command line import node:* modules. Use a port elsewhere.",
      severity: "error",
      from: {
        path: "^(protocol|packages)/",
        pathNot: [
          "^packages/runtime/src/node/",
          `${server}/cli`,
          tools,
          // The API of the official client contains Buffers and file paths.
          "^packages/client/src/compat/platform\\.ts$",
          ...tests,
          "/scripts/",
          "^protocol/example/",
        ],
      },
      to: { dependencyTypes: ["core"] },
    },
    {
      name: "adapters-only-at-the-edge",
      severity: "error",
      from: {
        path: "^packages/",
        pathNot: [
          "^packages/runtime/",
          // The entry points of the client select the platform.
          "^packages/client/src/(admin/|rxjs/)?(index|browser)\\.ts$",
          "^packages/client/src/compat/client\\.ts$",
          `${server}/(cluster|start)/`,
          `${server}/regions/`,
          `${server}/testing/(platform|msw|msw-browser|page-runtime)\\.ts$`,
          `${server}/cli`,
          tools,
          ...tests,
        ],
      },
      to: { path: "^packages/runtime/src/(node|web)/" },
    },
    {
      name: "client-must-not-import-server",
      severity: "error",
      from: { path: "^packages/client/src" },
      to: { path: server },
    },
    {
      name: "tools-must-not-import-server",
      comment: "The tools work with any cluster. Their tests that need ours are in test/commands/tools.",
      severity: "error",
      from: { path: tools },
      to: { path: "^(packages/(server|simulator|console)|test)/" },
    },
    {
      name: "tools-only-in-the-command-line",
      severity: "error",
      // Regions authenticate with the same plugins as the commands.
      from: { path: "^packages/", pathNot: [tools, `${server}/cli`, `${server}/regions/remote-credentials\\.ts$`] },
      to: { path: tools },
    },
    {
      name: "server-must-not-import-client",
      severity: "error",
      // The testing kit and the labs include a client, and regions are connected by clients.
      from: { path: server, pathNot: [`${server}/cli`, `${server}/(testing|regions|labs)/`, jsonApi, ...tests] },
      to: { path: "^packages/client/" },
    },
    {
      name: "json-api-uses-the-embedded-client",
      comment: "The server contains only this entry. The others need the client's package, which is optional.",
      severity: "error",
      from: { path: jsonApi, pathNot: tests },
      to: { path: "^packages/client/", pathNot: "/src/embedded\\.ts$", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "json-api-loads-on-demand",
      comment: "It contains the client, which would slow down every start.",
      severity: "error",
      from: { path: server, pathNot: [jsonApi, ...tests] },
      to: { path: jsonApi, dynamic: false },
    },
    {
      name: "simulator-only-in-tests",
      severity: "error",
      from: { path: "^packages/(client|server|runtime)/src", pathNot: [...tests, `${server}/testing/`] },
      to: { path: "^packages/simulator/" },
    },
    {
      name: "only-managed-ledgers-use-bookkeeper",
      severity: "error",
      from: {
        path: server,
        // The entry point only exports error classes. Labs look at the bookies of a ledger.
        pathNot: [
          `${server}/(managed-ledger|offload|bookkeeper|cluster|admin|metrics|labs)/`,
          `${server}/index\\.ts$`,
          ...tests,
        ],
      },
      to: { path: `${server}/bookkeeper/` },
    },
    {
      name: "console-uses-the-cluster-in-one-folder",
      comment: "Components ask through the functions in packages/console/src/cluster, which recover from errors.",
      severity: "error",
      from: { path: "^packages/console/src", pathNot: ["^packages/console/src/cluster/", ...tests] },
      to: { path: "^packages/client/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "console-is-a-client",
      severity: "error",
      from: { path: "^packages/(console|workbench)/src", pathNot: tests },
      // These helpers for bytes and text use no port, and give the same results as on the command line.
      to: {
        path: "^(protocol/(?!src/(letters|position|queues|reserved-names|rest-paths|topic-name)\\.ts$)|packages/(server|runtime|simulator)/)",
        pathNot: "/kit/(base64|decode-text|hex|joined|nearest-name|units)\\.ts$",
      },
    },
    {
      name: "no-unresolvable",
      severity: "error",
      from: {},
      // Only `npm run suites -- mutants` installs Stryker, and msw exports its module for browsers to no program for Node.
      to: { couldNotResolve: true, pathNot: "^(@stryker-mutator/|msw/browser$)" },
    },
    {
      name: "no-undeclared-dependency",
      severity: "error",
      from: {
        path: "^(protocol|packages)/",
        pathNot: [...tests, "/scripts/", "^packages/console/", "^protocol/example/"],
      },
      // Peer dependencies are declared too, although they are installed only for the tests. The named libraries are bundled.
      to: {
        pathNot:
          "node_modules/(@bufbuild/protobuf|hono|jose|apache-md5|unix-crypt-td-js|node-forge|js-yaml|commander|cross-spawn)/",
        dependencyTypes: ["npm-no-pkg", "npm-unknown", "npm-dev"],
        dependencyTypesNot: ["npm-peer", "npm-optional"],
      },
    },
  ],
  options: {
    doNotFollow: { path: ["node_modules", "/gen/"] },
    // These projects install their own packages.
    exclude: "^test/packaging/hosts/projects/",
    tsPreCompilationDeps: true,
    tsConfig: { fileName: "tsconfig.json" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["source", "import", "node", "default"] },
  },
};
