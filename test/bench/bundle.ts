import { mkdtemp, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { bundle, root } from "../support/bundle.ts";

/** Bundled programs, as they ship. */
export interface Bundles {
  cli: string;
  cliBytes: number;
  client: string;
  startCluster: string;
  cloneCluster: string;
  simulatedSeconds: string;
  growth: string;
  piles: string;
  remove(): Promise<void>;
}

/** Bundles the programs into a folder of the repository. */
export async function makeBundles(): Promise<Bundles> {
  const folder = await mkdtemp(join(root, ".cache", "bench-"));
  const make = async (entry: string): Promise<{ outfile: string; bytes: number }> => {
    const outfile = join(folder, basename(entry).replace(/ts$/, "mjs"));
    return { outfile, bytes: await bundle({ entry, outfile }) };
  };
  const { outfile: cli, bytes: cliBytes } = await make("packages/server/src/cli.ts");
  const { outfile: client } = await make("test/bench/programs/pulsewire-client.ts");
  const { outfile: startCluster } = await make("test/bench/programs/start-cluster.ts");
  const { outfile: cloneCluster } = await make("test/bench/programs/clone-cluster.ts");
  const { outfile: simulatedSeconds } = await make("test/bench/programs/simulated-seconds.ts");
  const { outfile: growth } = await make("test/bench/programs/growth.ts");
  const { outfile: piles } = await make("test/bench/programs/piles.ts");
  const remove = (): Promise<void> => rm(folder, { recursive: true });
  return { cli, cliBytes, client, startCluster, cloneCluster, simulatedSeconds, growth, piles, remove };
}
