import { retrying } from "../context/retry.ts";
import type { ClientCore } from "../core/client-core.ts";
import { forCallerOf } from "../errors/caller-errors.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import { isPlainObject, trueOrFalse } from "../options/check-options.ts";
import { nameOf, type TopicToRead } from "../producing/options/topic-definition.ts";

export function getPartitionsForTopic(
  core: ClientCore,
  topic: TopicToRead<unknown>,
  options?: { metadataAutoCreationEnabled?: boolean },
): Promise<string[]> {
  return core.call(async () => {
    const name = parseTopic(nameOf(topic));
    const { metadataAutoCreationEnabled: _, ...unknown } = isPlainObject(options) ? options : {};
    if (typeof options === "function" || (options as unknown) === true || Object.keys(unknown).length > 0) {
      core.context.warnings.ignored("getPartitionsForTopic", options, "its only option is metadataAutoCreationEnabled");
    }
    // The segments of a scalable topic are not partitions, because they change.
    if (name.scalable) return [name.toString()];
    const { lookup } = core.context;
    const creates = trueOrFalse("metadataAutoCreationEnabled", options?.metadataAutoCreationEnabled, false);
    const count = await forCallerOf(retrying(core.context, () => lookup.partitionCount(name.toString(), creates)));
    return count === 0 ? [name.toString()] : Array.from({ length: count }, (_, index) => name.partition(index));
  });
}
