import type { Filter } from "@pulsewire/workbench/filter/filter";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useEffect, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { EMPTY_FEED, type FeedState, MessageFeed } from "../cluster/messages/message-feed.ts";

export interface FeedQuery {
  readonly topic: TopicRef;
  readonly matches: Filter;
  readonly entriesBack: number;
  readonly isPaused: boolean;
}

/** Reads a topic while the component is shown. A paused feed keeps what it has read. */
export function useFeed({ topic, matches, entriesBack, isPaused }: FeedQuery): FeedState {
  const cluster = useCluster();
  const [state, setState] = useState<FeedState>(EMPTY_FEED);
  const { name } = topic;
  // biome-ignore lint/correctness/useExhaustiveDependencies: The name identifies the topic.
  useEffect(() => {
    if (isPaused) return;
    const feed = new MessageFeed(cluster, { topic, matches, entriesBack, onChange: setState });
    return () => feed.close();
  }, [cluster, name, matches, entriesBack, isPaused]);
  return state;
}
