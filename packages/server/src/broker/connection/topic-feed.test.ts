import { ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import type { TopicListEvent } from "../resources/topic-list.ts";
import { TopicFeed, type TopicListUpdate } from "./topic-feed.ts";

const NAMESPACE = "public/default";
const everything = { namespace: NAMESPACE, pattern: ".*", matches: () => true };

function start(list: () => Promise<string[]>): {
  feed: TopicFeed;
  clock: ManualClock;
  emit: (type: TopicListEvent["type"], topic: string) => void;
  watching: () => boolean;
} {
  const clock = new ManualClock();
  let listener: ((event: TopicListEvent) => void) | undefined;
  const feed = new TopicFeed({
    clock,
    list,
    watch: (_namespace, onEvent) => {
      listener = onEvent;
      return {
        [Symbol.dispose]: () => {
          listener = undefined;
        },
      };
    },
    onError: (error) => expect(error).toBeUndefined(),
  });
  return { feed, clock, emit: (type, topic) => listener?.({ type, topic }), watching: () => listener !== undefined };
}

describe("a topic feed", () => {
  it("notifies all watchers of a pattern until they are released", async () => {
    let lists = 0;
    const { feed, clock, emit, watching } = start(async () => {
      lists++;
      return ["a"];
    });
    const received: TopicListUpdate[][] = [[], []];
    const watches = await Promise.all(
      received.map((updates) => feed.watch(everything, (update) => updates.push(update))),
    );
    expect(lists).toBe(1);
    emit("created", "b");
    await clock.settle();
    watches[0]?.release();
    emit("deleted", "a");
    await clock.settle();
    expect(received.map((updates) => updates.map((u) => [u.newTopics, u.deletedTopics]))).toEqual([
      [[["b"], []]],
      [
        [["b"], []],
        [[], ["a"]],
      ],
    ]);
    expect(watches[1]?.list.topics).toEqual(["b"]);
    watches[1]?.release();
    expect(watching()).toBe(false);
  });

  it("includes changes that happen while the list loads", async () => {
    const read = Promise.withResolvers<string[]>();
    const { feed, clock, emit } = start(() => read.promise);
    const watching = feed.watch(everything, () => expect.unreachable());
    emit("created", "new");
    emit("deleted", "old");
    await clock.settle();
    read.resolve(["old", "kept"]);
    expect((await watching).list.topics).toEqual(["kept", "new"]);
  });

  it("combines concurrent changes into one update", async () => {
    const { feed, clock, emit } = start(async () => []);
    const updates: TopicListUpdate[] = [];
    await feed.watch(everything, (update) => updates.push(update));
    emit("created", "first");
    for (const topic of ["a", "b", "deleted"]) emit("created", topic);
    emit("deleted", "deleted");
    await clock.settle();
    expect(updates.map((u) => u.newTopics)).toEqual([["first"], ["a", "b"]]);
  });
});
