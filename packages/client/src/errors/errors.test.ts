import { ServerError } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { ServerResponseError } from "./errors.ts";

it.each([
  ["ProducerBlockedQuotaExceededError", 1],
  ["ProducerBlockedQuotaExceededException", 1],
  ["ProducerBusy", 0],
])("the error %s names the cursor of deduplication %i times", (code, count) => {
  const { message } = new ServerResponseError(ServerError[code], "refused").about("cannot send to orders");
  expect(message.split("pulsar.dedup")).toHaveLength(count + 1);
});
