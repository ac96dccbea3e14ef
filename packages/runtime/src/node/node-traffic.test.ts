import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { observeTraffic } from "./node-traffic.ts";

it("lets twenty clusters observe a connection without a warning about listeners", async () => {
  using warn = vi.spyOn(process, "emitWarning");
  for (const traffic of Array.from({ length: 20 }, observeTraffic)) onTestFinished(() => traffic[Symbol.dispose]());
  await using server = createServer((socket) => socket.end()).listen(0, "127.0.0.1");
  await once(server, "listening");
  await once(connect((server.address() as AddressInfo).port, "127.0.0.1"), "close");
  expect(warn).not.toHaveBeenCalled();
});
