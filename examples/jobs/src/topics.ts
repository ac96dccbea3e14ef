import { defineQueue, jsonSchema } from "@pulsewire/client";
import * as z from "zod";

export { cancellations } from "./cancelling.ts";
export { progress } from "./progress.ts";

const Report = z.object({ id: z.string(), pages: z.int().positive() });
export type Report = z.infer<typeof Report>;

// For fairness, each tenant has a queue of its own. The other recipes need only one queue.
const options = { schema: jsonSchema(Report), attempts: 3, handlerTimeoutMs: 600_000 };
export const acme = defineQueue("reports-acme", options);
export const globex = defineQueue("reports-globex", options);
