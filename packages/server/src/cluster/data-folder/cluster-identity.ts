import { ownerOf } from "../../bookkeeper/bookie/disk/cookie.ts";
import type { MetadataStore } from "../../metadata/index.ts";
import { INSTANCE_KEY } from "./metadata-end.ts";

const ORIGIN_KEY = "/ledgers/ORIGIN";
const NAME_KEY = "/ledgers/CLUSTER";

/** The ids by which the files of a data directory name their cluster. */
export interface ClusterIdentity {
  /** A restored cluster gets a new one. */
  readonly instance: string;
  /** The instance that first named itself in entry logs. A restore keeps it, as it keeps those logs. */
  readonly origin: string;
  /** The name in `FORMAT`, from which a repair can write that file again. */
  readonly name: string;
}

/** Returns the identity in the metadata. The instance is empty before the first start, and the name up to 0.2.0. */
export async function readIdentity(session: MetadataStore): Promise<ClusterIdentity> {
  const instance = await textAt(session, INSTANCE_KEY);
  return { instance, origin: (await textAt(session, ORIGIN_KEY)) || instance, name: await textAt(session, NAME_KEY) };
}

/** Stores an identity, which must happen before a file names it. */
export async function writeIdentity(
  session: MetadataStore,
  { instance, origin, name }: ClusterIdentity,
): Promise<void> {
  const texts = Object.entries({ [INSTANCE_KEY]: instance, [ORIGIN_KEY]: origin, [NAME_KEY]: name });
  await Promise.all(
    texts.map(async ([key, text]) => {
      if ((await textAt(session, key)) !== text) await session.put(key, new TextEncoder().encode(text));
    }),
  );
}

async function textAt(session: MetadataStore, key: string): Promise<string> {
  return new TextDecoder().decode((await session.get(key))?.value);
}

/** Returns the owners that a bookie's files name. */
export function ownersOf(bookie: string, { instance, origin }: ClusterIdentity): { owner: string; logOwner: string } {
  return { owner: ownerOf({ bookie, instance }), logOwner: ownerOf({ bookie, origin }) };
}
