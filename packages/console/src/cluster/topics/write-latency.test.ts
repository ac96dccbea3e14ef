import { parseTopic } from "@pulsewire/workbench/topics/topic-name";
import { expect, test } from "vitest";
import { writeLatencyIn } from "./write-latency.ts";

const metrics = [
  'pulsar_storage_write_latency_sum{cluster="c",topic="persistent://public/default/a"} 3000',
  'pulsar_storage_write_latency_count{cluster="c",topic="persistent://public/default/a"} 2',
  'pulsar_storage_write_latency_sum{topic="persistent://public/default/b-partition-0"} 1e+3',
  'pulsar_storage_write_latency_sum{topic="persistent://public/default/b-partition-1"} 5000',
  'pulsar_storage_write_latency_count{topic="persistent://public/default/b-partition-0"} 1',
  'pulsar_storage_write_latency_count{topic="persistent://public/default/b-partition-1"} 1',
  'pulsar_storage_write_latency_count{topic="persistent://public/default/c"} 0',
].join("\n");

test("averages the time to store entries over all partitions", () => {
  const latencies = ["a", "b", "c", "d"].map((name) => writeLatencyIn(metrics, parseTopic(name)!));
  expect(latencies).toEqual([1.5, 3, undefined, undefined]);
});
