import { CommandType, ProducerAccessMode, ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { isSettled, startFixture } from "../../testing/fixture.ts";

it("keeps its place while the topic is taken, and asks again if the broker has forgotten it", async () => {
  const { client, broker, clock } = await startFixture();
  let isTaken = true;
  broker.on(CommandType.PRODUCER, () => {
    if (!isTaken) return false;
    const { requestId, producerAccessMode } = broker.of(CommandType.PRODUCER).at(-1);
    broker.connection.send(
      producerAccessMode === ProducerAccessMode.WaitForExclusive
        ? { type: CommandType.PRODUCER_SUCCESS, body: { requestId, producerName: "p", producerReady: false } }
        : { type: CommandType.ERROR, body: { requestId, error: ServerError.ProducerBusy, message: "taken" } },
    );
    return true;
  });
  const standby = client.createProducer({ topic: "t", accessMode: "WaitForExclusive" });
  await clock.advance(45_000);
  expect([await isSettled(standby), broker.of(CommandType.CLOSE_PRODUCER)]).toEqual([false, []]);
  isTaken = false;
  await clock.advance(11_000);
  expect((await standby).isConnected).toBe(true);
  expect(broker.of(CommandType.CLOSE_PRODUCER)).toHaveLength(2);
});
