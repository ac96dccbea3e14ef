// The program of a row in a browser. It posts each result to `/next`, and the response is its next step.
import { jsonSchema, PulsarClient } from "@pulsewire/client";
import { Order, orderValues } from "./orders.ts";
import { ownWorkload } from "./own-workload.ts";
import { type Assignment, performerOf } from "./workload.ts";

async function next(result: object): Promise<string> {
  const response = await fetch("/next", { method: "POST", body: JSON.stringify(result) });
  return response.text();
}

try {
  const { row, serviceUrl } = JSON.parse(await next({})) as Assignment;
  if (document.hidden) throw new Error("the page is hidden, so the client would not batch as usual");
  const schema = row.value === "zod" ? jsonSchema(Order, { name: "Order" }) : undefined;
  const perform = performerOf(ownWorkload(row, new PulsarClient({ serviceUrl }), schema, orderValues(row.value)));
  for (let result = {}; ;) result = await perform(await next(result));
} catch (error) {
  await next({ error: String(error) });
}
