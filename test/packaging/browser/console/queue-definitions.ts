// Unequal queues for the tests and the pictures of the page Queues.
import { defineQueue, jsonSchema } from "@pulsewire/client";
import { z } from "zod";

export const mails = defineQueue("mails", {
  schema: jsonSchema(z.object({ to: z.string() })),
  attempts: 2,
  retryDelayMs: 3_600_000,
});

/** Has no schema, and its name begins with that of another queue. */
export const bulk = defineQueue("mails-bulk", { attempts: 1 });

/** Has the name of a queue in another namespace. */
export const shop = defineQueue("public/shop/mails", {
  schema: jsonSchema<string>(),
  schedules: { digest: { everyMs: 1000, job: "digest" } },
});
