import { encodeEntry, SOURCE_POSITION } from "@pulsewire/protocol";
import { keyOf, parsePosition } from "@pulsewire/workbench/topics/positions";
import { expect, it } from "vitest";
import { copyAcknowledgements } from "./acknowledgements.ts";

/** The positions in the target of the source's entries 7:0 to 7:5. The target has started a second ledger. */
const COPIES = ["1:0", "1:1", "1:2", "2:0", "2:1", "2:2"];

function copyOf(entryId: number): Uint8Array {
  const properties = [{ key: SOURCE_POSITION, value: `7:${entryId}` }];
  const metadata = { producerName: "p", sequenceId: entryId, publishTime: 1, replicatedFrom: "old", properties };
  return encodeEntry(metadata, new Uint8Array(1));
}

const cursor = (ledgerId: number, individuallyDeletedMessages = "[]") => ({
  markDeletePosition: `${ledgerId}:-1`,
  readPosition: `${ledgerId}:0`,
  individuallyDeletedMessages,
});

it.each([
  ["a range that spans two ledgers", "[(7:0..7:4]]", ["1:1", "1:2", "2:0", "2:1"]],
  ["entries with consecutive numbers in different ledgers", "[(7:0..7:1],(7:4..7:5]]", ["1:1", "2:2"]],
])("acknowledges in the target exactly the copies of %s", async (_, ranges, expected) => {
  const acknowledged: string[] = [];
  const broker = {
    async *scan({ digest }) {
      yield COPIES.map((position, entryId) => digest(parsePosition(position), copyOf(entryId)));
    },
    acknowledge: async (_topic, _name, groups) => void acknowledged.push(...[...groups].flat().map(keyOf)),
  };
  const sides = {
    sourceName: "old",
    target: { topics: { internalStats: async () => ({ cursors: { s: cursor(1) } }) } },
    brokers: { target: broker },
    report: { messagesRead: { target: 0 } },
  };
  await copyAcknowledgements(sides, "t", [{ name: "s", cursor: cursor(7, ranges) }]);
  expect(acknowledged).toEqual(expected);
});
