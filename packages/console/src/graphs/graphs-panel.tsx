import type { TopicRef } from "@pulsewire/workbench/topics/topic-name";
import type { ReactNode } from "react";
import { ratesOf } from "../cluster/topics/history.ts";
import { type TopicSample, useTopic } from "../cluster/topics/use-topic.ts";
import { useWriteLatency } from "../cluster/topics/write-latency.ts";
import { Graph, secondsOf } from "../ui/graph.tsx";
import { Loaded } from "../ui/loaded.tsx";

/** The rates, the backlog and the size of a topic over the last ten minutes that the page has seen. */
export function GraphsPanel({ topic }: { topic: TopicRef }): ReactNode {
  return (
    <Loaded answer={useTopic(topic)} what={`The topic ${topic.localName}`}>
      {({ history }) => <Graphs topic={topic} history={history} />}
    </Loaded>
  );
}

function Graphs({ topic, history }: { topic: TopicRef; history: readonly TopicSample[] }): ReactNode {
  const { data: latencies = [] } = useWriteLatency(topic);
  const times = history.map(secondsOf);
  const later = times.slice(1);
  return (
    <>
      <Graph
        title="Messages per second"
        times={later}
        lines={[
          { title: "In", color: "--c1", values: ratesOf(history, (s) => s.received) },
          { title: "Out", color: "--c2", values: ratesOf(history, (s) => s.delivered) },
        ]}
      />
      {latencies.length > 0 && (
        <Graph
          title="Milliseconds to store a message, average of the last minute"
          times={latencies.map(secondsOf)}
          lines={[{ title: "ms", color: "--c2", values: latencies.map(({ averageMs }) => averageMs) }]}
        />
      )}
      <Graph
        title="Backlog"
        times={times}
        lines={[{ title: "Unacknowledged entries", color: "--warn", values: history.map((s) => s.backlog) }]}
      />
      <Graph
        title="Stored kilobytes"
        times={times}
        lines={[{ title: "kB", color: "--c3", values: history.map((s) => s.storedBytes / 1000) }]}
      />
    </>
  );
}
