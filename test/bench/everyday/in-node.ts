// The program of a row in Node. Its argument is an `Assignment` in JSON, and `workload.ts` describes its input.

import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { jsonSchema, PulsarClient, type PulsarClientOptions, type Schema } from "@pulsewire/client";
import { avroSchema } from "@pulsewire/client/avro";
import type * as Api from "@pulsewire/pulsar-client";
import { eventValues, OrderEvent } from "./events.ts";
import { officialWorkload } from "./official-workload.ts";
import { definition, MaskedOrder, maskedValues, Order, orderValues, PricedOrder, pricedValues } from "./orders.ts";
import { ownWorkload } from "./own-workload.ts";
import type { Row } from "./rows.ts";
import { sdkTelemetry } from "./telemetry.ts";
import { type Assignment, defined, performerOf, type Workload } from "./workload.ts";

function schemaOf({ value }: Row): Schema<Order> | undefined {
  if (value === "zod") return jsonSchema(Order, { name: "Order" });
  if (value === "unchecked") return jsonSchema<Order>();
  if (value === "definition") return jsonSchema<Order>({ definition });
  return value === "avro" ? avroSchema<Order>(definition) : undefined;
}

async function workloadOf({ row, serviceUrl, ca, officialApi }: Assignment): Promise<Workload> {
  if (officialApi !== undefined) {
    const Pulsar = createRequire(import.meta.url)(officialApi) as typeof Api;
    return officialWorkload(row, new Pulsar.Client({ serviceUrl, log: () => undefined }));
  }
  const tls = ca === undefined ? undefined : { ca };
  const telemetry = row.telemetry && (await sdkTelemetry());
  const client = new PulsarClient(defined<PulsarClientOptions>({ serviceUrl, tls, telemetry }));
  if (row.transforms) {
    const schema = jsonSchema(PricedOrder, { storeInput: ["placedAt", "items[].price"] });
    return ownWorkload(row, client, row.value === "zod" ? schema : undefined, pricedValues());
  }
  if (row.mask)
    return ownWorkload(row, client, row.value === "zod" ? jsonSchema(MaskedOrder) : undefined, maskedValues());
  if (row.events)
    return ownWorkload(row, client, row.value === "zod" ? jsonSchema(OrderEvent) : undefined, eventValues());
  return ownWorkload(row, client, schemaOf(row), orderValues(row.value));
}

const perform = performerOf(await workloadOf(JSON.parse(process.argv[2] as string)));
const steps = createInterface({ input: process.stdin }).once("close", () => process.exit());
for await (const step of steps) console.log(JSON.stringify(await perform(step)));
