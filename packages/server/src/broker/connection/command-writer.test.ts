import { CommandType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { CommandWriter } from "./command-writer.ts";

function write(copiesBytes, sizes) {
  const pieces = [];
  const writer = new CommandWriter({ transport: "tcp", copiesBytes }, (head, body) => {
    pieces.push(Buffer.concat(body ? [head, body] : [head]));
  });
  for (const [entryId, size] of sizes.entries()) {
    const body = { consumerId: 1, messageId: { ledgerId: 1, entryId } };
    writer.send({ type: CommandType.MESSAGE, body }, new Uint8Array(size).fill(entryId));
    writer.send({ type: CommandType.PING, body: {} }, undefined);
  }
  return { writer, pieces };
}

it.each([
  ["around the size that is copied", [1, 224, 225, 224, 70_000, 1]],
  ["beyond one buffer", Array(1000).fill(224)],
])("gives a socket the same bytes in fewer pieces, with entries %s", async (_, sizes) => {
  const single = write(false, sizes).pieces;
  const grouped = write(true, sizes).pieces;
  await Promise.resolve();
  expect(Buffer.concat(grouped).equals(Buffer.concat(single))).toBe(true);
  expect(grouped.length).toBeLessThan(single.length / 2);
});

it("writes a group once if it is flushed before the end of its task", async () => {
  const { writer, pieces } = write(true, [1, 2]);
  writer.flush();
  expect(pieces).toHaveLength(1);
  await Promise.resolve();
  expect(pieces).toHaveLength(1);
});
