import { DELAYED_SUFFIX } from "@pulsewire/protocol/queues";
import { escapeControls } from "@pulsewire/runtime";
import { indentedJson, isJsonArray, type Json, jsonText } from "@pulsewire/schemas";
import { each } from "@pulsewire/workbench/admin/requests";
import { AVRO_NOTATION, rootNameOf, sorted, type Version } from "@pulsewire/workbench/schemas/definition";
import { jsonIn, member } from "@pulsewire/workbench/schemas/json";
import { printable } from "../../printable.ts";
import { printedCommand } from "../../target/printed-command.ts";
import type { SchemaOptions } from "../schema-options.ts";
import type { Registry } from "./registry.ts";

/** Runs `pulsewire schema get`. */
export async function getSchema(registry: Registry, topic: string, options: SchemaOptions): Promise<0> {
  const schema = await registry.schema(topic, options.version);
  const readable = readableDefinition(schema);
  const all = {
    version: BigInt(schema.version),
    type: schema.type,
    schema: readable ?? schema.schema,
    properties: sorted(schema.properties),
  };
  const shown = options.definition ? readable : all;
  printLines(shown === undefined ? schema.schema : indentedJson(shown));
  return 0;
}

/** Returns a definition as JSON, unless other spaces would make it another version. */
function readableDefinition({ type, schema }: Version): Json | undefined {
  const json = jsonIn(schema);
  if (typeof json !== "object" || json === null) return undefined;
  const isAvro = AVRO_NOTATION.includes(type) && (isJsonArray(json) || member(json, "fields") !== undefined);
  return isAvro || jsonText(json) === schema ? json : undefined;
}

/** Runs `pulsewire schema list`. */
export async function listSchemas(registry: Registry, name: string, { json }: SchemaOptions): Promise<0> {
  const isNamespace = name.split("/").length === 2;
  const rows = isNamespace ? await latestOfTopics(registry, name) : (await registry.versions(name)).map(rowOf);
  if (json) printLines(JSON.stringify(rows, undefined, 2));
  else if (rows.length > 0) console.log(tableOf(rows));
  else console.error(printable(isNamespace ? `No existing topic of ${name} has a schema.` : `${name} has no schema.`));
  // Pulsar has no request that lists schemas, and an upload does not create its topic.
  if (isNamespace && !json) {
    const command = printedCommand(registry.target, "schema list", ["TOPIC"]);
    console.error(`A schema whose topic is not created yet is not listed. \`${command}\` shows it.`);
  }
  return 0;
}

type Row = Readonly<Record<string, string | number | null>>;

async function latestOfTopics(registry: Registry, namespace: string): Promise<Row[]> {
  // No URL can name a topic that is called `.` or `..`.
  const skipped = /\/(__change_events|__transaction_|\.\.?$)/;
  // The topic of long delays only repeats the schema of its queue.
  const topics = (await registry.topics(namespace)).filter(
    (topic) => !skipped.test(topic) && !topic.endsWith(DELAYED_SUFFIX),
  );
  const rows = await each(topics, async (topic) => {
    const latest = await registry.find(topic);
    return latest === undefined ? [] : [{ topic, ...rowOf(latest) }];
  });
  return rows.flat();
}

function rowOf(schema: Version): Row {
  const { version, type, timestamp } = schema;
  const registered = timestamp > 0 ? new Date(timestamp).toJSON() : null;
  return { version, type, name: rootNameOf(schema) ?? null, registered };
}

function tableOf(rows: readonly Row[]): string {
  const head = Object.keys(rows[0] ?? {}).map((name) => name.toUpperCase());
  const lines = [head, ...rows.map((row) => Object.values(row).map((cell) => printable(String(cell ?? "-"))))];
  const widths = head.map((_, column) => lines.reduce((max, line) => Math.max(max, line[column]?.length ?? 0), 0));
  const padded = lines.map((line) => line.map((cell, column) => cell.padEnd(widths[column] ?? 0)));
  return padded.map((line) => line.join("  ").trimEnd()).join("\n");
}

/** Prints text without characters that control the terminal. Within JSON, their escapes have the same value. */
function printLines(text: string): void {
  console.log(text.split(/\r?\n/).map(escapeControls).join("\n"));
}
