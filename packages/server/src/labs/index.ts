import { ackHoles } from "./ack-holes.ts";
import { lifeOfAnEntry } from "./life-of-an-entry.ts";
import { metadataDegraded } from "./metadata-degraded.ts";
import { replicationLag } from "./replication-lag.ts";
import type { Lab } from "./run-lab.ts";
import { slowBookie } from "./slow-bookie.ts";
import { storagePinned } from "./storage-pinned.ts";
import { tooFewBookies } from "./too-few-bookies.ts";
import { zombieBroker } from "./zombie-broker.ts";

export { describeStep } from "./describe-step.ts";
export { drawGraph } from "./draw-graph.ts";
export type { Lab, LabReport } from "./run-lab.ts";

/** All labs, in the order in which `pulsewire lab` lists them. */
export const LABS: readonly Lab[] = [
  lifeOfAnEntry,
  zombieBroker,
  metadataDegraded,
  storagePinned,
  ackHoles,
  tooFewBookies,
  replicationLag,
  slowBookie,
];
