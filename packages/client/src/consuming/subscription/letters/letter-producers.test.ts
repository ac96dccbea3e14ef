import { expect, it, vi } from "vitest";
import { KeptProducer } from "../../../producing/kept-producer.ts";
import { SEALER } from "../../../producing/partition/send-frame.ts";
import { memoryRuntime } from "../../../testing/fixture.ts";
import { LetterProducers } from "./letter-producers.ts";

/** Stores a letter for each metadata. Resolves with the letters, and the number of producers that got them. */
async function store(...all) {
  using send = vi.spyOn(KeptProducer.prototype, "send").mockResolvedValue(undefined);
  const lookup = { getSchema: async () => ({ type: "JSON" }) };
  const producers = new LetterProducers(vi.fn(), undefined, { runtime: memoryRuntime().runtime, lookup, pool: {} });
  const owner = { options: {} };
  for (const metadata of all) {
    const entry = { owner, encrypted: true, metadata: { encryptionKeys: [], properties: [], ...metadata } };
    await producers.send("dead", { topic: "t", entry }, { data: Uint8Array.of(1) });
  }
  return { letters: send.mock.calls.flat(), producers: new Set(send.mock.contexts).size };
}

it("encrypts the letter of an encrypted message", async () => {
  const { letters } = await store({}, { encryptionKeys: [{ key: "app" }] });
  expect(letters.map((letter) => letter[SEALER]?.largestSeal.keys)).toEqual([undefined, [{ key: "app" }]]);
});

it("has one producer for the letters with a schema, and one for those without", async () => {
  const typed = { schemaVersion: Uint8Array.of(1) };
  const { letters, producers } = await store({}, typed, {}, typed);
  expect([letters.map(({ schema }) => schema?.info.type), producers]).toEqual([
    [undefined, "JSON", undefined, "JSON"],
    2,
  ]);
});
