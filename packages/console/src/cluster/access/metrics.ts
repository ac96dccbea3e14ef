import type { Cluster } from "./cluster.ts";

/** The metrics of large clusters are not read further than this, in characters. */
const METRICS_MAX = 8_000_000;

/** Returns the metrics as Prometheus text, which is empty if the cluster does not serve them. */
export async function readMetrics(cluster: Cluster, signal: AbortSignal): Promise<string> {
  const response = await cluster.get("/metrics/", signal);
  if (!response.ok || response.body === null) return "";
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  while (text.length < METRICS_MAX) {
    const { done, value } = await reader.read();
    if (done) return text;
    text += value;
  }
  await reader.cancel();
  return text;
}
