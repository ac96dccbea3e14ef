import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { type AddressInfo, connect, createServer } from "node:net";
import { expect, it, onTestFinished, vi } from "vitest";
import { createNodeRuntime } from "./index.ts";
import { observeTraffic } from "./node-traffic.ts";

it("lets twenty clusters observe a connection without a warning about listeners", async () => {
  using warn = vi.spyOn(process, "emitWarning");
  for (const traffic of Array.from({ length: 20 }, observeTraffic)) onTestFinished(() => traffic[Symbol.dispose]());
  await using server = createServer((socket) => socket.end()).listen(0, "127.0.0.1");
  await once(server, "listening");
  await once(connect((server.address() as AddressInfo).port, "127.0.0.1"), "close");
  expect(warn).not.toHaveBeenCalled();
});

it("counts a kept HTTP connection as in use only while it has a request", async () => {
  using traffic = observeTraffic();
  await using server = createHttpServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const { network } = createNodeRuntime();
  const pending = (): readonly string[] => traffic.pending(new Set([port]), new Set(), 60_000);
  const busy = `a client uses port ${port}`;
  for (const _ of [1, 2]) {
    const reading = network.fetch(new Request(`http://127.0.0.1:${port}`));
    const [, response] = await once(server, "request");
    expect(pending()).toEqual([busy]);
    response.end();
    await reading;
    expect(pending()).not.toContain(busy);
  }
});
