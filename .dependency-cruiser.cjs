// Checks the imports between folders, as described in ARCHITECTURE.md.
const server = "^packages/server/src";

/** Tests and their helpers can import everything. */
const tests = ["\\.test\\.ts$", "-fixture\\.ts$", "^packages/client/src/testing/"];

/** Folders of the server in the order in which a message passes them. Each can import itself and later ones. */
const path = [
  "listeners",
  "broker/connection",
  "broker/scalable",
  "broker/topic",
  "broker/subscription",
  "managed-ledger",
  "offload",
  "bookkeeper/client",
  "bookkeeper/wire",
];

/** Folders of the consumer, from the application to the wire. Each can import itself and later ones. */
const consuming = ["handling", "subscription", "partition", "options"];

/** Returns the rules that forbid each of the `folders` in `root` to import an earlier one. */
const backwards = (root, folders) =>
  folders.flatMap((room, i) =>
    folders.slice(0, i).map((earlier) => ({
      name: `${room} must not import ${earlier}`.replaceAll("/", "-"),
      severity: "error",
      from: { path: `${root}/${room}/`, pathNot: tests },
      to: { path: `${root}/${earlier}/` },
    })),
  );

module.exports = {
  forbidden: [
    ...backwards(server, path),
    ...backwards("^packages/client/src/consuming", consuming),
    {
      name: "no-circular",
      comment: "Imports of types count too. Move what both files need to a file of its own.",
      severity: "error",
      from: {},
      to: { circular: true },
    },
    {
      name: "protocol-is-pure",
      comment: "The protocol only converts bytes and commands.",
      severity: "error",
      from: { path: "^protocol/src" },
      to: { path: "^(packages|test)/" },
    },
    {
      name: "explain-and-capacity-are-independent",
      comment: "They only calculate, so the server, the command line and the console can share them.",
      severity: "error",
      from: { path: "^packages/(explain|capacity)/src", pathNot: tests },
      to: { path: "^(protocol|packages/(client|server|simulator|runtime)|test)/" },
    },
    {
      name: "runtime-is-independent",
      severity: "error",
      from: { path: "^packages/runtime/src" },
      to: { path: "^(protocol|packages/(client|server|simulator)|test)/" },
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
          // The API of the official client contains Buffers and file paths.
          "^packages/client/src/compat/platform\\.ts$",
          ...tests,
          "/scripts/",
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
          "^packages/client/src/(admin/)?(index|browser)\\.ts$",
          "^packages/client/src/compat/client\\.ts$",
          `${server}/cluster/`,
          `${server}/regions/`,
          `${server}/testing/(platform|msw-browser|page-runtime)\\.ts$`,
          `${server}/cli`,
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
      name: "server-must-not-import-client",
      severity: "error",
      // The testing kit and the labs include a client, and regions are connected by clients.
      from: { path: server, pathNot: [`${server}/cli`, `${server}/(testing|regions|labs)/`, ...tests] },
      to: { path: "^packages/client/" },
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
      name: "bookkeeper-client-must-not-import-bookie",
      severity: "error",
      from: { path: `${server}/bookkeeper/client/`, pathNot: tests },
      to: { path: `${server}/bookkeeper/bookie/` },
    },
    {
      name: "bookie-must-not-import-bookkeeper-client",
      severity: "error",
      from: { path: `${server}/bookkeeper/bookie/`, pathNot: tests },
      to: { path: `${server}/bookkeeper/client/` },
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
      from: { path: "^packages/console/src" },
      to: { path: "^(protocol/|packages/(server|runtime|simulator)/)" },
    },
    { name: "no-unresolvable", severity: "error", from: {}, to: { couldNotResolve: true } },
    {
      name: "no-undeclared-dependency",
      severity: "error",
      from: { path: "^(protocol|packages)/", pathNot: [...tests, "/scripts/", "^packages/console/"] },
      // Peer dependencies are declared too, although they are installed only for the tests. The named libraries are bundled.
      to: {
        pathNot: "node_modules/(long|jose|apache-md5|js-yaml|dot-properties)/",
        dependencyTypes: ["npm-no-pkg", "npm-unknown", "npm-dev"],
        dependencyTypesNot: ["npm-peer", "npm-optional"],
      },
    },
  ],
  options: {
    doNotFollow: { path: ["node_modules", "/gen/"] },
    tsPreCompilationDeps: true,
    tsConfig: { fileName: "tsconfig.json" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["source", "import", "node", "default"] },
  },
};
