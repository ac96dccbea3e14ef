import { defineQueue, jsonSchema } from "@pulsewire/client";
import { z } from "zod";

const schema = jsonSchema(z.object({ customer: z.string(), report: z.string() }));

export const jobs = defineQueue("jobs", { schema });
export const merged = defineQueue("merged", { schema, mergeBy: (job) => job.customer });
