import { afterEach, describe, expect, it } from "vitest";
import { createMemoryNetwork } from "./memory/memory-network.ts";
import type { Channel, ChannelSink, HttpHandlers, Listener, Network } from "./network.ts";
import { createNodeRuntime } from "./node/index.ts";
import { WebChannel } from "./web/web-channel.ts";

const IGNORE: ChannelSink = { onData: () => undefined, onDrain: () => undefined, onClose: () => undefined };

const listeners: Listener[] = [];
afterEach(async () => {
  for (const listener of listeners.splice(0)) await listener.close();
});

async function listen(network: Network, accept: (channel: Channel) => void): Promise<string> {
  const handlers: HttpHandlers = {
    fetch: async () => new Response(),
    upgrade: () => ({ messageBytesMax: 1000, accept }),
  };
  const listener = await network.listenHttp({ host: "127.0.0.1", port: 0 }, handlers);
  listeners.push(listener);
  return `ws://127.0.0.1:${listener.port}/`;
}

/** Returns text and binary messages to their sender. */
const echo = (channel: Channel): void =>
  channel.setSink({
    ...IGNORE,
    onData: (chunk) => channel.write(chunk),
    onText: (text) => channel.writeText(text),
  });

describe.each([
  ["node", createNodeRuntime().network],
  ["memory", createMemoryNetwork()],
])("text messages over the %s network", (_, network) => {
  it("arrive as text, in the same order as binary messages", async () => {
    const url = await listen(network, echo);
    const channel = await network.connect({ transport: "websocket", url });
    const received: unknown[] = [];
    const last = Promise.withResolvers<void>();
    channel.setSink({
      ...IGNORE,
      onData: (chunk) => received.push([...chunk]),
      onText(text) {
        received.push(text);
        if (text === "last") last.resolve();
      },
    });
    channel.writeText("grüezi");
    channel.write(Uint8Array.of(1), Uint8Array.of(2));
    channel.writeText("last");
    await last.promise;
    expect(received).toEqual(["grüezi", [1, 2], "last"]);
    channel.close();
  });

  it("close a channel if its sink accepts only binary messages", async () => {
    const closed = Promise.withResolvers<Error | undefined>();
    const url = await listen(network, (channel) => channel.setSink({ ...IGNORE, onClose: (e) => closed.resolve(e) }));
    const channel = await network.connect({ transport: "websocket", url });
    channel.setSink(IGNORE);
    channel.writeText("text");
    expect((await closed.promise)?.message).toBe("received a text message on a binary WebSocket");
  });

  it("are rejected on a connection that is not a WebSocket", async () => {
    const listener = await network.listen({ host: "127.0.0.1", port: 0 }, (channel) => channel.setSink(IGNORE));
    listeners.push(listener);
    const channel = await network.connect({ transport: "tcp", host: "127.0.0.1", port: listener.port });
    expect(() => channel.writeText("text")).toThrow("Unsupported: text messages require a WebSocket");
    channel.destroy();
  });
});

describe("text messages in a browser", () => {
  it("are held, like binary messages, while the channel is paused", () => {
    const sent: unknown[] = [];
    const socket = { send: (data: unknown) => sent.push(data), bufferedAmount: 0 } as unknown as ConstructorParameters<
      typeof WebChannel
    >[0];
    const channel = new WebChannel(socket, "ws://a/");
    const received: unknown[] = [];
    channel.setSink({ ...IGNORE, onData: (chunk) => received.push([...chunk]), onText: (text) => received.push(text) });
    const receive = (data: unknown): void => void socket.onmessage?.({ data } as MessageEvent);
    channel.pause();
    receive("first");
    receive(Uint8Array.of(2).buffer);
    expect(received).toEqual([]);
    channel.resume();
    receive("third");
    expect(received).toEqual(["first", [2], "third"]);
    expect([channel.writeText("out"), sent]).toEqual([true, ["out"]]);
  });
});
