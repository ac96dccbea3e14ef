import type { SchemaInfo } from "@pulsewire/client";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { shellQuoted } from "@pulsewire/workbench/shell-quoted";
import { shortName, type TopicRef } from "@pulsewire/workbench/topics/topic-name";
import { webSocketUrl } from "../cluster/access/cluster-url.ts";

const quoted = (text: string): string => JSON.stringify(text);

/** Returns a program that sends the same message. */
export function asTypeScript(topic: TopicRef, message: SeenMessage, url: string): string {
  const { sentKey: key, orderingKey, properties, eventTime, schema } = message;
  const fields: string[] = [];
  if (key !== undefined) fields.push(`key: ${typeof key === "string" ? quoted(key) : bytesOf(key)}`);
  if (orderingKey !== undefined) fields.push(`orderingKey: ${bytesOf(orderingKey)}`);
  if (Object.keys(properties).length > 0) fields.push(`properties: ${JSON.stringify(properties)}`);
  if (eventTime > 0) fields.push(`eventTime: ${eventTime}`);
  const options = fields.map((field) => `  ${field},`);
  // `client.send` takes `null` only as the removal of a key.
  const sending =
    message.content.kind === "nothing" && key === undefined
      ? [
          "const producer = await client.createProducer({ topic });",
          "await producer.send({",
          "  data: null,",
          ...options,
          "});",
        ]
      : [`await client.send(topic, ${dataOf(message)}${optionsOf(options)});`];
  return [
    'import { defineTopic, PulsarClient } from "@pulsewire/client";',
    "",
    `const client = new PulsarClient({ serviceUrl: ${quoted(webSocketUrl(url))} });`,
    `const topic = defineTopic(${quoted(shortName(topic))}${optionsOf(schema ? schemaLines(schema) : [])});`,
    ...sending,
    "await client.close();",
    "",
  ].join("\n");
}

/** Returns the last argument of a call, unless it has no lines. */
function optionsOf(lines: readonly string[]): string {
  return lines.length === 0 ? "" : [", {", ...lines, "}"].join("\n");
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
    return `Buffer.from("${bytes.toHex()}", "hex")`;
  }
}

/** Returns the command that prints a message. */
export function asPulsarAdmin({ topic, ledgerId, entryId }: SeenMessage): string {
  return `pulsar-admin topics get-message-by-id ${shellQuoted(topic)} --ledgerId ${ledgerId} --entryId ${entryId}`;
}
