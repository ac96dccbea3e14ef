import { createSeededRandom, ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { createMemoryMetadata } from "../../metadata/index.ts";
import type { LedgerOffloader } from "../../offload/ledger-offloader.ts";
import { OffloadError } from "../../offload/offload-error.ts";
import { Offloaders } from "../../offload/offloaders.ts";
import { DiscardedCopies } from "./discarded-copies.ts";

const COPY = { ledgerId: 3, uuid: "a-b", ledgerName: "public/default/persistent/t", target: { driver: "memory" } };

it("deletes objects again if their previous owner has finished and discarded them in the meantime", async () => {
  const clock = new ManualClock();
  const metadata = createMemoryMetadata({ clock }).session();
  const deleted: string[] = [];
  const offloader: Pick<LedgerOffloader, "delete"> = {
    delete: async ({ uuid }) => {
      deleted.push(uuid);
      if (deleted.length === 1) await previous.add(COPY, { complete: true });
    },
  };
  const offloaders = new Offloaders({
    random: createSeededRandom(1),
    open: async () => offloader as LedgerOffloader,
    concurrentMax: 1,
  });
  const previous = new DiscardedCopies({ clock, metadata, offloaders });
  const next = new DiscardedCopies({ clock, metadata, offloaders });
  await next.add(COPY, { complete: true });
  await next.deleteObjects();
  expect(deleted).toEqual(["a-b", "a-b"]);
  expect(await metadata.children("/tiered-storage/discarded")).toEqual([]);
});

it("deletes an object of an incomplete copy that arrives after the first deletion, also after a restart", async () => {
  const clock = new ManualClock();
  const metadata = createMemoryMetadata({ clock }).session();
  const objects = new Set(["data"]);
  const offloader = { delete: async () => objects.clear() } as unknown as LedgerOffloader;
  const offloaders = new Offloaders({ random: createSeededRandom(1), open: async () => offloader, concurrentMax: 1 });
  {
    using crashing = new DiscardedCopies({ clock, metadata, offloaders });
    await crashing.add(COPY, { complete: false });
    await crashing.deleteObjects();
    expect([...objects]).toEqual([]);
  }
  using restarted = new DiscardedCopies({ clock, metadata, offloaders });
  await restarted.deleteObjects();
  objects.add("index");
  await clock.advance(5 * 60_000);
  expect([...objects]).toEqual([]);
  expect(await metadata.children("/tiered-storage/discarded")).toEqual([]);
});

it.each([false, true])("reports a missing bucket only for a complete copy (complete: %s)", async (complete) => {
  const clock = new ManualClock();
  const metadata = createMemoryMetadata({ clock }).session();
  const offloader = { delete: () => Promise.reject(new OffloadError("BucketNotFound", "typo")) };
  const open = async (): Promise<LedgerOffloader> => offloader as unknown as LedgerOffloader;
  const offloaders = new Offloaders({ random: createSeededRandom(1), open, concurrentMax: 1 });
  const errors: unknown[] = [];
  using discarded = new DiscardedCopies({ clock, metadata, offloaders, onError: (error) => errors.push(error) });
  await discarded.add(COPY, { complete });
  await discarded.deleteObjects();
  await clock.advance(5 * 60_000);
  expect(errors.length > 0).toBe(complete);
  expect(await metadata.children("/tiered-storage/discarded")).toEqual(complete ? ["a-b"] : []);
});
