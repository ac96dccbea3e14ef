import type { Message } from "../../messages/message.ts";
import type { Reader } from "../../reading/reader.ts";
import type { Cluster } from "../inspection/cluster.ts";
import type { OutgoingMessage } from "../inspection/outgoing.ts";
import type { Position } from "../inspection/positions.ts";
import type { ReadMessage, Undecoded } from "../inspection/read-message.ts";
import type { TopicRef } from "../inspection/topic-name.ts";

/** A cluster, and how its user reads and sends messages. The tools decode any schema, and a queue only its own. */
export interface LetterAccess<M extends ReadMessage = ReadMessage> extends Cluster {
  /** Opens a reader that starts with the entry `first`, and passes on what it cannot decrypt. */
  openReader(topic: string, first: Position, receiverQueueSize: number): Promise<Reader<Undecoded>>;
  /** Returns what the user needs of a message of that reader. */
  see(message: Message<Undecoded>): M;
  /** Sends copies in order. Rejects if the topic refuses one, after it has called `onSent` for each confirmed copy. */
  send(topic: TopicRef, copies: readonly OutgoingMessage[], onSent: (copy: OutgoingMessage) => void): Promise<unknown>;
}
