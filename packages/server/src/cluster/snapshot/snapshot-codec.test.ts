import * as fc from "fast-check";
import { expect, it } from "vitest";
import { restoredLedgers } from "../../bookkeeper/index.ts";
import { bytes, inLargerBuffer, name, optional, text, wholeNumber } from "../../edges-fixture.ts";
import { KeyTree } from "../../metadata/index.ts";
import { ClusterSnapshot } from "./cluster-snapshot.ts";

const mapOf = (keys, values) => fc.array(fc.tuple(keys, values), { maxLength: 3 }).map((pairs) => new Map(pairs));
const lac = wholeNumber.map((number) => number - 1);

const entries = fc.record({
  ledgerId: wholeNumber,
  entryId: wholeNumber,
  lac,
  lengthBytes: wholeNumber,
  crc32c: fc.constantFrom(0, 2 ** 31, 2 ** 32 - 1),
  payload: bytes,
});

/** Bookies that share some of these entries. */
const bookiesWith = (shared) =>
  mapOf(
    name,
    fc.record({
      ledgers: mapOf(
        wholeNumber,
        fc.record({
          entries: fc.shuffledSubarray(shared).map((own) => new Map(own.map((entry) => [entry.entryId, entry]))),
          bytes: wholeNumber,
          fenced: fc.boolean(),
          empty: fc.boolean(),
          lac,
        }),
      ),
      lost: fc.array(wholeNumber, { maxLength: 2 }).map((ids) => new Set(ids)),
      deleted: fc
        .tuple(fc.subarray([6, 7, 9, 2 ** 32]), fc.constantFrom(-1, 0, 5))
        .map(([ids, forgottenUpTo]) => restoredLedgers(ids, forgottenUpTo)),
    }),
  );

const stored = fc.record({
  value: bytes,
  stat: fc.record({
    version: wholeNumber,
    createdMs: wholeNumber,
    modifiedMs: wholeNumber,
    ephemeral: fc.constant(false),
  }),
});

const contents = fc.record({
  clusterName: text,
  pulsarVersion: optional(text),
  takenAtMs: wholeNumber,
  metadata: fc.record({
    tree: mapOf(fc.constantFrom("/a", "/ab", "/a/b", "/é"), stored).map((values) => {
      const tree = new KeyTree();
      for (const [key, value] of values) tree.set(key, value);
      return tree;
    }),
    sequences: mapOf(name, wholeNumber),
    nextSessionId: wholeNumber,
  }),
  bookies: fc.array(entries, { maxLength: 3 }).chain(bookiesWith),
});

/** Returns the content without classes, whose private fields no comparison sees. */
const plain = ({ metadata, bookies, ...rest }) => ({
  ...rest,
  metadata: { ...metadata, tree: Object.fromEntries(metadata.tree.entries()) },
  bookies: [...bookies].map(([id, { deleted, ...image }]) => [id, image, [...deleted.ids()], deleted.forgottenUpTo]),
});

it("reads the content of a snapshot from its bytes, and rejects them if any byte is changed or missing", async () => {
  const property = fc.property(contents, fc.nat(), (content, place) => {
    const written = inLargerBuffer(new ClusterSnapshot(content).toBytes());
    expect(plain(ClusterSnapshot.fromBytes(written).content)).toEqual(plain(content));
    const at = place % written.length;
    for (const damaged of [written.slice(0, at), written.with(at, written[at] ^ 1)]) {
      expect(() => ClusterSnapshot.fromBytes(damaged)).toThrow(expect.objectContaining({ name: "SnapshotError" }));
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});
