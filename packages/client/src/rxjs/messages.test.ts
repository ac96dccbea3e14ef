import { CommandType } from "@pulsewire/protocol";
import { firstValueFrom, lastValueFrom, take, toArray } from "rxjs";
import { describe, expect, it, vi } from "vitest";
import type { Consumer } from "../consuming/options/consumer.ts";
import { consumerOf, deliver, fixture, open, permits } from "../testing/rxjs-fixture.ts";
import { type Delivery, messages$ } from "./index.ts";

describe("messages$", () => {
  it("emits received messages in order, and completes when the consumer is closed", async () => {
    const consumer = await consumerOf();
    const all = lastValueFrom(messages$(consumer).pipe(toArray()));
    deliver(["a", "b", "c"]);
    await fixture.settle();
    await consumer.close();
    expect((await all).map((d) => d.message.text())).toEqual(["a", "b", "c"]);
  });

  it("accepts an automocked client and consumer", async () => {
    const consumer = vi.mockObject(await consumerOf());
    consumer.receive.mockResolvedValueOnce({ value: "a" }).mockReturnValue(new Promise(() => undefined));
    const client = vi.mockObject(fixture.client);
    client.subscribe.mockResolvedValue(consumer);
    const { message } = await firstValueFrom(messages$(client, { topic: "t", subscription: "s" }));
    expect(message.value).toBe("a");
  });

  it("completes if its client closes while it subscribes, and fails if the client was closed before", async () => {
    await open();
    const stream = messages$(fixture.client, { topic: "t", subscription: "s" }).pipe(toArray());
    const early = lastValueFrom(stream);
    await fixture.client.close();
    expect(await early).toEqual([]);
    await expect(lastValueFrom(stream)).rejects.toMatchObject({ code: "AlreadyClosed" });
  });

  it("emits at most maxInFlight unsettled deliveries, so that a slow subscriber fills the queue", async () => {
    const consumer = await consumerOf({ receiverQueueSize: 10 });
    const got: Delivery[] = [];
    messages$(consumer, { maxInFlight: 4 }).subscribe((d) => got.push(d));
    deliver(Array.from({ length: 10 }, (_, i) => `m${i}`));
    await fixture.settle();
    expect(got).toHaveLength(4);
    expect(consumer.queuedMessages).toBe(6);
    expect(permits()).toBe(10);
    for (const d of got.slice(0, 4)) d.release();
    await fixture.settle();
    expect(got).toHaveLength(8);
    expect(consumer.queuedMessages).toBe(2);
    expect(permits()).toBeGreaterThan(10);
  });

  it("leaves the consumer open and its messages in the queue when the subscriber unsubscribes", async () => {
    const consumer = await consumerOf();
    const first = lastValueFrom(messages$(consumer).pipe(take(2), toArray()));
    deliver(["a", "b", "c"]);
    expect((await first).map((d) => d.message.text())).toEqual(["a", "b"]);
    expect((await consumer.receive()).text()).toBe("c");
  });

  it("cancels its receive when the subscriber unsubscribes, so that another receiver gets the next message", async () => {
    const consumer = await consumerOf();
    messages$(consumer).subscribe().unsubscribe();
    const subscription = messages$(consumer).subscribe();
    await fixture.settle();
    subscription.unsubscribe();
    await fixture.settle();
    const receiving = consumer.receive();
    deliver(["a"]);
    expect((await receiving).text()).toBe("a");
  });

  it("opens a consumer if given a client and options, and closes it when the subscriber unsubscribes", async () => {
    await open();
    const got: string[] = [];
    const subscription = messages$(fixture.client, { topic: "t", subscription: "s" }).subscribe((d) =>
      got.push(d.message.text()),
    );
    await fixture.settle();
    deliver(["a"]);
    await fixture.settle();
    expect(got).toEqual(["a"]);
    subscription.unsubscribe();
    await fixture.settle();
    expect(fixture.broker.types).toContain(CommandType.CLOSE_CONSUMER);
  });

  it("fails with the error of subscribe", async () => {
    await open();
    fixture.broker.refuse(CommandType.SUBSCRIBE, 5);
    const failing = lastValueFrom(messages$(fixture.client, { topic: "t", subscription: "s" }));
    await expect(failing).rejects.toMatchObject({ code: "ConsumerBusy" });
  });

  it("rejects invalid sources and options", async () => {
    const consumer = await consumerOf();
    expect(() => messages$(null as unknown as Consumer)).toThrow(/InvalidConfiguration: messages\$ accepts/);
    expect(() => messages$({} as Consumer)).toThrow(/InvalidConfiguration: messages\$ accepts/);
    expect(() => messages$(consumer, { maxInFlight: 0 })).toThrow(/maxInFlight must be a whole number/);
  });
});
