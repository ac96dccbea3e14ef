// Packs the packages and installs the client and the server in an empty project with scripts disabled. Then checks ES modules, CommonJS,
// types, the command line, the table of platforms, and pages bundled with esbuild and webpack. Also checks the
// installation from a git URL and with other package managers, peer dependencies, test runners and bundled applications.
import { join } from "node:path";
import { startCluster } from "@pulsewire/server";
import { afterAll, beforeAll, describe, it } from "vitest";
import { root } from "../support/bundle.ts";
import { outputOf } from "../support/process.ts";
import { forSuite, runsAll } from "../support/suite-options.ts";
import { pack, tarballOf } from "../support/tarballs.ts";
import { testApplications } from "./applications.ts";
import { testBuiltFiles } from "./built-files.ts";
import { servePages, testBundler, testPageSize } from "./bundlers.ts";
import { testClone } from "./clone.ts";
import { testDropIn } from "./drop-in.ts";
import { testEditor } from "./editor.ts";
import { testErrors } from "./errors.ts";
import { testGit, testTarballs } from "./installation.ts";
import { testJest } from "./jest.ts";
import { PEERS, project, removeProjects, tarballs } from "./kit.ts";
import { testLazyLoading } from "./lazy-loading.ts";
import { installProject } from "./locked-project.ts";
import { testNest } from "./nestjs.ts";
import { testPeers } from "./peers.ts";
import { testPlatforms } from "./platforms/table.ts";
import { testRunners } from "./runners/table.ts";
import { testRuntimes } from "./runtimes.ts";
import { testSize } from "./size.ts";
import { testTypes } from "./types.ts";

beforeAll(pack);
afterAll(removeProjects);

describe("installed with scripts disabled", () => {
  beforeAll(() => installProject([...PEERS, "@types/node@26", "@bufbuild/protobuf@2", "zod@4", "vite"]));
  // The compiler blocks this process, on a busy machine for longer than a broker's session lasts by default.
  const settings = { metadataStoreSessionTimeoutMillis: 600_000 };
  const cluster = forSuite(() => startCluster({ http: servePages, settings }));

  // `.ci/run` selects these by name, so they must not download anything without a fixed version.
  describe("with locked tools", () => {
    it("publint and attw report no problem", async () => {
      const program = (name: string): string => join(root, "node_modules", ".bin", name);
      for (const path of [...tarballs(), tarballOf("pulsar-client")]) {
        await Promise.all([
          outputOf(program("publint"), [path, "--strict"], root),
          outputOf(program("attw"), [path], root),
        ]);
      }
    });
    testSize();
    describe("types", testTypes);
    testEditor();
    testLazyLoading();
    testBuiltFiles();
    describe("errors", () => testErrors(cluster));
    describe("runtimes", () => testRuntimes(cluster));
    describe("esbuild", () => testBundler("esbuild", cluster));
    describe("page sizes", () => testPageSize(cluster));
    testApplications(() => project, "@pulsewire/");
  });

  testJest();
  describe("webpack", () => testBundler("webpack", cluster));
  describe("platforms", testPlatforms);
});

testTarballs();
describe("in place of pulsar-client", testDropIn);
describe("runners", testRunners);
testPeers();
testNest();
// The package manager installs the build tools and builds the packages again.
describe.runIf(runsAll)("git", testGit);
testClone();
