import { CommandType, encodeEntry } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { FakeBroker } from "../testing/fake-broker.ts";
import { memoryRuntime } from "../testing/fixture.ts";
import { RemoteCluster } from "./remote-cluster.ts";

it("scans each entry once, whatever the sizes of batches are, and ends behind hidden entries", async () => {
  const sizes = fc.array(fc.constantFrom(1, 1, 2, 30), { maxLength: 8 });
  const property = fc.property(sizes, fc.nat(1), async (sizes, hidden) => {
    const { runtime, network, clock } = memoryRuntime();
    const broker = await FakeBroker.start(network);
    const at = (entryId) => ({ ledgerId: 1, entryId });
    const last = at(sizes.length + hidden - 1);
    const state = { permits: 0, next: 0, released: -1 };
    broker.on(CommandType.FLOW, ({ consumerId, messagePermits }, connection) => {
      for (state.permits += messagePermits; state.permits > 0 && state.next < sizes.length; state.next++) {
        const metadata = { producerName: "p", sequenceId: 0, publishTime: 0, numMessagesInBatch: sizes[state.next] };
        const body = { consumerId, messageId: at(state.next) };
        connection.send({ type: CommandType.MESSAGE, body }, encodeEntry(metadata, Uint8Array.of(state.next)));
        state.permits -= sizes[state.next];
      }
      return true;
    });
    broker.on(CommandType.ACK, ({ messageId }) => {
      state.released = messageId.at(-1).entryId;
      return true;
    });
    broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
      const passed = state.released === sizes.length - 1 ? last : at(state.released);
      const body = { requestId, lastMessageId: last, consumerMarkDeletePosition: passed };
      connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body });
      return true;
    });
    const remote = new RemoteCluster({ serviceUrl: broker.url, runtime });
    const digest = (position, entry) => [position, entry.at(-1)];
    let found: unknown[] | undefined;
    void Array.fromAsync(remote.scan({ topic: "persistent://a/b/t", subscription: "s", digest })).then((groups) => {
      found = groups.flat();
    });
    for (let i = 0; i < 10 && found === undefined; i++) await clock.advance(hidden * 200);
    expect(found).toEqual(sizes.map((_, i) => [at(i), i]));
    expect([state.released, broker.of(CommandType.CLOSE_CONSUMER).length]).toEqual([sizes.length - 1, 1]);
    await remote.close();
  });
  await fc.assert(property, {
    seed: 1,
    numRuns: 5,
    examples: [
      [[], 0],
      [[3, ...Array(24).fill(1)], 0],
    ],
  });
});
