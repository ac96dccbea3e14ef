import { createMemoryDisk } from "@pulsewire/runtime";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { optional, wholeNumber } from "../../../edges-fixture.ts";
import { readOwnCheckpoint, writeCheckpoint } from "./checkpoint.ts";

const few = (values) => fc.array(values, { maxLength: 2 });
const logs = few(
  fc.record({
    logId: wholeNumber,
    lengthBytes: wholeNumber,
    mapOffset: optional(wholeNumber),
    ledgers: optional(few(fc.tuple(wholeNumber, wholeNumber))),
  }),
);
const checkpoints = fc.record({
  sequence: wholeNumber,
  mark: fc.record({ fileId: wholeNumber, offset: wholeNumber }),
  logs,
  ledgers: few(fc.record({ ledgerId: wholeNumber })),
  limboByDefault: fc.boolean(),
  limboEndsFrom: optional(fc.nat(1)),
  awaited: optional(fc.record({ journals: fc.constant([]), logs, isAll: fc.boolean() })),
  owner: fc.constantFrom(1, 2 ** 32 - 1),
});

it("reads a checkpoint as it was written, also if one of its two files is damaged anywhere", async () => {
  const paths = fc.constantFrom("checkpoint", "checkpoint.copy");
  const property = fc.property(checkpoints, paths, fc.nat(), async (checkpoint, path, place) => {
    const disk = createMemoryDisk();
    await writeCheckpoint(disk, checkpoint);
    expect(await readOwnCheckpoint(disk, checkpoint.owner)).toEqual({ checkpoint });

    const file = await disk.open(path);
    const bytes = await file.read(0, file.sizeBytes);
    const { limboByDefault: damaged, limboEndsFrom: doubtsFrom, ...same } = checkpoint;
    const [title, body] = new TextDecoder().decode(bytes).split("\n");
    expect(title).toMatch(/^pulsewire-checkpoint 1 [\da-f]{8}$/);
    expect(JSON.parse(body)).toEqual({ ...same, damaged, doubtsFrom });

    const at = place % bytes.length;
    const changed = bytes.with(at, bytes[at] ^ 1);
    await file.truncate(0);
    await file.append(changed);
    const damage = path === "checkpoint" ? expect.objectContaining({ file: path }) : undefined;
    expect(await readOwnCheckpoint(disk, checkpoint.owner)).toEqual({ checkpoint, damage });
  });
  await fc.assert(property, { seed: 1, numRuns: 25 });
});
