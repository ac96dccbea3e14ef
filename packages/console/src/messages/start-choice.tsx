import { readMessage } from "@pulsewire/workbench/messages/read-message";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { parseId } from "@pulsewire/workbench/messages/written-id";
import { parseTime } from "@pulsewire/workbench/times";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useMemo } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { useAnswer } from "../cluster/access/use-answer.ts";
import { useSettled } from "../cluster/access/use-settled.ts";
import type { FeedStart } from "../cluster/messages/feed-start.ts";
import type { FeedOptions } from "../cluster/messages/message-feed.ts";
import { useTopic } from "../cluster/topics/use-topic.ts";
import { partitionChoices } from "../topics/partition-choice.tsx";
import { Select } from "../ui/fields.tsx";
import { useViewState, type ViewState } from "../views/view-state.tsx";

type Chosen = Pick<FeedOptions, "start" | "partition" | "after">;

/** What to read, or why the user's input cannot be used. */
export type Reading = Chosen | { readonly mistake: string };

const STARTS = { newest: "Newest", oldest: "Oldest", at: "From a time or id", compacted: "Compacted" } as const;

/** Returns the start and the partition that the URL selects, and the fields that change them. */
export function useStart(topic: TopicRef, entriesBack: number): { reading: Reading; choice: ReactNode } {
  const cluster = useCluster();
  const partitions = useTopic(topic).data?.partitions ?? 0;
  const [kind, setKind] = useViewState("start", "newest");
  const [at, setAt] = useViewState("at");
  const [partition, setPartition] = useViewState("partition");
  const [after, setAfter] = useViewState("after");
  const settled = useSettled(at, 400).trim();
  // A text such as 14:18 is an id if the topic has that message, and otherwise a time.
  const isUnclear = kind === "at" && parseId(settled, true) !== undefined && parseTime(settled, 0) !== undefined;
  const { data: storedId } = useAnswer(
    ["stored id", topic.name, settled],
    async () => (await readMessage(cluster, topic, settled).catch(() => undefined))?.id ?? "",
    { enabled: isUnclear, isPrivate: true },
  );
  const idText = kind !== "at" ? "" : isUnclear ? storedId : settled;
  const reading = useMemo((): Reading => {
    if (idText === undefined) return { mistake: "Loading …" };
    const id = parseId(idText, partitions > 0);
    const named = partitions === 0 ? "" : (id?.partition ?? -1) === -1 ? partition : `${id?.partition}`;
    if (named !== "" && !(/^\d+$/.test(named) && Number(named) < partitions)) {
      return { mistake: `The topic has no partition ${named}` };
    }
    const only = named === "" ? undefined : Number(named);
    const from = (start: FeedStart): Reading => ({ start, partition: only, after: after.split(",").filter(Boolean) });
    if (kind === "oldest" || kind === "compacted") return from({ kind });
    if (kind !== "at") return from({ kind: "newest", entriesBack });
    if (id !== undefined) {
      if (partitions > 0 && named === "") return { mistake: "Choose the partition of this id" };
      return from({ kind: "id", place: id });
    }
    const timeMs = parseTime(settled, cluster.earlierNow());
    if (timeMs !== undefined) return from({ kind: "time", timeMs });
    return { mistake: "Enter a time such as 10m, 12:00 or 2026-12-20 12:00, or an id such as 15:204" };
  }, [kind, settled, idText, after, partition, partitions, entriesBack, cluster]);
  const anew = (change: (text: string) => void) => (text: string) => {
    setAfter("");
    change(text);
  };
  const choices = [["", "All partitions"] as const, ...partitionChoices(partitions)];
  const choice = (
    <>
      {topic.isPersistent && (
        <Select label="Start" value={kind} onChange={anew(setKind)} choices={Object.entries(STARTS)} />
      )}
      {kind === "at" && (
        <input
          aria-label="Time or id"
          placeholder="10m, a time or 15:204"
          value={at}
          onChange={({ target }) => anew(setAt)(target.value)}
        />
      )}
      {isUnclear && <span className="soft">{storedId ? "An id. For a time, add the date." : "A time of today"}</span>}
      {partitions > 0 && <Select label="Partition" value={partition} onChange={setPartition} choices={choices} />}
    </>
  );
  return { reading, choice };
}

/** Returns what changes in the URL for the page after a list. It continues at a position in each partition. */
export function nextPage({ start, after }: Chosen, listed: readonly SeenMessage[]): ViewState {
  const ids = [...after, ...listed.map(({ id }) => id)];
  const lastIds = new Map(ids.map((id) => [parseId(id, true)?.partition, id])).values();
  // A duration would mean a later time on the next page.
  return { after: [...lastIds].join(), ...(start.kind === "time" && { at: new Date(start.timeMs).toISOString() }) };
}
