import type { TargetOptions } from "../target/target-options.ts";

/** The options of `pulsewire queues` and its commands. */
export interface QueuesOptions extends TargetOptions {
  readonly filter?: string;
  readonly id?: readonly string[];
  readonly count?: number;
  readonly group?: true;
  readonly json?: true;
  readonly yes?: true;
}
