import type { Edit } from "../../../support/edited-program.ts";

/** A known way to break the product, which the random walks have to notice. */
export interface Mutation {
  readonly name: string;
  /** What a user would see. */
  readonly breaks: string;
  readonly edits: readonly Edit[];
}

const DISPATCH = "packages/server/src/broker/subscription/dispatch";
const ADMIN = "packages/server/src/admin";
const CLIENT = "packages/client/src";

/** Defects that the product once had. */
export const MUTATIONS: readonly Mutation[] = [
  {
    name: "spread chunks over consumers",
    breaks:
      "the chunks of a message go to several Shared consumers, so no consumer of an official client receives the message",
    edits: [
      {
        file: `${DISPATCH}/shared-dispatcher.ts`,
        from: "return uuid === undefined || numChunksFromMsg < 2 ? NO_HASH : murmur3Hash(uuid);",
        to: "return uuid === undefined || numChunksFromMsg < 2 ? NO_HASH : NO_HASH;",
      },
    ],
  },
  {
    name: "batch lower sequence ids",
    breaks: "the broker drops new messages as duplicates if their sequence ids do not increase",
    edits: [
      {
        file: `${CLIENT}/producing/partition/sequence-ids.ts`,
        from: 'if (sequenceId > this.#highest) return "rising";',
        to: 'if (sequenceId >= 0) return "rising";',
      },
    ],
  },
  {
    name: "overlapping batches by key",
    breaks: "the broker drops new messages as duplicates if batches are created by key",
    edits: [
      {
        file: `${CLIENT}/producing/partition/batches.ts`,
        from: "return this.count === 0 || (ownId === this.#ownIds && (!ownId || this.#byKey.has(this.#groupOf(message))));",
        to: "return this.count === 0 || ownId === this.#ownIds;",
      },
    ],
  },
  {
    name: "forget the first chunk",
    breaks: "the stored id of a chunked message acknowledges or redelivers only its last chunk",
    edits: [
      {
        file: `${CLIENT}/messages/message-id.ts`,
        from: "if (first !== undefined) data.firstChunkMessageId",
        to: "if (first === null) data.firstChunkMessageId",
      },
    ],
  },
  {
    name: "keep redelivery counts",
    breaks: "redelivery counts survive the disconnection of the last consumer",
    edits: [{ file: `${DISPATCH}/queue-dispatcher.ts`, from: "    this.#redeliveries.clear();\n", to: "" }],
  },
  {
    name: "reset to a whole batch",
    breaks: "resetting a subscription to a message in a batch redelivers the whole batch",
    edits: [
      {
        file: `${ADMIN}/topics/subscription-start.ts`,
        from: "if (index < 0 || index >= batchSize)",
        to: "if (index < batchSize)",
      },
    ],
  },
  {
    name: "require a topic for subscriptions",
    breaks: "creating a subscription fails if the topic does not exist yet",
    edits: [{ file: `${ADMIN}/topics/subscriptions.ts`, from: "  await createMissingTopic(call);\n", to: "" }],
  },
  {
    name: "omit the last hash range",
    breaks: "the statistics omit the last hash range",
    edits: [
      {
        file: `${DISPATCH}/key-selector.ts`,
        from: "const points = [...owners, { hash: HASH_RANGE_SIZE - 1, consumer: this.#points.get(first)?.[0] }];",
        to: "const points = owners;",
      },
    ],
  },
  {
    name: "seek past the last message",
    breaks: "an inclusive seek to the end of a topic skips the last message",
    edits: [
      {
        file: `${CLIENT}/consuming/partition/position/seeker.ts`,
        from: 'if (position.kind !== "id" || !position.inclusive || !isLatest(position.id)) return position;',
        to: 'if (position.kind !== "id" || isLatest(position.id)) return position;',
      },
    ],
  },
];
