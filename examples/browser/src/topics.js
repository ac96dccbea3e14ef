import { defineTopic, jsonSchema, stringSchema } from "@pulsewire/client";
import * as z from "zod";

/** The key keeps the messages of each author in order, also if the topic has partitions. */
export const chat = defineTopic("chat", {
  schema: jsonSchema(z.object({ author: z.string().max(100), text: z.string().max(1000) })),
  key: ({ author }) => author,
  sendTimeoutMs: 10_000,
});

/** What each person is doing. The key is the person's name. */
export const people = defineTopic("people", { schema: stringSchema(), sendTimeoutMs: 10_000 });
