import { CommandType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { outcome, startFixture } from "../../testing/fixture.ts";
import { numbers, start } from "../../testing/producer-fixture.ts";

describe("without batchingMaxPublishDelayMs", () => {
  it("awaited sends need no time", async () => {
    const { broker, producer } = await start();
    for (const text of numbers(3)) await producer.send(text);
    expect(broker.sent.map((s) => s.texts)).toEqual([["0"], ["1"], ["2"]]);
  });

  it("the messages of one tick share a batch", async () => {
    const { broker, producer } = await start();
    await Promise.all(numbers(3).map((text) => producer.send(text)));
    expect(broker.sent.map((s) => s.texts)).toEqual([["0", "1", "2"]]);
  });

  it("steady traffic forms a batch for each millisecond", async () => {
    const { broker, producer, clock } = await start();
    broker.autoReceipts = false;
    let confirmed = 0;
    // Eight messages in a millisecond, each in a tick of its own. A receipt takes a quarter of a millisecond.
    for (const text of numbers(81)) {
      const due = broker.sent.slice(confirmed);
      void producer.send(text);
      await clock.advance(0.125);
      for (const { body } of due) broker.connection.receipt(body.producerId, Number(body.sequenceId), confirmed++);
      await clock.settle();
    }
    expect(broker.sent.map((s) => s.texts.length)).toEqual([1, ...Array(10).fill(8)]);
  });

  it("messages that are far apart do not wait, although earlier ones are in flight", async () => {
    const { broker, producer, clock } = await start();
    broker.autoReceipts = false;
    for (const text of numbers(3)) {
      void producer.send(text);
      await clock.settle();
      expect(broker.sent.at(-1)?.texts).toEqual([text]);
      await clock.advance(1);
    }
  });

  it("a burst after a quiet time forms batches from its second tick on", async () => {
    const { broker, producer, clock } = await start();
    broker.autoReceipts = false;
    void producer.send("early");
    await clock.advance(100);
    for (const text of numbers(9)) {
      void producer.send(text);
      await clock.advance(0.25);
    }
    expect(broker.sent.map((s) => s.texts.length)).toEqual([1, 1, 4, 4]);
  });

  it("a rejected message does not count as in flight", async () => {
    const { broker, producer, clock } = await start({ sendTimeoutMs: 100 });
    broker.autoReceipts = false;
    const first = outcome(producer.send("lost"));
    await clock.advance(100);
    expect(await first).toBe("Timeout");
    void producer.send("next");
    await clock.settle();
    expect(broker.sent.map((s) => s.texts)).toEqual([["lost"], ["next"]]);
  });

  it("all partitions wait while one has an entry in flight, and then send together", async () => {
    const { broker, client, clock } = await startFixture();
    broker.on(CommandType.PARTITIONED_METADATA, ({ requestId }, connection) => {
      const body = { requestId, partitions: 3, response: 0 as const };
      connection.send({ type: CommandType.PARTITIONED_METADATA_RESPONSE, body });
      return true;
    });
    const producer = await client.createProducer({ topic: "t", messageRouter: ({ key }) => Number(key) });
    broker.autoReceipts = false;
    for (const key of numbers(3)) {
      void producer.send({ key, data: key });
      await clock.advance(0.25);
    }
    expect(broker.sent.map((s) => s.texts)).toEqual([["0"]]);
    await clock.advance(0.5);
    expect(broker.sent.map((s) => s.texts)).toEqual([["0"], ["1"], ["2"]]);
  });
});

it("a lone message waits for batchingMaxPublishDelayMs, even if that is 1 ms", async () => {
  const { broker, producer, clock } = await start({ batchingMaxPublishDelayMs: 1 });
  void producer.send("x");
  await clock.advance(0.5);
  expect(broker.sent.length).toBe(0);
  await clock.advance(0.5);
  expect(broker.sent.length).toBe(1);
});
