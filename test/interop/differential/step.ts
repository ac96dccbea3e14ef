import type { Packing } from "./walk.ts";

/** A message to send. Messages are known by their label, a number that a walk uses once. */
export interface Outgoing {
  readonly label: number;
  readonly key: string;
  /** Set with deduplication only. */
  readonly sequenceId?: number;
}

/** One thing that an application or an operator does. `copied` ids were serialised and read back. */
export type Step =
  | { readonly do: "produce"; readonly packing: Packing; readonly messages: readonly Outgoing[] }
  | { readonly do: "restart producer"; readonly packing: Packing }
  | {
      /** Produces and acknowledges in one transaction. */
      readonly do: "transaction";
      readonly packing: Packing;
      readonly messages: readonly Outgoing[];
      readonly labels: readonly number[];
      readonly commits: boolean;
    }
  | { readonly do: "acknowledge"; readonly labels: readonly number[]; readonly copied: boolean }
  | { readonly do: "acknowledge cumulatively"; readonly label: number; readonly copied: boolean }
  | { readonly do: "negatively acknowledge"; readonly labels: readonly number[]; readonly copied: boolean }
  | { readonly do: "redeliver"; readonly consumer: string }
  | { readonly do: "open consumer"; readonly consumer: string }
  | { readonly do: "close consumer"; readonly consumer: string }
  | { readonly do: "unload" }
  | { readonly do: "seek"; readonly to: Target; readonly copied: boolean }
  | { readonly do: "reset over REST"; readonly to: Target }
  | { readonly do: "skip all over REST" };

/** A message by its label, or an end of the topic. `latest` is behind the last message. */
export type Target = number | "earliest" | "latest" | "last message";
