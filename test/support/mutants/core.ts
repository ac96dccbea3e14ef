import { readdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "../bundle.ts";

const CLIENT = "packages/client/src";
const SERVER = "packages/server/src";
const RUNTIME = "packages/runtime/src";

/**
 * The code that can lose, repeat or reorder a message, and the rules that confine the pages of a public gateway. A path
 * selects the files of its folder that start with it.
 */
const AREAS: Record<string, readonly string[]> = {
  deduplication: [
    `${SERVER}/broker/topic/publishing/deduplication`,
    `${SERVER}/broker/topic/publishing/publisher.ts`,
    `${CLIENT}/producing/partition/sequence-ids.ts`,
    `${CLIENT}/producing/partition/send-queue.ts`,
    `${CLIENT}/producing/key-turns.ts`,
  ],
  dispatch: [`${SERVER}/broker/subscription/dispatch/`, `${SERVER}/broker/subscription/consumer.ts`],
  redelivery: [
    `${CLIENT}/consuming/engine/failure-policy.ts`,
    `${CLIENT}/consuming/engine/settling/failed-messages.ts`,
    `${CLIENT}/consuming/engine/loans/delivery-history.ts`,
    `${CLIENT}/consuming/options/redelivery-backoff.ts`,
    `${CLIENT}/consuming/partition/acknowledging/redelivery.ts`,
    `${CLIENT}/consuming/partition/acknowledging/delay-queue.ts`,
    `${CLIENT}/consuming/subscription/letters/`,
  ],
  cursors: [`${SERVER}/managed-ledger/cursor/`],
  ledgers: [
    `${SERVER}/bookkeeper/bookie/bookie.ts`,
    `${SERVER}/bookkeeper/client/ledger-writer.ts`,
    `${SERVER}/bookkeeper/client/pending-add.ts`,
    `${SERVER}/bookkeeper/client/ensemble-change.ts`,
    `${SERVER}/bookkeeper/client/ledger-recovery.ts`,
    `${SERVER}/managed-ledger/append-log.ts`,
    `${SERVER}/managed-ledger/ledger-recovery.ts`,
  ],
  journal: [`${SERVER}/bookkeeper/bookie/journal/`, `${SERVER}/bookkeeper/bookie/records/`],
  websocket: [
    `${SERVER}/listeners/binary-websocket.ts`,
    `${RUNTIME}/kit/frame-joiner.ts`,
    `${RUNTIME}/node/websocket-channel.ts`,
    "protocol/src/websocket-extension.ts",
  ],
  outages: [`${CLIENT}/consuming/engine/outages/outage-`, `${CLIENT}/errors/outage.ts`],
  "position-check": [
    `${CLIENT}/consuming/partition/position/position-check.ts`,
    `${CLIENT}/consuming/partition/position/look.ts`,
    `${CLIENT}/consuming/partition/position/reactions.ts`,
    `${CLIENT}/consuming/partition/position/reader-guard.ts`,
    `${CLIENT}/consuming/partition/position/durable-guard.ts`,
    `${CLIENT}/consuming/partition/position/jumps.ts`,
  ],
  shutdown: [`${CLIENT}/core/shutdown.ts`, `${CLIENT}/consuming/consumer-shutdown.ts`, `${CLIENT}/context/deadline.ts`],
  pages: [`${SERVER}/gateway/pages/`],
};

function sourcesAt(start: string): string[] {
  const folder = start.slice(0, start.lastIndexOf("/"));
  const sources = readdirSync(join(root, folder))
    .map((name) => `${folder}/${name}`)
    .filter((path) => path.startsWith(start) && /(?<!\.test|-fixture)\.ts$/.test(path));
  if (sources.length === 0) throw new Error(`No source file starts with ${start}`);
  return sources;
}

/** The area of each file of the core, by its path from the root of the repository. */
export const CORE: ReadonlyMap<string, string> = new Map(
  Object.entries(AREAS).flatMap(([area, starts]) => starts.flatMap(sourcesAt).map((file) => [file, area] as const)),
);
