import type { ClusterView } from "./cluster-view.ts";
import type { SchemaPlan } from "./schema-plan.ts";
import type { PlannedCluster } from "./steps.ts";
import type { Wanted } from "./wanted-modules.ts";

/** What the parts of one plan share. */
export interface Planning extends PlannedCluster {
  readonly wanted: Wanted;
  readonly view: ClusterView;
  readonly schemas: SchemaPlan;
  readonly nowMs: number;
}
