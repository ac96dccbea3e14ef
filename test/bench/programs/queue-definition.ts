import { defineQueue, jsonSchema } from "@pulsewire/client";
import { z } from "zod";

export const jobs = defineQueue("jobs", { schema: jsonSchema(z.object({ customer: z.string(), report: z.string() })) });
