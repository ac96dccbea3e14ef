import type { Filter } from "@pulsewire/workbench/filter/filter";
import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { useEffect, useState } from "react";
import { useCluster } from "../cluster/access/cluster-context.tsx";
import { EMPTY_FEED, type FeedState, MessageFeed } from "../cluster/messages/message-feed.ts";
import type { Reading } from "./start-choice.tsx";

export interface FeedQuery {
  readonly topic: TopicRef;
  readonly matches: Filter;
  readonly reading: Reading;
  readonly isPaused: boolean;
}

/** Reads a topic while the component is shown. A paused feed keeps what it has read. */
export function useFeed({ topic, matches, reading, isPaused }: FeedQuery): FeedState {
  const cluster = useCluster();
  const [state, setState] = useState<FeedState>(EMPTY_FEED);
  const { name } = topic;
  // biome-ignore lint/correctness/useExhaustiveDependencies: Another start or filter empties the list.
  useEffect(() => setState(EMPTY_FEED), [reading, matches]);
  // biome-ignore lint/correctness/useExhaustiveDependencies: The name identifies the topic.
  useEffect(() => {
    if (isPaused || "mistake" in reading) return;
    const feed = new MessageFeed(cluster, { topic, matches, ...reading, onChange: setState });
    return () => feed.close();
  }, [cluster, name, matches, reading, isPaused]);
  return state;
}
