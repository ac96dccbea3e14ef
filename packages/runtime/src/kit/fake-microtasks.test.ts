import { runInNewContext } from "node:vm";
import { afterEach, expect, it, vi } from "vitest";
import { brokenResponses } from "./fake-microtasks.ts";

afterEach(() => void vi.unstubAllGlobals());

function fakeBody(pull) {
  const start = (controller) => controller.enqueue(Uint8Array.of(1));
  const body = new ReadableStream({ start, pull });
  vi.stubGlobal("queueMicrotask", vi.fn());
  vi.stubGlobal(
    "Response",
    class {
      body = body;
    },
  );
}

it("explains a body that stalls while queueMicrotask is fake", async () => {
  fakeBody(() => undefined);
  expect(await brokenResponses()).toContain('remove "queueMicrotask"');
});

it("accepts a fake queueMicrotask if a body still ends", async () => {
  fakeBody((controller) => controller.close());
  expect(await brokenResponses()).toBeUndefined();
});

it("accepts a body whose promises come from another context, as in Jest", async () => {
  fakeBody((controller) => controller.close());
  const { read } = ReadableStreamDefaultReader.prototype;
  const Foreign = runInNewContext("Promise");
  using _read = vi.spyOn(ReadableStreamDefaultReader.prototype, "read").mockImplementation(function () {
    return Foreign.resolve(read.call(this));
  });
  expect(await brokenResponses()).toBeUndefined();
});

it("does not judge the bodies of a browser", async () => {
  fakeBody(() => undefined);
  // A bound function prints as native code.
  vi.stubGlobal("Response", Response.bind());
  expect(await brokenResponses()).toBeUndefined();
});
