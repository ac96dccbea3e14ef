// Compares the decisions of our schema registry with those of a real broker, for generated histories of schemas.
// To play all of them, run `TEST_ALL=1 npm run suites -- interop real -t registry`. `TEST_SEED=N` selects the first seed.
import { startCluster } from "@pulsewire/server";
import { expect, it } from "vitest";
import type { ServerAddress } from "../../support/process.ts";
import { runsAll, wholeNumberIn } from "../../support/suite-options.ts";
import { compare } from "./compare.ts";
import { Registry } from "./play.ts";

const FIRST_SEED = wholeNumberIn("TEST_SEED", 1);
const HISTORIES = runsAll ? 1000 : 40;

export function testRegistry(broker: () => ServerAddress): void {
  it(`decides as Pulsar does in ${HISTORIES} histories from seed ${FIRST_SEED}`, async () => {
    await using cluster = await startCluster();
    await using pulsar = await Registry.open(broker());
    await using ours = await Registry.open(cluster);
    const seeds = Array.from({ length: HISTORIES }, (_, i) => FIRST_SEED + i);
    const { answers, differences } = await compare(pulsar, ours, seeds);
    expect(differences).toEqual([]);
    expect([...answers.keys()]).toEqual(
      expect.arrayContaining(["producer version", "producer rejected", "consumer subscribed", "upload status 409"]),
    );
  });
}
