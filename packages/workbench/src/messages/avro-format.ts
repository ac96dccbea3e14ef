import type { SchemaFormat } from "@pulsewire/client";
import { decodeAvro, parseAvro } from "@pulsewire/schemas";

/** Lets the client decode messages with AVRO schemas. The client's own format generates code, which the page forbids. */
export const avroFormat: SchemaFormat = {
  types: ["AVRO"],
  reader({ schema }) {
    const type = parseAvro(new TextDecoder().decode(schema), { lenient: true });
    return { decode: (data) => decodeAvro(type, data) };
  },
};
