import type { Message } from "../../message.ts";

/** Returns the key that orders a message: its ordering key, or otherwise its key. */
export function orderKeyOf({ orderingKey, key }: Pick<Message, "orderingKey" | "key">): string | undefined {
  // Start with a character that keys hardly contain, so that an ordering key never equals the key of another message.
  return orderingKey === undefined ? key : `\0${orderingKey.join()}`;
}
