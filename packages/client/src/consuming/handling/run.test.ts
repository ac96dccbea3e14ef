import { CommandType, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { Message } from "../../messages/message.ts";
import { acks, raise, redelivered, start, type WithConsumer } from "../../testing/consumer-fixture.ts";
import { isSettled, outcome } from "../../testing/fixture.ts";
import type { Consumer } from "../options/consumer.ts";
import type { ConsumerOptions } from "../options/consumer-options.ts";
import type { FailureDecision, HandlerContext } from "../options/run-options.ts";

const SHARED: Partial<ConsumerOptions> = { type: "Shared", acknowledgmentGroupTimeMs: 0 };

/** A handler that records its messages and finishes them when the test says so. */
function gates() {
  const open = new Map<string, PromiseWithResolvers<void>>();
  const started: string[] = [];
  const contexts: HandlerContext[] = [];
  const handler = (message: Message, context: HandlerContext): Promise<void> => {
    const gate = Promise.withResolvers<void>();
    started.push(message.text());
    contexts.push(context);
    open.set(message.text(), gate);
    return gate.promise;
  };
  return {
    handler,
    started,
    contexts,
    finish: (text: string) => open.get(text)?.resolve(),
    fail: (text: string) => open.get(text)?.reject(new Error(`${text} failed`)),
  };
}

function deliver({ broker }: WithConsumer, texts: readonly string[], keys: readonly string[] = [], from = 0): void {
  for (const [i, text] of texts.entries()) {
    const partitionKey = keys[i];
    broker.deliver({ entryId: from + i, texts: [text], metadata: partitionKey === undefined ? {} : { partitionKey } });
  }
}

async function running(options: Partial<ConsumerOptions>, run: (consumer: Consumer) => Promise<void>) {
  const fixture = await start({ ...SHARED, ...options });
  const ended = run(fixture.consumer);
  ended.catch(() => undefined);
  await fixture.settle();
  return { ...fixture, ended };
}

describe("consumer.run", () => {
  it("acknowledges a message once its handler has finished, and processes as many as `concurrency` allows", async () => {
    const { handler, started, finish } = gates();
    const f = await running({}, (consumer) => consumer.run(handler, { concurrency: 2 }));
    deliver(f, ["a", "b", "c"]);
    await f.settle();
    expect([started, acks(f)]).toEqual([["a", "b"], []]);
    finish("b");
    await f.settle();
    expect([started, acks(f)]).toEqual([["a", "b", "c"], [["individual", "1"]]]);
  });

  it("accepts a synchronous handler, and one that throws", async () => {
    const f = await running({ negativeAckRedeliveryDelayMs: 10 }, (consumer) =>
      consumer.run((message) => (message.text() === "bad" ? raise() : undefined)),
    );
    deliver(f, ["good", "bad", "better"]);
    await f.clock.advance(10);
    expect(acks(f)).toEqual([
      ["individual", "0"],
      ["individual", "2"],
    ]);
    expect(redelivered(f)).toEqual([[1]]);
  });

  it("stops with its signal: waits for running handlers and leaves the other messages in the queue", async () => {
    const { handler, finish } = gates();
    const stopping = new AbortController();
    const f = await running({ type: "Exclusive" }, (consumer) => consumer.run(handler, { signal: stopping.signal }));
    deliver(f, ["a", "b"]);
    await f.settle();
    stopping.abort();
    await f.settle();
    expect(await isSettled(f.ended)).toBe(false);
    finish("a");
    await f.ended;
    expect(acks(f)).toEqual([["individual", "0"]]);
    expect((await f.consumer.receive()).text()).toBe("b");
  });

  it("resolves only after the broker has confirmed the last acknowledgements", async () => {
    const stopping = new AbortController();
    const f = await running({ acknowledgmentGroupTimeMs: 1000 }, (consumer) =>
      consumer.run(() => stopping.abort(), { signal: stopping.signal }),
    );
    f.broker.on(CommandType.ACK, () => true);
    deliver(f, ["a"]);
    await f.settle();
    const [ack] = f.broker.of(CommandType.ACK);
    expect([ack?.messageId?.[0]?.entryId, typeof ack?.requestId, await isSettled(f.ended)]).toEqual([
      0,
      "number",
      false,
    ]);
    const { requestId, consumerId = 0 } = ack ?? {};
    f.broker.connection.send({ type: CommandType.ACK_RESPONSE, body: { requestId, consumerId } });
    await f.ended;
  });

  it("resolves when the consumer is closed, after the running handlers", async () => {
    const { handler, finish } = gates();
    const f = await running({}, (consumer) => consumer.run(handler));
    deliver(f, ["a"]);
    await f.settle();
    const closing = f.consumer.close();
    await f.settle();
    expect(await isSettled(closing)).toBe(false);
    finish("a");
    await closing;
    await f.ended;
    expect(f.broker.types.slice(-2)).toEqual([CommandType.ACK, CommandType.CLOSE_CONSUMER]);
  });

  it("aborts the signal of a handler that does not finish before the consumer closes", async () => {
    const { handler, contexts } = gates();
    const f = await running({}, (consumer) => consumer.run(handler));
    deliver(f, ["a"]);
    await f.settle();
    expect(contexts[0]?.signal.aborted).toBe(false);
    const closing = f.consumer.close();
    await f.clock.advance(30_000);
    await closing;
    expect(contexts[0]?.signal.aborted).toBe(true);
    await f.ended;
  });

  it("resolves after close({ drain: true }) even if a handler never returns", async () => {
    const { handler, contexts } = gates();
    const f = await running({}, (consumer) => consumer.run(handler));
    deliver(f, ["a"]);
    await f.settle();
    const closing = f.consumer.close({ drain: true, timeoutMs: 100 });
    await f.clock.advance(100);
    await closing;
    await f.ended;
    expect([contexts[0]?.signal.aborted, acks(f)]).toEqual([true, []]);
  });

  it.each(["Exclusive", "Shared"] as const)("ignores a handler that fails after closing, on %s", async (type) => {
    const { handler, fail, contexts } = gates();
    const f = await running({ type }, (consumer) => consumer.run(handler, { onError: () => undefined }));
    deliver(f, ["a"]);
    await f.settle();
    const closing = f.consumer.close({ drain: true, timeoutMs: 100 });
    await f.clock.advance(100);
    await closing;
    await f.ended;
    // An unhandled rejection would fail the test.
    fail("a");
    await f.clock.advance(100);
    expect([contexts.length, acks(f)]).toEqual([1, []]);
  });

  it("rejects with the broker's error if the consumer fails", async () => {
    const f = await running({}, (consumer) => consumer.run(() => undefined));
    f.broker.refuse(CommandType.SUBSCRIBE, 19);
    f.broker.connection.drop();
    await f.clock.advance(1000);
    expect(await outcome(f.ended)).not.toBe("resolved");
  });

  it.each<[string, FailureDecision, string[]]>([
    ["acknowledge", "acknowledge", ["0"]],
    ["deadLetter", "deadLetter", ["0"]],
    ["reconsumeLater", "reconsumeLater", ["0"]],
    ["reconsumeLater with options", { reconsumeLater: { delayMs: 5, properties: { why: "no" } } }, ["0"]],
    ["negativeAcknowledge", "negativeAcknowledge", []],
  ])("follows the decision of onError: %s", async (_name, decision, acknowledged) => {
    const f = await running({ retryEnable: true, negativeAckRedeliveryDelayMs: 100 }, (consumer) =>
      consumer.run(raise, { onError: async () => decision }),
    );
    deliver(f, ["a"]);
    await f.settle();
    expect(acks(f).flatMap((ack) => (ack as string[]).slice(1))).toEqual(acknowledged);
    const topics = f.broker.of(CommandType.PRODUCER).map(({ topic }) => topic.slice(-3));
    const stored =
      decision === "deadLetter"
        ? ["DLQ"]
        : typeof decision === "object" || decision === "reconsumeLater"
          ? ["TRY"]
          : [];
    expect(topics).toEqual(stored);
  });

  it("ends with the handler's error if onError returns stop, and returns the message to the consumer", async () => {
    const f = await running({}, (consumer) => consumer.run(raise, { onError: () => "stop" }));
    deliver(f, ["a", "b"]);
    await expect(f.ended).rejects.toThrow("on purpose");
    expect([(await f.consumer.receive()).text(), (await f.consumer.receive()).text()]).toEqual(["a", "b"]);
  });

  it("keeps the order of each key, and lets later messages wait for a failed one", async () => {
    const { handler, started, finish, fail, contexts } = gates();
    const f = await running({ type: "Key_Shared", negativeAckRedeliveryDelayMs: 100 }, (consumer) =>
      consumer.run(handler, { concurrency: 8, onError: () => undefined }),
    );
    deliver(f, ["x1", "x2", "y1"], ["x", "x", "y"]);
    await f.settle();
    expect(started).toEqual(["x1", "y1"]);
    fail("x1");
    finish("y1");
    await f.clock.advance(99);
    expect(started).toEqual(["x1", "y1"]);
    await f.clock.advance(1);
    expect([started, contexts.at(-1)?.attempt]).toEqual([["x1", "y1", "x1"], 2]);
    finish("x1");
    await f.settle();
    expect(started.at(-1)).toBe("x2");
  });

  it("moves a failed message to the dead-letter topic after its last attempt, in the order of its key", async () => {
    const attempts: string[] = [];
    const f = await running(
      { type: "Key_Shared", negativeAckRedeliveryDelayMs: 100, deadLetterPolicy: { maxRedeliverCount: 1 } },
      (consumer) =>
        consumer.run((message) => {
          attempts.push(message.text());
          if (message.text() === "bad") raise();
        }),
    );
    deliver(f, ["bad", "good"], ["x", "x"]);
    await f.clock.advance(100);
    expect(attempts).toEqual(["bad", "bad", "good"]);
    expect(f.broker.sent.map(({ texts }) => texts)).toEqual([["bad"]]);
  });

  it("retries a failed message of an Exclusive subscription without redelivering the others", async () => {
    const { handler, started, fail } = gates();
    const f = await running({ type: "Exclusive", negativeAckRedeliveryDelayMs: 100 }, (consumer) =>
      consumer.run(handler, { concurrency: 2, onError: () => undefined }),
    );
    deliver(f, ["a", "b"]);
    await f.settle();
    fail("a");
    await f.clock.advance(100);
    expect([started, redelivered(f)]).toEqual([["a", "b", "a"], []]);
  });

  it("does not process a message twice if the connection is lost while its handler runs", async () => {
    const { handler, started, finish } = gates();
    const f = await running({}, (consumer) => consumer.run(handler, { concurrency: 2 }));
    deliver(f, ["a", "b"]);
    await f.settle();
    f.broker.connection.drop();
    await f.clock.advance(1000);
    deliver(f, ["a", "b", "c"]);
    await f.settle();
    finish("a");
    finish("b");
    await f.settle();
    expect(started).toEqual(["a", "b", "c"]);
  });

  it("fails a handler after handlerTimeoutMs, aborts its signal and continues", async () => {
    const { handler, started, contexts } = gates();
    const errors: unknown[] = [];
    const f = await running({}, (consumer) =>
      consumer.run(handler, { handlerTimeoutMs: 50, onError: (error) => void errors.push(error) }),
    );
    deliver(f, ["stuck", "next"]);
    await f.settle();
    const { signal } = contexts[0] as HandlerContext;
    await f.clock.advance(50);
    expect([started, signal.aborted]).toEqual([["stuck", "next"], true]);
    expect(errors).toEqual([expect.objectContaining({ code: "Timeout" })]);
  });

  it("does not acknowledge a message that the handler has settled itself", async () => {
    const f = await running({ negativeAckRedeliveryDelayMs: 10 }, (consumer) =>
      consumer.run((message) => consumer.negativeAcknowledge(message)),
    );
    deliver(f, ["a"]);
    await f.clock.advance(10);
    expect([acks(f), redelivered(f)]).toEqual([[], [[0]]]);
  });

  it("fetches only as many messages ahead as a slow handler needs", async () => {
    const { handler } = gates();
    const f = await running({}, (consumer) => consumer.run(handler, { concurrency: 4 }));
    // The first permits were for a full queue, so the consumer has subscribed again.
    expect(f.flows()).toEqual([64, 4]);
    deliver(f, ["a", "b", "c", "d"]);
    await f.settle();
    expect(
      f
        .flows()
        .slice(2)
        .reduce((sum, permits) => sum + permits, 0),
    ).toBeLessThanOrEqual(8);
  });

  it("fetches more messages ahead for a fast handler", async () => {
    const f = await running({}, (consumer) => consumer.run(() => undefined));
    // Use up all permits several times.
    for (let sent = 0, round = 0; round < 8; round++) {
      const granted = f
        .flows()
        .slice(1)
        .reduce((sum, permits) => sum + permits, 0);
      deliver(f, new Array(granted - sent).fill("a"), [], sent);
      sent = granted;
      await f.settle();
    }
    expect(Math.max(...f.flows().slice(1))).toBeGreaterThan(50);
  });

  it("rejects invalid arguments, a second run, and a run beside receive or a listener", async () => {
    const f = await start(SHARED);
    const run = f.consumer.run.bind(f.consumer) as (...args: unknown[]) => Promise<void>;
    const handler = (): void => undefined;
    for (const args of [
      [],
      ["text"],
      [handler, { concurrency: 0 }],
      [handler, { concurency: 2 }],
      [handler, { signal: {} }],
      [handler, { onError: "stop" }],
      [handler, { handlerTimeoutMs: -1 }],
      [handler, 5],
    ]) {
      expect(await outcome(run(...args))).toBe("InvalidConfiguration");
    }
    const waiting = f.consumer.receive();
    expect(await outcome(f.consumer.run(handler))).toBe("InvalidConfiguration");
    deliver(f, ["a"]);
    await waiting;
    const first = f.consumer.run(handler);
    expect(await outcome(f.consumer.run(handler))).toBe("InvalidConfiguration");
    expect(await outcome(f.consumer.receive())).toBe("InvalidConfiguration");
    expect(await outcome(f.consumer.batchReceive())).toBe("InvalidConfiguration");
    await f.consumer.close();
    await first;
    expect(await outcome(f.consumer.run(handler))).toBe("AlreadyClosed");
    const listening = await start({ messageListener: handler });
    expect(await outcome(listening.consumer.run(handler))).toBe("InvalidConfiguration");
  });
});

describe("a message listener with messageListenerConcurrency", () => {
  it("processes several messages at the same time, but those of a key in order on Key_Shared subscriptions", async () => {
    const { handler, started, finish } = gates();
    const f = await start({
      type: "Key_Shared",
      messageListener: (message) => handler(message, undefined as never),
      messageListenerConcurrency: 3,
    });
    deliver(f, ["x1", "x2", "y1", "z1"], ["x", "x", "y", "z"]);
    await f.settle();
    expect(started).toEqual(["x1", "y1", "z1"]);
    finish("x1");
    await f.settle();
    expect(started.at(-1)).toBe("x2");
  });

  it("needs a messageListener", async () => {
    expect(await outcome(start({ messageListenerConcurrency: 3 }))).toBe("InvalidConfiguration");
  });
});

describe("a failed message of run stays unacknowledged", () => {
  async function failed(decision: unknown, options: Partial<ConsumerOptions> = {}): Promise<WithConsumer> {
    const onError = (): FailureDecision => decision as FailureDecision;
    const f = await running({ negativeAckRedeliveryDelayMs: 1000, ...options }, (consumer) =>
      consumer.run(raise, { onError }),
    );
    f.broker.refuse(CommandType.PRODUCER, ServerError.AuthorizationError);
    f.broker.deliver({ consumerId: f.broker.of(CommandType.SUBSCRIBE)[0]?.consumerId ?? 0, entryId: 0, texts: ["a"] });
    await f.settle();
    await f.clock.advance(1000);
    expect([acks(f), redelivered(f)]).toEqual([[], [[0]]]);
    return f;
  }

  it.each([
    ["deadLetter", "deadLetter needs a consumer with a deadLetterPolicy"],
    ["reconsumeLater", "retryEnable"],
    ["ack", "onError must return one of"],
  ])("if onError returns %s, which the consumer cannot do", async (decision, reason) => {
    const { lines } = await failed(decision);
    expect(lines).toEqual([expect.stringMatching(`and so did onError: .*${reason}`)]);
  });

  it.each([
    ["deadLetter", "dead-letter", { deadLetterPolicy: { maxRedeliverCount: 5 } }],
    ["reconsumeLater", "retry", { retryEnable: true }],
  ])("if the topic for %s rejects it", async (decision, topic, options) => {
    const { lines } = await failed(decision, options);
    expect(lines).toContainEqual(expect.stringContaining(`cannot store 1:0:-1 in the ${topic} topic`));
  });
});

describe("run with receipts", () => {
  it("logs an acknowledgement that the broker rejects, and continues", async () => {
    const f = await running({ ackReceiptEnabled: true }, (consumer) => consumer.run(() => undefined));
    f.broker.on(CommandType.ACK, ({ requestId, consumerId }, connection) => {
      const body = { requestId, consumerId, error: ServerError.NotAllowedError, message: "on purpose" };
      connection.send({ type: CommandType.ACK_RESPONSE, body });
      return true;
    });
    deliver(f, ["a", "b"]);
    await f.settle();
    expect(f.lines).toEqual([0, 1].map((id) => expect.stringContaining(`cannot acknowledge 1:${id}:-1`)));
  });

  it("sends the acknowledgements of a lost connection again if no message has a key", async () => {
    const options = { type: "Exclusive", ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 5000 };
    const f = await running(options, (consumer) => consumer.run(() => undefined));
    deliver(f, ["a"]);
    await f.settle();
    f.broker.connection.drop();
    await f.clock.advance(10_000);
    expect(acks(f)).toEqual([["individual", "0"]]);
  });

  it("sends the acknowledgements of a lost connection again if it delays a message but orders no keys", async () => {
    const options = { type: undefined, ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 5000 };
    const f = await running(options, (consumer) => consumer.run(() => undefined, { orderedByKey: false }));
    const publishTime = f.clock.now();
    f.broker.deliver({ entryId: 0, texts: ["a"], metadata: { publishTime, deliverAtTime: publishTime + 100 } });
    await f.settle();
    await f.clock.advance(200);
    f.broker.connection.drop();
    await f.clock.advance(10_000);
    expect(acks(f)).toEqual([["individual", "0"]]);
  });

  it("drops and reports the acknowledgements of a lost connection if it orders by key", async () => {
    const f = await running({ ackReceiptEnabled: true, acknowledgmentGroupTimeMs: 5000 }, (consumer) =>
      consumer.run(() => undefined, { orderedByKey: true }),
    );
    deliver(f, ["a"], ["k"]);
    await f.settle();
    f.broker.connection.drop();
    await f.clock.advance(10_000);
    expect(acks(f)).toEqual([]);
    expect(f.lines).toContainEqual(expect.stringMatching(/cannot acknowledge 1:0:-1: .*taken the message back/));
  });
});
