import { join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { bundle, root } from "../../support/bundle.ts";
import { ReleasedTree } from "./released-tree.ts";

/** Builds the client of a release from its sources, and loads it into this process. */
export async function releasedClient(release: string): Promise<typeof import("@pulsewire/client")> {
  using tree = ReleasedTree.extract(release, ".");
  tree.linkPackages();
  // Vitest leaves the files in node_modules to Node.
  const outfile = join(root, "node_modules/.cache/released-clients", `${release}.mjs`);
  await bundle({ entry: relative(root, join(tree.folder, "packages/client/src/index.ts")), outfile });
  return import(pathToFileURL(outfile).href);
}
