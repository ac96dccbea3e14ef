// One contract for all stores, and the answers of the bucket store to the failures of a service.
import { createMemoryDisk, createSeededRandom, ManualClock } from "@pulsewire/runtime";
import * as fc from "fast-check";
import { expect, it, vi } from "vitest";
import { properties } from "../../edges-fixture.ts";
import { bytesOf } from "./bucket.ts";
import { BucketStore } from "./bucket-store.ts";
import { FolderStore, MARK } from "./folder-store.ts";
import { MemoryObjectStore } from "./memory-store.ts";

const failure = (status, name) => Object.assign(new Error("no"), { failure: { status, name, message: "no" } });

/** Returns a store whose service keeps its objects in a map, and lists one at a time. */
function bucketStore(clock, overrides) {
  const objects = new Map();
  const get = (name) => objects.get(name) ?? Promise.reject(failure(404, "NoSuchKey"));
  const bucket = {
    uri: "test://cold",
    put: async (name, bytes, metadata) => void objects.set(name, { bytes, metadata, modifiedMs: clock.now() }),
    async read(name, offset, length, attempt) {
      const { bytes } = await get(name);
      if (offset >= bytes.length) throw failure(416);
      return bytesOf(
        [...bytes.subarray(offset, offset + length)].map((byte) => Uint8Array.of(byte)),
        length,
        attempt,
      );
    },
    delete: async (name) => void ((await get(name)) && objects.delete(name)),
    async list({ prefix, token = "" }) {
      const name = [...objects.keys()].sort().find((one) => one.startsWith(prefix) && one > token);
      const { bytes, modifiedMs } = objects.get(name) ?? {};
      return { objects: name ? [{ name, sizeBytes: bytes.length, modifiedMs }] : [], next: name ?? "" };
    },
    metadataOf: async (name) => (await get(name)).metadata,
    failureOf: (error) => error?.failure ?? { message: error?.message },
    ...overrides,
  };
  return new BucketStore(bucket, { clock, random: createSeededRandom(1) });
}

const folderStore = (clock, options) => new FolderStore({ disk: createMemoryDisk(), path: "/cold", clock, ...options });

const STORES = {
  "memory:///": (clock) => new MemoryObjectStore(() => clock.now()),
  "file:///cold/": folderStore,
  "test://cold/": bucketStore,
};
const NAMES = ["a", "a-index", "ba"];
/** Offsets and lengths. The last range starts after the end of each object. */
const RANGES = [
  [0, 9],
  [1, 2],
  [9, 1],
];
const codeOf = ({ code }) => code;

it.each(Object.keys(STORES))("%s has the objects that were last stored and not deleted", async (uri) => {
  const pieces = fc.array(fc.uint8Array({ minLength: 1, maxLength: 4 }), { minLength: 1, maxLength: 2 });
  const stored = fc.record({ pieces, metadata: properties });
  const others = fc.array(fc.tuple(fc.constantFrom(...NAMES), fc.option(stored, { freq: 2 })), {
    minLength: 3,
    maxLength: 3,
  });
  const first = fc.tuple(...NAMES.map((name) => fc.tuple(fc.constant(name), stored)));
  const property = fc.property(first, others, async (puts, changes) => {
    const clock = new ManualClock();
    const store = STORES[uri](clock);
    const model = new Map();
    for (const [name, object] of [...puts, ...changes]) {
      await clock.advance(1);
      await (object === null
        ? store.delete(name)
        : store.put(name, ReadableStream.from(object.pieces), object.metadata));
      model.set(
        name,
        object && { ...object, bytes: object.pieces.flatMap((piece) => [...piece]), modifiedMs: clock.now() },
      );
    }
    for (const [name, object] of model) {
      const reading = Promise.all(RANGES.map(async (range) => [...(await store.read(name, ...range))]));
      expect([await reading.catch(codeOf), await store.metadataOf(name).catch(codeOf), store.uriOf(name)]).toEqual([
        object ? RANGES.map(([offset, length]) => object.bytes.slice(offset).slice(0, length)) : "ObjectNotFound",
        object?.metadata ?? "ObjectNotFound",
        uri + name,
      ]);
    }
    for (const prefix of ["", "a"]) {
      expect((await Array.fromAsync(store.list(prefix))).sort((a, b) => (a.name < b.name ? -1 : 1))).toEqual(
        [...model]
          .filter(([name, object]) => object && name.startsWith(prefix))
          .map(([name, { bytes, modifiedMs }]) => ({ name, sizeBytes: bytes.length, modifiedMs })),
      );
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 3 });
});

it.each([
  ["EACCES", "AccessDenied"],
  ["EROFS", "AccessDenied"],
  ["ENOTDIR", "InvalidConfiguration"],
  ["ENOSPC", "StorageUnavailable"],
])("a folder reports %s as %s", async (code, expected) => {
  const store = folderStore(new ManualClock(), { disk: { open: () => Promise.reject({ code, message: "no" }) } });
  await expect(store.put("a", [], {})).rejects.toMatchObject({ code: expected, message: `${expected}: /cold: no` });
});

it("a folder that was in use is not used without its mark", async () => {
  const disk = createMemoryDisk();
  const open = async (name) =>
    (await disk.list("")).includes(name) ? disk.open(name) : Promise.reject({ code: "ENOENT" });
  const remember = vi.fn();
  const registry = { isKnown: async () => remember.mock.calls.length > 0, remember };
  const store = folderStore(new ManualClock(), { disk, files: { open }, registry });
  const calls = [
    () => store.put("a", [Uint8Array.of(1)], {}),
    () => store.read("b", 0, 1),
    () => store.list("").next(),
    () => store.delete("a"),
  ];
  const answers = () => Array.fromAsync(calls, (call) => call().then(() => "done", codeOf));
  expect([await answers(), await disk.list("")]).toEqual([["done", "ObjectNotFound", "done", "done"], [MARK]]);
  await disk.remove(MARK);
  expect([await answers(), await disk.list("")]).toEqual([calls.map(() => "StorageUnavailable"), []]);
});

it.each([
  // The answer of the service to each read, the code of the error, and the number of attempts.
  [[401], "AccessDenied", 2],
  [[403], "AccessDenied", 2],
  [[400, "ExpiredToken"], "AccessDenied", 2],
  [[403, "InvalidObjectState"], "ObjectArchived", 1],
  [[404, "NoSuchBucket"], "BucketNotFound", 1],
  [[404, "BlobNotFound"], "ObjectNotFound", 1],
  // The list has the object, so a gateway has answered.
  [[404], "StorageUnavailable", 3],
  [[410], "StorageUnavailable", 3],
  ...[300, 400, 499, 501].map((status) => [[status], "InvalidConfiguration", 1]),
  ...[200, 408, 429, 500, undefined].map((status) => [[status], "StorageUnavailable", 3]),
  [[403, "rateLimitExceeded"], "StorageUnavailable", 3],
  ["silence", "StorageUnavailable", 3],
])("a bucket reports %j as %s, after %i attempts", async (answer, code, attempts) => {
  const clock = new ManualClock();
  let reads = 0;
  const store = bucketStore(clock, {
    read: () => (++reads && answer === "silence" ? new Promise(() => undefined) : Promise.reject(failure(...answer))),
    list: async () => ({ objects: [{ name: "a" }] }),
    renewCredentials: async () => undefined,
  });
  const reading = store.read("a", 0, 1).catch(codeOf);
  await clock.advance(0);
  await clock.advance(100_000);
  expect([await reading, reads]).toEqual([code, attempts]);
});
