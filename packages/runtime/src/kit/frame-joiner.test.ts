import { expect, it } from "vitest";
import { ManualClock } from "../index.ts";
import { FrameJoiner } from "./frame-joiner.ts";

function setUp(hasRoom = true) {
  const events: (Buffer | string)[] = [];
  const joiner = new FrameJoiner({
    queuedBytes: 0,
    write: (head, body = new Uint8Array()) => events.push(Buffer.concat([head, body])) > 0 && hasRoom,
    close: () => events.push("close"),
    destroy: () => events.push("destroy"),
  });
  return { joiner, events };
}

it("joins frames across awaits, and needs no further task", async () => {
  const { joiner, events } = setUp();
  for (const text of "abc") await joiner.write(Buffer.from(text), Buffer.from("."));
  expect(joiner.queuedBytes).toBe(6);
  for (let i = 0; i < 5; i++) await undefined;
  expect(events.map(String)).toEqual(["a.b.c."]);
});

it.each(["close", "destroy"] as const)("bounds messages, keeps frames whole, and writes before %s", (end) => {
  const { joiner, events } = setUp();
  for (const bytes of [30_000, 30_000, 30_000, 100_000, 1]) joiner.write(new Uint8Array(bytes));
  joiner[end]();
  expect(events.pop()).toBe(end);
  expect(events.map(({ length }) => length)).toEqual([60_000, 30_000, 100_000, 1]);
});

it("reports a full channel until it drains", async () => {
  const { joiner } = setUp(false);
  joiner.write(Uint8Array.of(1));
  await new ManualClock().advance(1);
  expect(joiner.write(Uint8Array.of(2))).toBe(false);
  joiner.onDrain();
  expect(joiner.write(Uint8Array.of(3))).toBe(true);
});

it("fills a message to its last byte, and sends it at once", () => {
  const { joiner, events } = setUp();
  joiner.write(new Uint8Array(65_000));
  joiner.write(new Uint8Array(500), new Uint8Array(36));
  expect([events.map(({ length }) => length), joiner.queuedBytes]).toEqual([[65_536], 0]);
});

it("sends the frames of each turn, also three pieces, and nothing when there are none", async () => {
  const { joiner, events } = setUp();
  for (const texts of ["a", "bc", "def"]) {
    for (const text of texts) expect(joiner.write(Buffer.from(text))).toBe(true);
    await new ManualClock().settle();
  }
  joiner.close();
  expect(events.map(String)).toEqual(["a", "bc", "def", "close"]);
});
