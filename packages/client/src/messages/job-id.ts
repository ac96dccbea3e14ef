// A job's id is `<stamp>-<ledger>-<entry>`. The stamp alone identifies the job: positions start again in another cluster, and
// the broker's answer to a repeated send has none. The position only tells where to look.
import { murmur3Hash } from "@pulsewire/protocol";
import type { ChunkPlace } from "./message-id.ts";

const ID = /^([0-9a-z]{15,})(?:-(\d+)-(\d+))?$/;

/** What the sender and the worker of a job both know of its entry. */
export interface JobOrigin {
  readonly producerName: string;
  readonly sequenceId: number | bigint;
  readonly publishTime: number;
}

export interface ParsedJobId {
  readonly stamp: string;
  /** Where the job was first stored, if its sender has learnt that. */
  readonly place: ChunkPlace | undefined;
}

export function jobIdAt(
  { ledgerId, entryId, batchIndex }: ChunkPlace & { readonly batchIndex: number },
  { producerName, sequenceId, publishTime }: JobOrigin,
): string {
  const sender = murmur3Hash(`${producerName} ${sequenceId} ${batchIndex}`);
  const stamp = publishTime.toString(36).padStart(9, "0") + sender.toString(36).padStart(6, "0");
  return ledgerId < 0 || entryId < 0 ? stamp : `${stamp}-${ledgerId}-${entryId}`;
}

/** Returns the parts of a job's id, or `undefined` for another text. Two ids with one stamp name the same job. */
export function parseJobId(id: string): ParsedJobId | undefined {
  const [, stamp, ledgerId, entryId] = ID.exec(id) ?? [];
  if (stamp === undefined) return undefined;
  return {
    stamp,
    place: ledgerId === undefined ? undefined : { ledgerId: Number(ledgerId), entryId: Number(entryId) },
  };
}
