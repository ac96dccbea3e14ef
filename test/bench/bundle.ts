import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { bundle, root } from "../support/bundle.ts";

/** Bundled programs, as they ship. */
export interface Bundles {
  cli: string;
  cliBytes: number;
  client: string;
  officialApi: string;
  startCluster: string;
  cloneCluster: string;
  simulatedSeconds: string;
  transactions: string;
  compaction: string;
  replication: string;
  offload: string;
  growth: string;
  piles: string;
  avro: string;
  service: string;
  explore: string;
  sweep: string;
  pitfalls: string;
  remove(): Promise<void>;
}

/** Bundles the programs into a folder of the repository. */
export async function makeBundles(): Promise<Bundles> {
  const cache = join(root, ".cache");
  await mkdir(cache, { recursive: true });
  const folder = await mkdtemp(join(cache, "bench-"));
  const make = async (entry: string): Promise<{ outfile: string; bytes: number }> => {
    const outfile = join(folder, basename(entry).replace(/ts$/, "mjs"));
    return { outfile, bytes: await bundle({ entry, outfile }) };
  };
  const { outfile: cli, bytes: cliBytes } = await make("packages/server/src/cli.ts");
  const { outfile: client } = await make("test/bench/programs/pulsewire-client.ts");
  const { outfile: officialApi } = await make("test/bench/programs/official-api.ts");
  const { outfile: startCluster } = await make("test/bench/programs/start-cluster.ts");
  const { outfile: cloneCluster } = await make("test/bench/programs/clone-cluster.ts");
  const { outfile: simulatedSeconds } = await make("test/bench/programs/simulated-seconds.ts");
  const { outfile: transactions } = await make("test/bench/programs/transactions.ts");
  const { outfile: compaction } = await make("test/bench/programs/compaction.ts");
  const { outfile: replication } = await make("test/bench/programs/replication.ts");
  const { outfile: offload } = await make("test/bench/programs/offload.ts");
  const { outfile: growth } = await make("test/bench/programs/growth.ts");
  const { outfile: piles } = await make("test/bench/programs/piles.ts");
  const { outfile: service } = await make("test/bench/programs/service.ts");
  const { outfile: avro } = await make("test/bench/programs/avro.ts");
  const { outfile: sweep } = await make("test/bench/programs/sweep.ts");
  const { outfile: explore } = await make("test/bench/programs/explore.ts");
  const { outfile: pitfalls } = await make("test/bench/programs/pitfalls.ts");
  const remove = (): Promise<void> => rm(folder, { recursive: true });
  return {
    ...{ cli, cliBytes, client, startCluster, cloneCluster, simulatedSeconds, transactions, compaction, replication },
    ...{ offload, growth, piles, avro, service, explore, sweep, pitfalls, officialApi, remove },
  };
}
