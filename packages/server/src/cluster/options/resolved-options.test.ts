import { expect, it } from "vitest";
import { resolveOptions } from "./resolved-options.ts";

it.each([
  [2 ** 32, {}, [64, 128]],
  [2 ** 26, {}, [4, 8]],
  [2 ** 26, { managedLedgerCacheSizeMB: 20 }, [20, 8]],
])(
  "fits the buffers of a broker to a memory limit of %i bytes and the settings %j",
  (memoryLimitBytes, given, sizes) => {
    const { settings } = resolveOptions({ memoryLimitBytes, settings: given });
    expect([settings.managedLedgerCacheSizeMB, settings.maxMessagePublishBufferSizeInMB]).toEqual(sizes);
  },
);

it.each([
  [{ host: "[::1]" }, "::1", "[::1]"],
  [{ host: "::1" }, "::1", "[::1]"],
  [{ host: "[::0]" }, "::", "localhost"],
  [{ host: "0:0:0:0:0:0:0:0" }, "::", "localhost"],
  [{ host: "[::]", advertisedAddress: "[2001:db8::1]" }, "::", "[2001:db8::1]"],
  [{ host: "0.0.0.0" }, "0.0.0.0", "localhost"],
])("listens with %j on %s, and advertises %s", (options, host, advertisedAddress) => {
  expect(resolveOptions(options)).toMatchObject({ host, advertisedAddress });
});
