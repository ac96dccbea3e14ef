import { hex, type SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { shortName, type TopicRef } from "@pulsewire/workbench/topics/topic-name";

const quoted = (text: string): string => JSON.stringify(text);

/** Returns a program that sends the same message. */
export function asTypeScript(topic: TopicRef, message: SeenMessage, origin: string): string {
  const { key, properties, eventTime } = message;
  const fields = [`data: ${dataOf(message)}`];
  if (key !== undefined) fields.push(`key: ${quoted(key)}`);
  if (Object.keys(properties).length > 0) fields.push(`properties: ${JSON.stringify(properties)}`);
  if (eventTime > 0) fields.push(`eventTime: ${eventTime}`);
  return [
    'import { PulsarClient } from "@pulsewire/client";',
    "",
    `const client = new PulsarClient({ serviceUrl: ${quoted(origin.replace(/^http/, "ws"))} });`,
    `const producer = await client.createProducer({ topic: ${quoted(shortName(topic))} });`,
    "await producer.send({",
    ...fields.map((field) => `  ${field},`),
    "});",
    "await client.close();",
    "",
  ].join("\n");
}

function dataOf({ content, data }: SeenMessage): string {
  if (content.kind === "nothing") return "null";
  try {
    return quoted(new TextDecoder("utf-8", { fatal: true }).decode(data));
  } catch {
    // Not a text.
    return `Buffer.from("${hex(data)}", "hex")`;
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
