import type { Mutation } from "./mutation.ts";

const MANAGED_LEDGER = "packages/server/src/managed-ledger";
const TIERED_LEDGERS = `${MANAGED_LEDGER}/tiered/tiered-ledgers.ts`;

/** Known ways to break tiered storage. */
export const OFFLOAD_MUTATIONS: readonly Mutation[] = [
  {
    name: "offload: complete before the data is written",
    breaks: "a ledger is marked as offloaded before its objects exist",
    of: "offload",
    seedsMax: 20,
    edits: [
      {
        file: `${MANAGED_LEDGER}/tiered/ledger-copy.ts`,
        from: "  await store(ledgerId, record(false));\n",
        to: "  await store(ledgerId, record(true));\n",
      },
    ],
  },
  {
    name: "offload: ignore the deletion lag",
    breaks: "the bookies delete all offloaded ledgers as soon as the first one is due",
    of: "offload",
    seedsMax: 20,
    edits: [
      {
        file: TIERED_LEDGERS,
        from: "      if (!isPastLag(slot, settings(), clock.now())) continue;\n",
        to: "      if (settings().deletionLagMs < 0) continue;\n",
      },
    ],
  },
  {
    name: "offload: keep interrupted copies",
    breaks: "the objects of an interrupted offload are never deleted",
    of: "offload",
    seedsMax: 20,
    edits: [
      {
        file: TIERED_LEDGERS,
        from: "if (offload !== undefined) await discardCopy(this.#options, ledgerId, offload).catch(() => undefined);",
        to: "if (offload !== undefined) await Promise.resolve(ledgerId);",
      },
      {
        file: TIERED_LEDGERS,
        from: "        if (slot.offload !== undefined) await discardCopy(this.#options, ledgerId, slot.offload);\n",
        to: "",
      },
    ],
  },
  {
    name: "offload: keep the objects of deleted topics",
    breaks: "the objects of a deleted topic are never deleted",
    of: "offload",
    seedsMax: 20,
    edits: [
      {
        file: `${MANAGED_LEDGER}/log-managed-ledger.ts`,
        from: "      await this.tiered.discard(this.list.slots);\n",
        to: "",
      },
    ],
  },
];
