import type { ClientCore, Purpose } from "../core/client-core.ts";
import type { TopicToRead } from "../producing/options/topic-definition.ts";
import type { ReaderOptions } from "../reading/reader-options.ts";
import { openReader, type ReaderUse, type TopicReader } from "../reading/topic-reader.ts";
import { SEGMENT_SUPPORT } from "../scalable/segment-support.ts";

/** Opens a reader for the application, or for its `watch$`. */
export function createReader<T>(
  core: ClientCore,
  options: ReaderOptions<T, TopicToRead<T>>,
  use: ReaderUse,
): Promise<TopicReader> {
  return core.handOver(
    () => addReader(core, options, use),
    (reader) => reader.consumer,
  );
}

/** Opens a reader that closes with the client. */
export function addReader<T>(
  core: ClientCore,
  options: ReaderOptions<T, TopicToRead<T>>,
  use: ReaderUse,
  purpose?: Purpose,
): Promise<TopicReader> {
  return core.call(async () => {
    const owner = { segments: SEGMENT_SUPPORT, onListening: core.onListening, onClosed: core.remove };
    const reader = await core.whileOpen(openReader(core.context, options, owner, use));
    core.add(reader.consumer, purpose);
    return reader;
  });
}
