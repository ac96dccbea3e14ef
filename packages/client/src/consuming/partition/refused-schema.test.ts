import { CommandType, ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { start } from "../../testing/consumer-fixture.ts";
import { outcome } from "../../testing/fixture.ts";

it("an open consumer keeps trying after IncompatibleSchema, but a new one rejects", async () => {
  const { broker, client, clock, lines, drain } = await start();
  broker.refuse(CommandType.SUBSCRIBE, ServerError.IncompatibleSchema);
  broker.connection.drop();
  await clock.advance(10_000);
  expect(client.health()).toMatchObject({ ready: false, disconnected: [{ error: { code: "IncompatibleSchema" } }] });
  expect(lines).toContainEqual(expect.stringMatching(/IncompatibleSchema.*retrying/));
  expect(await outcome(client.subscribe({ topic: "t", subscription: "new" }))).toBe("IncompatibleSchema");
  broker.off(CommandType.SUBSCRIBE);
  await clock.advance(60_000);
  broker.deliver({ entryId: 0, texts: ["a"] });
  expect([await drain(), client.health().ready]).toEqual([["a"], true]);
});
