import { crc32c, javaStringHash } from "@pulsewire/protocol";
import type { SeenMessage } from "./seen.ts";

/** Returns a hash of the key and the payload of a message. */
export function bodyOf({ metadata, payload }: SeenMessage): number {
  return crc32c(payload) ^ javaStringHash(metadata.partitionKey ?? "");
}

/** Returns a hash of the key, the event time, the properties and the payload of a message. */
export function contentOf({ metadata, payload }: SeenMessage): number {
  const { partitionKey = "", eventTime = 0, properties } = metadata;
  // A repeated send has a new trace.
  const own = properties.flatMap(({ key, value }) => (key === "traceparent" ? [] : [key, value]));
  return crc32c(payload) ^ javaStringHash(`${partitionKey} ${eventTime} ${own.join()}`);
}
