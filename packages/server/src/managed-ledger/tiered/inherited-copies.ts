import type { MetadataStore } from "../../metadata/metadata-store.ts";
import { decodeList } from "../ledger-lists.ts";
import { encodeJson, type LedgerRecord, MANAGED_LEDGERS_KEY } from "../managed-ledger-record.ts";
import { DISCARDED_KEY } from "./discarded-copies.ts";

/**
 * Leaves all copies in tiered storage that restored metadata names to the cluster that has written them. The restored
 * cluster then reads their objects, but never deletes them. Must be called before a broker uses the metadata.
 */
export async function inheritCopies(metadata: MetadataStore): Promise<void> {
  const discarded = await metadata.children(DISCARDED_KEY);
  await Promise.all(discarded.map((name) => metadata.delete(`${DISCARDED_KEY}/${name}`)));
  await markBelow(metadata, MANAGED_LEDGERS_KEY);
}

async function markBelow(metadata: MetadataStore, key: string): Promise<void> {
  const found = await metadata.get(key);
  const stored = found && decodeList(found.value);
  if (stored?.ledgers?.some(({ offload }) => offload !== undefined)) {
    await metadata.put(key, encodeJson({ ...stored, ledgers: stored.ledgers.map(marked) }));
  }
  await Promise.all((await metadata.children(key)).map((name) => markBelow(metadata, `${key}/${name}`)));
}

function marked(ledger: LedgerRecord): LedgerRecord {
  return ledger.offload === undefined ? ledger : { ...ledger, offload: { ...ledger.offload, isInherited: true } };
}
