import { setImmediate } from "node:timers/promises";
import { afterEach, expect, it, vi } from "vitest";
import { ReadPace } from "./read-pace.ts";
import { system } from "./system-timers.ts";

afterEach(() => vi.restoreAllMocks());

function start(side) {
  let nowMs = 0;
  vi.spyOn(system, "monotonicMs").mockImplementation(() => nowMs);
  const socket = { isPaused: false, pause: () => (socket.isPaused = true), resume: () => (socket.isPaused = false) };
  const pace = new ReadPace(socket, side);
  return { socket, pace, read: (ms) => pace.deliver({ onData: () => (nowMs += ms) }, new Uint8Array(1)) };
}

it("a client pauses a busy socket for one turn of the event loop", async () => {
  const { socket, read } = start("client");
  read(2);
  expect(socket.isPaused).toBe(false);
  read(2);
  expect(socket.isPaused).toBe(true);
  await setImmediate();
  read(2);
  expect(socket.isPaused).toBe(false);
});

it("a socket stays paused for its owner after that turn", async () => {
  const { socket, pace, read } = start("client");
  read(5);
  pace.pause();
  await setImmediate();
  expect(socket.isPaused).toBe(true);
  pace.resume();
  expect(socket.isPaused).toBe(false);
});

it("a server keeps reading", () => {
  const { socket, read } = start("server");
  read(100);
  expect(socket.isPaused).toBe(false);
});
