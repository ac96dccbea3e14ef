import { CommandType, encodeFrame } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { expect, test, vi } from "vitest";
import { GatewayConnection } from "./gateway-connection.ts";

function channelOf(hasRoom: boolean) {
  return { setSink: vi.fn(), write: () => hasRoom, pause: vi.fn(), resume: vi.fn(), destroy: vi.fn() };
}

/** Relays data to a client whose queue is full. */
async function stalled() {
  const [client, broker, clock, onClosed] = [channelOf(false), channelOf(true), new ManualClock(), vi.fn()];
  const options = { clock, onClosed, network: { connect: async () => broker }, allowed: { find: () => ({}) } };
  new GatewayConnection(client as never, options as never);
  const fromClient = client.setSink.mock.lastCall?.[0];
  const body = { clientVersion: "test", proxyToBrokerUrl: "broker:6650" };
  fromClient.onData(encodeFrame({ type: CommandType.CONNECT, body }));
  await Promise.resolve();
  broker.setSink.mock.lastCall?.[0].onData(Uint8Array.of(1));
  expect(broker.pause).toHaveBeenCalledOnce();
  return { client, broker, clock, onClosed, fromClient };
}

test("disconnects a client that neither reads nor sends for two minutes", async () => {
  const { client, broker, clock, onClosed, fromClient } = await stalled();
  await clock.advance(119_000);
  fromClient.onData(Uint8Array.of(1));
  await clock.advance(119_000);
  expect(onClosed).not.toHaveBeenCalled();
  await clock.advance(1000);
  for (const ended of [onClosed, client.destroy, broker.destroy]) expect(ended).toHaveBeenCalledOnce();
});

test("keeps an idle client that has read its data", async () => {
  const { broker, clock, onClosed, fromClient } = await stalled();
  fromClient.onDrain();
  fromClient.onData(Uint8Array.of(1));
  await clock.advance(600_000);
  expect(broker.resume).toHaveBeenCalledOnce();
  expect(onClosed).not.toHaveBeenCalled();
});
