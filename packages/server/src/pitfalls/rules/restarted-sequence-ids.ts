import type { Int64 } from "@pulsewire/protocol";
import { BoundedMap } from "@pulsewire/runtime";
import { bodyOf } from "../seen/content.ts";
import type { SeenMessage } from "../seen/seen.ts";
import { REMEMBERED_MAX, type Rule, type RuleContext } from "./rule.ts";

const REMEDY =
  "Remove the producer's name, or let its sequence ids continue after the last stored one. Rust's client starts at 0 " +
  "each time, so it must not have a name on a topic with deduplication.";

/**
 * Finds a new producer whose first messages are dropped, because it starts below the id that is stored for its name.
 * Deduplication exists for a producer that repeats its last rows, so the key or the payload must differ, or the ids must
 * start at 0. A repeated row can have a new time or a new trace.
 */
export function restartedSequenceIds({ report }: RuleContext): Rule {
  const contents = new BoundedMap<number>(REMEMBERED_MAX);
  return {
    producer({ topic, partition, name, client }, { userProvidedName, epoch }) {
      if (!userProvidedName) return undefined;
      const keyOf = (id: Int64): string => `${topic.id} ${partition} ${id} ${name}`;
      /** Returns whether a message equals the one that is stored with its id, or `undefined` if that one is unknown. */
      const repeats = (message: SeenMessage): boolean | undefined => {
        const id = message.metadata.sequenceId;
        const content = id === undefined ? undefined : contents.get(keyOf(id));
        return content === undefined ? undefined : content === bodyOf(message);
      };
      let firstId: Int64 | undefined;
      let firstStoredId: Int64 | undefined;
      return {
        stored({ sequenceId }) {
          firstStoredId ??= sequenceId;
        },
        read(messages, { metadata }) {
          // Each encryption of a payload gives other bytes.
          if (metadata.encryptionKeys.length > 0) return;
          for (const message of messages) {
            const id = message.metadata.sequenceId;
            if (id !== undefined) contents.set(keyOf(id), bodyOf(message));
          }
        },
        dropped(messages, { sequenceId }) {
          if (firstStoredId !== undefined && sequenceId >= firstStoredId) return;
          firstId ??= sequenceId;
          const repeated = messages.map(repeats);
          // A producer that reconnects has a later epoch, and resends what it has sent before.
          const startsOver = epoch === 0 && Number(firstId) === 0;
          const onlyRepeatsFirst = Number(sequenceId) === 0 && repeated.length === 1 && repeated[0] === true;
          if (!repeated.includes(false) && (!startsOver || onlyRepeatsFirst)) return;
          const harm =
            `This producer has started at the sequence id ${firstId}, which its name has used before. The broker ` +
            "confirms its messages and drops them as duplicates, until its ids pass the last stored one.";
          report({ code: "restarted-sequence-ids", topic: topic.name, client, harm, remedy: REMEDY });
        },
      };
    },
  };
}
