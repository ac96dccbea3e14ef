import type { ClusterView } from "./cluster-view.ts";
import type { SchemaPlan } from "./schema-plan.ts";
import type { PlannedCluster } from "./steps.ts";
import type { Wanted } from "./wanted-modules.ts";

/** What the parts of one plan share. */
export interface Planning extends PlannedCluster {
  readonly wanted: Wanted;
  readonly view: ClusterView;
  readonly schemas: SchemaPlan;
  /** The topics that this run has created. They are still new if a later step has failed. */
  readonly created: ReadonlySet<string>;
  readonly nowMs: number;
}
