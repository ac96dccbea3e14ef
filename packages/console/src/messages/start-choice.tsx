import { parseId } from "@pulsewire/workbench/messages/written-id";
import { parseTime } from "@pulsewire/workbench/times";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useMemo } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useSettled } from "../cluster/access/use-settled.ts";
import type { FeedStart } from "../cluster/messages/feed-start.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";
import { partitionChoices } from "../topics/partition-choice.tsx";
import { Select } from "../ui/fields.tsx";
import { useViewState } from "../views/view-state.tsx";

/** What to read, or why the user's input cannot be used. */
export type Reading =
  { readonly start: FeedStart; readonly partition: number | undefined } | { readonly mistake: string };

const STARTS = { newest: "Newest", oldest: "Oldest", at: "From a time or id", compacted: "Compacted" } as const;

/** Returns the start and the partition that the URL selects, and the fields that change them. */
export function useStart(topic: TopicRef, entriesBack: number): { reading: Reading; choice: ReactNode } {
  const cluster = useCluster();
  const partitions = useTopic(topic).data?.partitions ?? 0;
  const [kind, setKind] = useViewState("start", "newest");
  const [at, setAt] = useViewState("at");
  const [partition, setPartition] = useViewState("partition");
  const settled = useSettled(at, 400).trim();
  const reading = useMemo((): Reading => {
    const id = kind === "at" ? parseId(settled, partitions > 0) : undefined;
    const named = partitions === 0 ? "" : (id?.partition ?? -1) === -1 ? partition : `${id?.partition}`;
    if (named !== "" && !(/^\d+$/.test(named) && Number(named) < partitions)) {
      return { mistake: `The topic has no partition ${named}` };
    }
    const from = (start: FeedStart): Reading => ({ start, partition: named === "" ? undefined : Number(named) });
    if (kind === "oldest" || kind === "compacted") return from({ kind });
    if (kind !== "at") return from({ kind: "newest", entriesBack });
    if (id !== undefined) {
      if (partitions > 0 && named === "") return { mistake: "Choose the partition of this id" };
      const { ledgerId, entryId, batchIndex = -1 } = id;
      return from({ kind: "id", place: { ledgerId, entryId, batchIndex } });
    }
    const timeMs = parseTime(settled, cluster.earlierNow());
    if (timeMs !== undefined) return from({ kind: "time", timeMs });
    return { mistake: "Enter a time such as 10m or 2026-12-20T12:00, or an id such as 15:204" };
  }, [kind, settled, partition, partitions, entriesBack, cluster]);
  const choices = [["", "All partitions"] as const, ...partitionChoices(partitions)];
  const choice = (
    <>
      {topic.isPersistent && <Select label="Start" value={kind} onChange={setKind} choices={Object.entries(STARTS)} />}
      {kind === "at" && (
        <input
          aria-label="Time or id"
          placeholder="10m, a date or 15:204"
          value={at}
          onChange={({ target }) => setAt(target.value)}
        />
      )}
      {partitions > 0 && <Select label="Partition" value={partition} onChange={setPartition} choices={choices} />}
    </>
  );
  return { reading, choice };
}
