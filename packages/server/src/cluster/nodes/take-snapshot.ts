import type { Clock } from "@pulsewire/runtime";
import { MemoryLedgerStorage, type SeenEntries } from "../../bookkeeper/index.ts";
import type { Broker } from "../../broker/broker.ts";
import { PersistentTopic } from "../../broker/topic/persistent-topic.ts";
import type { MetadataService } from "../../metadata/index.ts";
import { ClusterSnapshot } from "../snapshot/cluster-snapshot.ts";
import type { OffloadedObjects } from "../snapshot/offloaded-objects.ts";
import { SnapshotError } from "../snapshot/snapshot-error.ts";
import type { BookieNode } from "./storage-nodes.ts";

/** The parts of a cluster that a snapshot needs. */
interface SnapshotSource {
  clusterName: string;
  pulsarVersion: string;
  clock: Clock;
  brokers: readonly { broker: Broker }[];
  bookies: readonly BookieNode[];
  metadata: MetadataService;
  offloadedObjects: OffloadedObjects;
}

/**
 * Takes a snapshot. First stores all acknowledgements, which the brokers otherwise do once a second. Then copies all
 * bookies and the metadata in one turn of the event loop. The result is what a power failure would leave behind on
 * durable disks, so a new cluster recovers from it without losing a confirmed message.
 */
export async function takeSnapshot(source: SnapshotSource): Promise<ClusterSnapshot> {
  const { clusterName, pulsarVersion, clock, brokers, bookies, metadata } = source;
  if (!bookies.every(({ bookie }) => bookie.storage instanceof MemoryLedgerStorage)) {
    throw new SnapshotError(
      "NotAllowed",
      "a cluster with a data directory has no snapshots; copy it with pulsewire backup",
    );
  }
  await Promise.all(brokers.map(({ broker }) => storeAcknowledgements(broker)));
  const takenAtMs = clock.now();
  const seen: SeenEntries = new Map();
  // Do not await anything between these three lines. The images would otherwise belong to different moments.
  const images = bookies.map(
    async ({ id, bookie }) => [id, await (bookie.storage as MemoryLedgerStorage).image(seen)] as const,
  );
  const image = metadata.image();
  const [stored] = await Promise.all([Promise.all(images), source.offloadedObjects.copyTo(image, takenAtMs)]);
  return new ClusterSnapshot({ clusterName, pulsarVersion, takenAtMs, metadata: image, bookies: new Map(stored) });
}

async function storeAcknowledgements({ topics }: Broker): Promise<void> {
  for (const topic of topics.loaded.values()) {
    if (!(topic instanceof PersistentTopic)) continue;
    const cursors = [...topic.ledger.cursors.values()].filter(({ durable }) => durable);
    // Ignore a failure. The topic is then closing, which stores the acknowledgements too, or another broker owns it.
    await Promise.allSettled(cursors.map((cursor) => cursor.flush()));
  }
}
