import type { Message } from "@pulsewire/client";
import type { LetterAccess } from "@pulsewire/client/letters/letter-access";
import type { Cluster } from "../cluster.ts";
import { sendAll } from "../messages/outgoing.ts";
import { openViewer } from "../messages/read-message.ts";
import { type SeenMessage, seenMessage, type Written } from "../messages/seen-message.ts";

/** Returns how the console and the command line read and send letters of any schema. */
export function accessTo(cluster: Cluster): LetterAccess<SeenMessage> {
  return {
    admin: cluster.admin,
    client: () => cluster.client(),
    async openReader(topic, first, receiverQueueSize) {
      const { MessageId } = await import("@pulsewire/client");
      const start = { startMessageId: MessageId.of(first), startMessageIdInclusive: true };
      return openViewer(cluster, { topic, ...start, receiverQueueSize });
    },
    // A filter decides which letters are removed, so it needs the fields of large values too.
    see: (message: Message<Written>) => seenMessage(message, Number.POSITIVE_INFINITY),
    // A job may have fitted only with its compression. ZSTD needs WebAssembly in a page, which the console's policy forbids.
    send: (topic, copies, onSent) =>
      sendAll(cluster, topic, copies, onSent, "document" in globalThis ? "ZLIB" : "ZSTD"),
  };
}
