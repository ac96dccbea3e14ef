import { shareIdentity } from "@pulsewire/runtime";
import { type ChunkPlace, MessageId as CoreMessageId } from "../messages/message-id.ts";
import { innerOf, setInner } from "./inner.ts";
import { type Buffer, bufferOf, isBuffer } from "./platform.ts";

/** The official client's `MessageId`. */
export class MessageId {
  static {
    shareIdentity(MessageId, "compat.MessageId");
  }

  /** Returns the position before the first message of a topic. */
  static earliest(): MessageId {
    return wrapId(CoreMessageId.earliest);
  }

  /** Returns the position after the last message of a topic. */
  static latest(): MessageId {
    return wrapId(CoreMessageId.latest);
  }

  /** Reads an id that was serialized by any official client. */
  static deserialize(data: Buffer): MessageId {
    if (!isBuffer(data)) throw new Error("Expected buffer as first argument");
    return wrapId(CoreMessageId.fromBytes(data));
  }

  /** Serializes the id in the format of the official clients. */
  serialize(): Buffer {
    return bufferOf(coreId(this).toBytes());
  }

  /** Returns `(ledger,entry,partition,batchIndex)`. For a chunked message, returns `first chunk;last chunk`. */
  toString(): string {
    const id = coreId(this);
    const textOf = ({ ledgerId, entryId }: ChunkPlace): string =>
      `(${longText(ledgerId)},${longText(entryId)},${id.partition},${id.batchIndex})`;
    const first = id.chunks?.[0];
    return first === undefined ? textOf(id) : `${textOf(first)};${textOf(id)}`;
  }
}

/** The latest position has the largest 64-bit number, which JavaScript rounds. */
function longText(value: number): string {
  return value >= 2 ** 63 ? "9223372036854775807" : String(value);
}

export function wrapId(id: CoreMessageId): MessageId {
  const wrapped = new MessageId();
  setInner(wrapped, id);
  return wrapped;
}

/** Returns this client's own id. */
export function coreId(id: MessageId): CoreMessageId {
  if (!(id instanceof MessageId)) throw new TypeError("Expected a MessageId");
  return innerOf<CoreMessageId>(id) ?? CoreMessageId.earliest;
}
