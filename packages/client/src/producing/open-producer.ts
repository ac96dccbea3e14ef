import type { ClientContext } from "../context/client-context.ts";
import { unlessRetryable } from "../context/latest-schema.ts";
import { fetchSchema } from "../context/retry.ts";
import { loaded } from "../kit/loaded.ts";
import { ProducerStatsRecorder } from "../observability/producer-stats.ts";
import { negotiatorOf, writerFor } from "../schema/negotiator.ts";
import type { ResolvedProducerOptions } from "./options/producer-options.ts";
import type { ProducerPartitions } from "./producer-partitions.ts";
import { countPartitions, TopicPartitions } from "./topic-partitions.ts";
import { TopicProducer } from "./topic-producer.ts";

/** Opens the producers of a scalable topic's segments. Rejects with a `PulsarError`. */
export type OpenSegments = (
  context: ClientContext,
  options: ResolvedProducerOptions,
  stats: ProducerStatsRecorder,
) => Promise<ProducerPartitions>;

/** Opens a producer for a topic and all its partitions. Rejects with a `PulsarError`. */
export async function openProducer(
  context: ClientContext,
  asked: ResolvedProducerOptions,
  openSegments: OpenSegments,
  onClosed: (producer: TopicProducer) => void,
): Promise<TopicProducer> {
  // Only a page that sends jobs loads their code.
  const topics =
    asked.jobWindowMs !== undefined
      ? (await loaded(context.runtime, import("./queue-topics.ts"))).QueueTopics
      : TopicPartitions;
  // An automatic schema adapts to the topic's schema.
  const adapts = asked.schema?.bind !== undefined;
  const fetched =
    adapts || negotiatorOf(asked.schema)
      ? fetchSchema(context, asked.topic.toString(), undefined, undefined, asked.messages.onAttemptFailed)
      : undefined;
  // Counting can create the topic, so it waits if a missing schema can still end the call.
  const counting = fetched && !adapts && !asked.topic.scalable ? countPartitions(context, asked) : undefined;
  const [registered, count] = fetched
    ? await Promise.all([adapts ? fetched : fetched.catch(unlessRetryable), counting])
    : [];
  const options = fetched ? { ...asked, schema: writerFor(asked.schema, registered) } : asked;
  const stats = new ProducerStatsRecorder(context.runtime.clock.monotonicMs());
  const partitions = options.topic.scalable
    ? await openSegments(context, options, stats)
    : await topics.open(context, options, stats, count);
  return new TopicProducer(context, options, partitions, stats, registered, onClosed);
}
