import type { NodeId } from "@pulsewire/runtime";
import { type EntryRange, unionOf } from "../wire/entry-ranges.ts";
import type { LedgerCopy } from "../wire/ledger-copy.ts";
import { BookKeeperError } from "./bookkeeper-error.ts";
import { type LedgerMetadata, lastFragment } from "./ledger-metadata.ts";
import type { LedgerMetadataStore, VersionedLedgerMetadata } from "./ledger-metadata-store.ts";
import { hasLoss, judgeLedger, type LedgerVerdict } from "./ledger-verdict.ts";

/** Number of entries per request. */
const BATCH_ENTRIES = 500;
/** Number of missing entries in a row after which the search for the last entries of an open ledger ends. */
const GAP_MAX = { usual: 8, thorough: 1000 } as const;

export interface Inspector {
  /** Returns what a bookie has of a range of entries, or undefined if it cannot tell. */
  inspect(bookie: NodeId, ledgerId: number, range: EntryRange): Promise<LedgerCopy | undefined>;
}

/**
 * The entries to judge: a range of confirmed ones, those from the last confirmed one on, or all of them. `thorough` also
 * searches far beyond a gap.
 */
export type SurveyScope = EntryRange | "end" | "all" | "thorough";

export interface LedgerSurvey extends VersionedLedgerMetadata {
  readonly verdict: LedgerVerdict;
  /** `unknown` if a bookie that could have the missing entries did not answer, or if they may have moved. */
  readonly outcome: "readable" | "loss" | "unknown";
}

/** Asks running bookies for their copies of a ledger, and judges them. Returns undefined if the ledger is deleted. */
export async function surveyLedger(
  inspector: Inspector,
  store: LedgerMetadataStore,
  ledgerId: number,
  scope: SurveyScope,
): Promise<LedgerSurvey | undefined> {
  try {
    const ledger = await store.read(ledgerId);
    const copies = new Copies(inspector, ledger);
    const judged = await copies.judge(scope);
    const verdict = { ...judged, lacking: new Map([...judged.lacking].filter(([bookie]) => copies.has(bookie))) };
    if (!hasLoss(verdict)) return { ...ledger, verdict, outcome: "readable" };
    const isCertain = copies.isComplete && (await store.read(ledgerId)).version === ledger.version;
    return { ...ledger, verdict, outcome: isCertain ? "loss" : "unknown" };
  } catch (error) {
    if (error instanceof BookKeeperError && error.code === "NoSuchLedger") return undefined;
    throw error;
  }
}

/** Collects the copies of the bookies that answer every request. */
class Copies {
  isComplete = true;
  readonly #inspector: Inspector;
  readonly #ledger: VersionedLedgerMetadata;
  readonly #copies = new Map<NodeId, LedgerCopy>();

  constructor(inspector: Inspector, ledger: VersionedLedgerMetadata) {
    this.#inspector = inspector;
    this.#ledger = ledger;
  }

  has(bookie: NodeId): boolean {
    return this.#copies.has(bookie);
  }

  async judge(scope: SurveyScope): Promise<LedgerVerdict> {
    const { metadata } = this.#ledger;
    // Ask for the LACs first. A writer can continue, and later LACs would cover entries that were not there yet.
    await this.#ask(new Set(metadata.fragments.flatMap(({ bookies }) => bookies)), [0, -1]);
    const lacs = Array.from(this.#copies.values(), ({ lac }) => lac);
    const confirmed = metadata.lastEntryId ?? Math.max(lastFragment(metadata).firstEntryId - 1, ...lacs);
    const [first, last] = typeof scope === "object" ? scope : [scope === "end" ? Math.max(0, confirmed) : 0, confirmed];
    const part: LedgerMetadata = {
      ...metadata,
      ...(typeof scope === "object" && { state: "CLOSED", lastEntryId: last }),
      givenUp: unionOf([[0, first - 1], ...(metadata.givenUp ?? [])]),
    };
    await this.#read(first, last);
    if (part.state === "CLOSED") return judgeLedger(part, this.#copies);
    const gapMax = scope === "thorough" ? GAP_MAX.thorough : GAP_MAX.usual;
    let next = last + 1;
    for (let end = last + gapMax; next <= end;) {
      await this.#read(next, end);
      next = end + 1;
      const found = Math.max(...Array.from(this.#copies.values(), ({ intact }) => intact.at(-1)?.[1] ?? -1));
      // Take longer steps each time, to overtake a writer.
      end = found + gapMax < next ? end : found + gapMax + (found - last);
    }
    return judgeLedger(part, this.#copies);
  }

  async #read(first: number, last: number): Promise<void> {
    for (let from = first; from <= last; from += BATCH_ENTRIES) {
      await this.#ask(this.#copies.keys(), [from, Math.min(last, from + BATCH_ENTRIES - 1)]);
    }
  }

  async #ask(bookies: Iterable<NodeId>, range: EntryRange): Promise<void> {
    const asking = Array.from(bookies, async (bookie) => {
      const copy = await this.#inspector.inspect(bookie, this.#ledger.ledgerId, range);
      this.isComplete &&= copy !== undefined;
      if (copy === undefined) this.#copies.delete(bookie);
      else this.#copies.set(bookie, joined(this.#copies.get(bookie) ?? copy, copy));
    });
    await Promise.all(asking);
  }
}

function joined(before: LedgerCopy, next: LedgerCopy): LedgerCopy {
  return {
    intact: unionOf([...before.intact, ...next.intact]),
    damaged: unionOf([...before.damaged, ...next.damaged]),
    isInLimbo: before.isInLimbo || next.isInLimbo,
    lac: before.lac,
  };
}
