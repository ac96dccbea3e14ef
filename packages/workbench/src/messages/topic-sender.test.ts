import { PulsarError } from "@pulsewire/client";
import { expect, it, vi } from "vitest";
import { parseTopic } from "../topics/topic-name.ts";
import { TopicSender } from "./topic-sender.ts";

it.each([
  [undefined, false],
  ["TopicNotFound", true],
  ["Timeout", false],
  ["ServiceNotReady", false],
  ["AuthorizationError", false],
])("if the lookup of a queue's marks has the error %s, batching is %s", async (code, batchingEnabled) => {
  const client = {
    getPartitionsForTopic: async (name) => (code ? Promise.reject(new PulsarError(code, "no answer")) : [name]),
    createProducer: vi.fn(async () => ({})),
  };
  await TopicSender.open({ client: async () => client }, parseTopic("mails"));
  expect(client.createProducer.mock.calls).toMatchObject([[{ batchingEnabled }]]);
});
