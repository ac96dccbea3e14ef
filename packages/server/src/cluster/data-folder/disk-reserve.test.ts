import { createMemoryDisk, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { DiskReserve } from "./disk-reserve.ts";

const TOTAL = 160_000;
const RESERVE = TOTAL / 20;

async function setUp() {
  const clock = new ManualClock();
  const disk = createMemoryDisk(TOTAL);
  const options = { disk, clock, settings: { diskReserveMb: 16, diskCheckInterval: 10_000 } };
  const reserve = await DiskReserve.open(options);
  reserve.start();
  await clock.settle();
  const free = async (): Promise<number> => TOTAL - (await disk.usage()).usedBytes;
  const fill = async (): Promise<void> => (await disk.open("filler")).append(new Uint8Array(await free()));
  return { clock, disk, options, reserve, free, fill };
}

describe("the reserve of a disk", () => {
  it("shrinks while the disk is full, and grows again when it has space", async () => {
    const { clock, disk, free, fill } = await setUp();
    expect(await free()).toBe(TOTAL - RESERVE);
    await fill();
    await clock.advance(10_000);
    expect(await free()).toBe(RESERVE / 8);
    await disk.remove("filler");
    await clock.advance(10_000);
    expect(await free()).toBe(TOTAL - RESERVE);
  });

  it("frees half of its space for a start on a full disk, and the other half for the next one", async () => {
    const { options, reserve, free, fill } = await setUp();
    await reserve.close();
    for (const expected of [RESERVE / 2, RESERVE / 2, 0]) {
      await fill();
      await DiskReserve.open(options);
      expect(await free()).toBe(expected);
    }
  });

  it("gives each byte to one claim, and keeps half of its space", async () => {
    const { disk, reserve, free, fill } = await setUp();
    await fill();
    const first = await reserve.claim(disk, 3_000);
    expect(await free()).toBe(3_000 + RESERVE / 8);
    expect(await reserve.claim(disk, 1)).toBeUndefined();
    first?.[Symbol.dispose]();
    expect(await reserve.claim(disk, 3_000)).toBeDefined();
  });
});
