import { startTestCluster } from "@pulsewire/server/msw";
import { adminOver, type ClusterLink, linkTo } from "../cluster-link.ts";
import { shop } from "../shop.ts";
import { Crew } from "./crew.ts";
import { Inspector } from "./inspector.ts";
import { Journeys } from "./journeys.ts";
import { NodeGroup } from "./node-group.ts";
import { Problem } from "./problem.ts";
import { Tally } from "./tally.ts";
import { Till } from "./till.ts";

/** A cluster, and the shop that uses it. */
export interface Demo {
  readonly link: ClusterLink;
  readonly tally: Tally;
  readonly journeys: Journeys;
  readonly till: Till;
  readonly crew: Crew;
  readonly inspector: Inspector;
  readonly brokers: NodeGroup;
  readonly bookies: NodeGroup;
}

/** Starts the cluster and the shop, which run until the page closes. */
export async function startDemo(): Promise<Demo> {
  const t = await startTestCluster({
    brokers: 2,
    bookies: 5,
    topics: shop.topics,
    settings: {
      // A browser can stop the page for minutes, which must not end the sessions of living nodes.
      metadataStoreSessionTimeoutMillis: 86_400_000,
      // Auto-recovery would remove a dead bookie from the console's grid before the visitor has seen it.
      lostBookieRecoveryDelay: 15,
      // The cluster keeps the orders of the last minutes for the console, and frees the memory of older ones.
      defaultRetentionTimeInMinutes: 3,
      defaultRetentionSizeInMB: 1,
      managedLedgerMaxEntriesPerLedger: 300,
      managedLedgerMinLedgerRolloverTimeMinutes: 0,
      managedLedgerCursorMaxEntriesPerLedger: 300,
    },
  });
  const { faults } = t.cluster;
  const client = t.createClient({ maxBackoffIntervalMs: 1000 });
  const brokers = new NodeGroup(
    t.cluster.brokers.map(({ urls }, i) => ({ id: urls.brokerId, faults: faults.broker(i) })),
    faults.metadata,
  );
  const bookies = new NodeGroup(
    t.cluster.bookies.map(({ id }) => ({ id, faults: faults.bookie(id) })),
    faults.metadata,
  );
  const link = linkTo(t, brokers, bookies);
  const tally = new Tally();
  const journeys = new Journeys();
  const till = new Till(client, tally, journeys, new Problem([brokers, bookies]));
  const crew = new Crew(client, tally, journeys, new Problem([brokers, bookies]));
  const cluster = { admin: adminOver(link, t), client: async () => client, messages: t.messages.bind(t) };
  const inspector = new Inspector(cluster, link, tally, journeys);
  await crew.adjust();
  void till.run();
  inspector.start();
  return { link, tally, journeys, till, crew, inspector, brokers, bookies };
}
