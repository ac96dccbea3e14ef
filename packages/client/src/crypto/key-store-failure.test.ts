import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { KeyStoreFailures } from "./key-store-failure.ts";

it.each([
  [{ code: "ENOENT", message: "open '/my connector app/503/a.pem'" }, "missing", "missing"],
  [{ message: "billing-connector has failed", cause: { status: 404 } }, "missing", "missing"],
  [{ name: "ResourceNotFoundException", message: "ECONNREFUSED" }, "missing", "missing"],
  [{ code: "EACCES", message: "open '/billing-connector/a.pem'" }, "unclear", "unclear"],
  [{ message: "no such key: timeout-key" }, "missing", "missing"],
  [{ message: "key not found", cause: { code: "ECONNREFUSED" } }, "unavailable", "unavailable"],
  [{ code: "ENOENT", syscall: "connect" }, "unavailable", "unavailable"],
  [{ code: "ENOTFOUND" }, "unavailable", "unavailable"],
  [{ response: { status: 503 }, message: "not found" }, "unavailable", "unavailable"],
  [{ name: "ThrottlingException" }, "unavailable", "unavailable"],
  [new DOMException("aborted", "TimeoutError"), "unavailable", "unavailable"],
  [{ message: "getaddrinfo ENOTFOUND vault" }, "unavailable", "unclear"],
  [{ message: "read ECONNRESET" }, "unavailable", "unavailable"],
  [{ code: 14, message: "No connection established" }, "unavailable", "unavailable"],
  [{ name: "ConnectError", message: "[not_found]" }, "unavailable", "missing"],
])("the error %j of a key reader means %s at first, and %s after five minutes", async (error, first, later) => {
  const clock = new ManualClock();
  const store = new KeyStoreFailures(clock);
  const fail = () => store.onFailure("id", "timeout-key", error);
  for (let minute = 0; minute < 10; minute++) {
    expect(fail()).toBe(minute < 5 ? first : later);
    await clock.advance(60_000);
  }
  store.onSuccess("id");
  expect(fail()).toBe(first);
  await clock.advance(3_600_000);
  expect(fail()).toBe(first);
});
