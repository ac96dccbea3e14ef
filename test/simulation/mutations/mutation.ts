import type { Edit } from "../../support/edited-program.ts";
import type { What } from "../run-options.ts";

/** A known defect that the simulation must find. */
export interface Mutation {
  name: string;
  /** The effect of the defect. */
  breaks: string;
  edits: readonly Edit[];
  of: What;
  /** The seed at which the search starts, for a defect that few seeds find. Default 1. */
  firstSeed?: number;
  /** Number of seeds that must find the defect. */
  seedsMax: number;
}
