import { createSeededRandom, ManualClock } from "@pulsewire/runtime";
import { drainMicrotasks } from "@pulsewire/runtime/node";
import { expect, it } from "vitest";
import type { Bucket, Upload } from "./bucket.ts";
import { BucketStore } from "./bucket-store.ts";

const PART_BYTES = 8 * 1024 * 1024;

/** Starts an upload in which the test answers each part. Each part consists of its index. */
async function startUpload(parts: number, options: Pick<Bucket, "partsAtOnce">) {
  const answers: PromiseWithResolvers<void>[] = [];
  const events: string[] = [];
  const upload: Upload = {
    async add({ bytes, index }) {
      answers[index] = Promise.withResolvers<void>();
      await answers[index].promise;
      events.push(`part ${index} has ${bytes[0]}`);
    },
    complete: async () => void events.push("complete"),
    cancel: async () => void events.push("cancel"),
  };
  const bucket: Partial<Bucket> = {
    ...options,
    uri: "test://cold",
    startUpload: async () => upload,
    failureOf: ({ message }) => ({ status: 403, name: "AccessDenied", message }),
  };
  async function* content(): AsyncGenerator<Uint8Array> {
    for (let index = 0; index < parts; index++) yield new Uint8Array(PART_BYTES).fill(index);
  }
  const store = new BucketStore(bucket as Bucket, { clock: new ManualClock(), random: createSeededRandom(1) });
  const result = store.put("a", content(), {}).catch((error: unknown) => error);
  await drainMicrotasks();
  const answer = async (index: number, error?: Error): Promise<void> => {
    if (error === undefined) answers[index]?.resolve();
    else answers[index]?.reject(error);
    await drainMicrotasks();
  };
  return { answers, answer, events, result };
}

it("sends one part at a time by default", async () => {
  const { answers, answer } = await startUpload(3, {});
  expect(answers).toHaveLength(1);
  await answer(0);
  expect(answers).toHaveLength(2);
});

it("keeps the bytes of a slow part while later parts finish", async () => {
  const { answers, answer, events, result } = await startUpload(6, { partsAtOnce: 3 });
  expect(answers).toHaveLength(3);
  const order = [2, 1, 0, 5, 4, 3];
  for (const index of order) await answer(index);
  expect(await result).toBeUndefined();
  expect(events).toEqual([...order.map((index) => `part ${index} has ${index}`), "complete"]);
});

it("cancels a failed upload only after its other parts have ended", async () => {
  const { answers, answer, events, result } = await startUpload(6, { partsAtOnce: 3 });
  await answer(0, new Error("denied"));
  await answer(2);
  await answer(1);
  expect(await result).toMatchObject({ code: "AccessDenied" });
  expect(events).toEqual(["part 2 has 2", "part 1 has 1", "cancel"]);
  expect(answers).toHaveLength(3);
});

it("starts no further part once a later part has failed behind a slow one", async () => {
  const { answers, answer, events, result } = await startUpload(6, { partsAtOnce: 3 });
  await answer(2, new Error("denied"));
  await answer(0);
  await answer(1);
  expect(await result).toMatchObject({ code: "AccessDenied" });
  expect(events.at(-1)).toBe("cancel");
  expect(answers).toHaveLength(3);
});
