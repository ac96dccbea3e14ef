import type { SchemaInfo } from "@pulsewire/client";
import { toHex } from "@pulsewire/schemas";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { shortName, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { webSocketUrl } from "../cluster/access/cluster-url.ts";

const quoted = (text: string): string => JSON.stringify(text);

/** Returns a program that sends the same message. */
export function asTypeScript(topic: TopicRef, message: SeenMessage, url: string): string {
  const { sentKey: key, orderingKey, properties, eventTime, schema } = message;
  const fields = [`data: ${dataOf(message)}`];
  if (key !== undefined) fields.push(`key: ${typeof key === "string" ? quoted(key) : bytesOf(key)}`);
  if (orderingKey !== undefined) fields.push(`orderingKey: ${bytesOf(orderingKey)}`);
  if (Object.keys(properties).length > 0) fields.push(`properties: ${JSON.stringify(properties)}`);
  if (eventTime > 0) fields.push(`eventTime: ${eventTime}`);
  return [
    'import { PulsarClient } from "@pulsewire/client";',
    "",
    `const client = new PulsarClient({ serviceUrl: ${quoted(webSocketUrl(url))} });`,
    "const producer = await client.createProducer({",
    `  topic: ${quoted(shortName(topic))},`,
    ...(schema === undefined ? [] : schemaLines(schema)),
    "});",
    "await producer.send({",
    ...fields.map((field) => `  ${field},`),
    "});",
    "await client.close();",
    "",
  ].join("\n");
}

/** Without the schema that the payload was written with, consumers would decode it with their own. */
function schemaLines({ name, type, schema, properties }: SchemaInfo): string[] {
  return [
    "  schema: {",
    "    info: {",
    `      name: ${quoted(name)},`,
    `      type: ${quoted(type)},`,
    `      schema: ${bytesOf(schema)},`,
    `      properties: ${JSON.stringify(properties)},`,
    "    },",
    "    encode: (data: Uint8Array) => data,",
    "    decode: (data: Uint8Array) => data,",
    "  },",
  ];
}

function dataOf({ content, data }: SeenMessage): string {
  return content.kind === "nothing" ? "null" : bytesOf(data);
}

function bytesOf(bytes: Uint8Array): string {
  try {
    return `Buffer.from(${quoted(new TextDecoder("utf-8", { fatal: true, ignoreBOM: true }).decode(bytes))})`;
  } catch {
    // Not a text.
    return `Buffer.from("${toHex(bytes)}", "hex")`;
  }
}

/** Quotes a text for a shell, which then interprets no character in it. */
export function shellQuoted(text: string): string {
  return /^[\w./:@-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** Returns the command that prints a message. */
export function asPulsarAdmin({ topic, ledgerId, entryId }: SeenMessage): string {
  return `pulsar-admin topics get-message-by-id ${shellQuoted(topic)} --ledgerId ${ledgerId} --entryId ${entryId}`;
}
