import { CommandType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { acks, start } from "../../../testing/consumer-fixture.ts";

it.each([
  [[0], 0, false],
  [[0, 1], 0, false],
  [[0, 1, 2], 0, true],
  // The other keys have moved to another consumer.
  [[0], 2000, true],
])(
  "after an unload with three unsent acknowledgements and the deliveries %j, a drain %i ms later says %s",
  async (again, laterMs, drained) => {
    const f = await start({ type: "Key_Shared" });
    let calls = 0;
    void f.consumer.run(() => void calls++);
    await f.settle();
    const deliver = (entryId) => f.broker.deliver({ entryId, texts: ["x"], metadata: { partitionKey: `k${entryId}` } });
    for (const entryId of [0, 1, 2]) deliver(entryId);
    await f.settle();
    const [{ consumerId }] = f.broker.of(CommandType.SUBSCRIBE);
    f.broker.connection.send({ type: CommandType.CLOSE_CONSUMER, body: { consumerId, requestId: 0 } });
    await f.clock.advance(1000);
    for (const entryId of again) deliver(entryId);
    await f.clock.advance(laterMs);
    const [result] = await Promise.all([f.consumer.close({ drain: true }), f.clock.advance(3000)]);
    expect([calls, acks(f), result]).toEqual([3, [["individual", ...again.map(String)]], { drained }]);
  },
);
