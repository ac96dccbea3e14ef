import { createMemoryMessenger, ManualClock } from "@pulsewire/runtime";
import { expect, it, vi } from "vitest";
import { createMemoryMetadata, type MetadataService } from "../../metadata/metadata-service.ts";
import { UnreliableMetadata } from "../../metadata/unreliable-metadata-fixture.ts";
import { AVAILABLE_BOOKIES_KEY, READONLY_BOOKIES_KEY } from "../wire/bookie-registration.ts";
import { type Bookie, startBookie } from "./bookie.ts";

const ID = "bookie-0";

interface Started {
  clock: ManualClock;
  store: MetadataService;
  metadata: UnreliableMetadata;
  bookie: Bookie;
  /** Resolves once a registration has failed. The bookie then retries it. */
  failed: Promise<void>;
}

async function start(): Promise<Started> {
  const clock = new ManualClock();
  const store = createMemoryMetadata({ clock });
  const metadata = new UnreliableMetadata(store.session());
  const failed = Promise.withResolvers<void>();
  const onError = (): void => failed.resolve();
  const bookie = await startBookie({ id: ID, messenger: createMemoryMessenger(), metadata, clock, onError });
  return { clock, store, metadata, bookie, failed: failed.promise };
}

/** Returns the keys at which the bookie is registered. */
async function registeredAs(store: MetadataService): Promise<string[]> {
  const session = store.session();
  const found: string[] = [];
  if (await session.exists(`${AVAILABLE_BOOKIES_KEY}/${ID}`)) found.push("writable");
  if (await session.exists(`${READONLY_BOOKIES_KEY}/${ID}`)) found.push("read-only");
  return found;
}

it("a bookie is registered as writable if it becomes read-only and then writable again during a registration", async () => {
  const { clock, store, metadata, bookie, failed } = await start();
  metadata.changes = "lost";
  await bookie.setReadOnly(true);
  await failed;
  metadata.changes = "answered";
  const [begun, slow] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  metadata.beforeNextPut(`${READONLY_BOOKIES_KEY}/${ID}`, () => {
    begun.resolve();
    return slow.promise;
  });
  clock.advance(1_000);
  await begun.promise;
  const writable = bookie.setReadOnly(false);
  slow.resolve();
  await writable;
  await vi.waitFor(async () => expect(await registeredAs(store)).toEqual(["writable"]));
  await bookie.stop();
  expect(await registeredAs(store)).toEqual([]);
});

it("a bookie's old registration is deleted as soon as the metadata store is available", async () => {
  const { clock, store, metadata, bookie } = await start();
  metadata.changes = "lost";
  metadata.changedKeys = new RegExp(`^${AVAILABLE_BOOKIES_KEY}/${ID}$`);
  await bookie.setReadOnly(true);
  expect(await registeredAs(store)).toEqual(["writable", "read-only"]);
  metadata.changes = "answered";
  await vi.waitFor(async () => {
    clock.advance(1_000);
    expect(await registeredAs(store)).toEqual(["read-only"]);
  });
  await bookie.stop();
});
