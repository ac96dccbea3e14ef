import { afterEach, describe, expect, it, vi } from "vitest";
import { webNetwork } from "./web-network.ts";

afterEach(() => void vi.unstubAllGlobals());

/** Replaces the global `fetch` with `answer`. */
const answering = (answer: (request: Request, init: RequestInit) => Promise<Response>): void =>
  void vi.stubGlobal("fetch", answer);

describe("webNetwork.fetch", () => {
  it("returns the status, headers and body of a response", async () => {
    answering(async () => new Response("taken", { status: 409, headers: { "x-is": "here" } }));
    const response = await webNetwork.fetch(new Request("http://a/"));
    expect([response.status, response.headers.get("x-is"), await response.text()]).toEqual([409, "here", "taken"]);
  });

  it("accepts a time limit that is not a whole number", async () => {
    answering(async () => new Response("here"));
    expect((await webNetwork.fetch(new Request("http://a/"), { timeoutMs: 4999.98 })).status).toBe(200);
  });

  it("returns an opaque redirect unchanged", async () => {
    const hidden = { type: "opaqueredirect", status: 0, body: null } as Response;
    answering(async () => hidden);
    expect(await webNetwork.fetch(new Request("http://a/", { redirect: "manual" }))).toBe(hidden);
  });

  it("rejects a response that is too large, and cancels the transfer", async () => {
    const cancel = vi.fn();
    const endless = new ReadableStream({
      pull: (controller) => controller.enqueue(new Uint8Array(1000)),
      cancel,
    });
    answering(async () => new Response(endless));
    const asked = webNetwork.fetch(new Request("http://a/"), { answerBytesMax: 5000 });
    await expect(asked).rejects.toMatchObject({ code: "AnswerTooLarge" });
    expect(cancel).toHaveBeenCalledOnce();
  });

  it("rejects with a specific code if the request fails, times out or is aborted", async () => {
    answering(() => Promise.reject(new TypeError("Failed to fetch")));
    await expect(webNetwork.fetch(new Request("http://a/"))).rejects.toMatchObject({ code: "ConnectFailed" });
    const whenAborted: Parameters<typeof answering>[0] = (_, { signal }) =>
      new Promise((__, reject) => {
        const end = (): void => reject(signal?.reason);
        if (signal?.aborted === true) end();
        else signal?.addEventListener("abort", end);
      });
    answering(whenAborted);
    const late = webNetwork.fetch(new Request("http://a/"), { timeoutMs: 5 });
    await expect(late).rejects.toMatchObject({ code: "ConnectTimeout" });
    const aborted = new Request("http://a/", { signal: AbortSignal.abort() });
    await expect(webNetwork.fetch(aborted)).rejects.toMatchObject({ code: "Aborted" });
  });
});

it("does not wait for a WebSocket if the signal is already aborted", async () => {
  const close = vi.fn();
  vi.stubGlobal(
    "WebSocket",
    class {
      close = close;
    },
  );
  const connecting = webNetwork.connect({ transport: "websocket", url: "ws://a/" }, { signal: AbortSignal.abort() });
  await expect(connecting).rejects.toMatchObject({ code: "Aborted" });
  expect(close).toHaveBeenCalledOnce();
});

it("ends only the WebSocket that has not opened at the time limit, and no open one at an abort", async () => {
  const sockets = [];
  vi.stubGlobal(
    "WebSocket",
    class {
      close = vi.fn();
      constructor() {
        sockets.push(this);
      }
    },
  );
  const aborter = new AbortController();
  const connect = () =>
    webNetwork.connect({ transport: "websocket", url: "ws://a/" }, { timeoutMs: 1, signal: aborter.signal });
  const [open, silent] = [connect(), connect()];
  sockets[0].onopen();
  await Promise.all([open, expect(silent).rejects.toMatchObject({ code: "ConnectTimeout" })]);
  aborter.abort();
  expect(sockets.map(({ close }) => close.mock.calls.length)).toEqual([0, 1]);
});
