import type { ConsumerPayloadOptions } from "../consuming/options/payload-options.ts";
import { PAYLOAD_OPTIONS } from "../consuming/options/payload-options.ts";
import { MessageId } from "../messages/message-id.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import { checkObject, knownOptions, trueOrFalse } from "../options/check-options.ts";
import { nameOf, type TopicToRead } from "../producing/options/topic-definition.ts";
import type { ReaderOptions } from "../reading/reader-options.ts";
import type { Schema } from "../schema/schema.ts";

/**
 * Options of `client.createTableView`.
 *
 * @typeParam T - the type of the values, from `schema` or the topic's definition
 * @typeParam Topic - the type of `topic`
 */
export interface TableViewOptions<T = Uint8Array, Topic = string> extends ConsumerPayloadOptions {
  /**
   * The topic to read, such as `prices` or `persistent://tenant/namespace/prices`. Includes all partitions. The result of
   * `defineTopic` also provides the schema.
   */
  topic: Topic;
  /** The schema that decodes the values. Without a schema, values are bytes. */
  schema?: Schema<never, T>;
  /** First part of the name of the view's subscription, shown in the statistics of the topic. Default `reader`. */
  subscriptionRolePrefix?: string;
  /** Number of messages to fetch ahead per partition. Default 1000. */
  receiverQueueSize?: number;
  /**
   * Whether to first read the compacted part of the topic, which contains only the last message of each key. Default
   * true for persistent topics.
   */
  readCompacted?: boolean;
  /** Interval in ms between checks for new partitions. 0 disables them. Default 60,000. */
  autoUpdatePartitionsIntervalMs?: number;
}

const TABLE_VIEW_OPTIONS: Readonly<Record<keyof TableViewOptions, true>> = {
  topic: true,
  schema: true,
  subscriptionRolePrefix: true,
  receiverQueueSize: true,
  readCompacted: true,
  autoUpdatePartitionsIntervalMs: true,
  ...PAYLOAD_OPTIONS,
};

/** Returns the options of the view's reader. Throws `InvalidConfigurationError` for an invalid option. */
export function tableViewReader<T>(o: TableViewOptions<T, TopicToRead<T>>): ReaderOptions<T, TopicToRead<T>> {
  checkObject(o, "createTableView needs options such as { topic }");
  knownOptions("a table view", o, TABLE_VIEW_OPTIONS);
  const { topic } = o;
  const name = parseTopic(nameOf(topic));
  const readCompacted = trueOrFalse("readCompacted", o.readCompacted, name.persistent);
  const reader: ReaderOptions<T, TopicToRead<T>> = { topic, startMessageId: MessageId.earliest, readCompacted };
  for (const name of Object.keys(TABLE_VIEW_OPTIONS) as (keyof TableViewOptions)[]) {
    if (o[name] !== undefined) Object.assign(reader, { [name]: o[name] });
  }
  return reader;
}
