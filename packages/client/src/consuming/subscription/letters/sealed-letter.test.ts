import { decodeBatch } from "@pulsewire/protocol";
import { createSeededRandom } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { SEALER } from "../../../producing/partition/send-frame.ts";
import { sealedLetter } from "./sealed-letter.ts";

const keys = [{ key: "app" }];
const letter = { data: Uint8Array.of(1, 2), key: "k", properties: { secret: "s" } };

function seal(entry, size = 2) {
  const dataKey = { encrypt: (_, bytes) => bytes.toReversed() };
  const owner = { dataKeyOf: async () => dataKey };
  const message = { payload: Uint8Array.of(9), size, entry: { owner, metadata: { encryptionKeys: keys }, ...entry } };
  return sealedLetter(message, letter, createSeededRandom(1));
}

it.each([
  ["a single message", 0, 2],
  ["a message that may need chunks", 5, 1024 * 1024 + 1],
])("encrypts %s with the key of the original", async (_, batchSize, size) => {
  const { [SEALER]: sealer, ...rest } = await seal({ batchSize }, size);
  const [{ bytes, seal: used }] = sealer.seal([rest.data]);
  expect([rest, bytes, used.keys, used.param.length]).toEqual([letter, Uint8Array.of(2, 1), keys, 12]);
});

it("keeps the properties of a batched message inside the encrypted payload", async () => {
  const { [SEALER]: sealer, data, ...outside } = await seal({ batchSize: 5 }, 1024 * 1024);
  const [{ metadata, payload }] = decodeBatch(data, 1);
  expect([outside, sealer.content, sealer.largestSeal.keys]).toEqual([{ key: "k" }, { numMessagesInBatch: 1 }, keys]);
  expect([metadata.properties, [...payload]]).toEqual([[{ key: "secret", value: "s" }], [1, 2]]);
});

it("passes on a payload that it cannot decrypt, with all that a reader needs", async () => {
  const content = { numMessagesInBatch: 3, compression: 1, uncompressedSize: 9, uuid: "u", chunkId: 1 };
  const param = Uint8Array.of(7);
  const metadata = { ...content, encryptionKeys: keys, encryptionParam: param };
  const { [SEALER]: sealer, ...rest } = await seal({ encrypted: true, metadata });
  expect([rest, sealer.content]).toEqual([{ ...letter, data: Uint8Array.of(9) }, content]);
  expect(sealer.seal([rest.data])).toEqual([{ bytes: rest.data, seal: { keys, param } }]);
});
