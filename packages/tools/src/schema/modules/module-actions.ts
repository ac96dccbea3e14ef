import { type AvroType, dialectOfDefinition, jsonTypeOf } from "@pulsewire/schemas";
import { about, avroTypeOf, type Definition, isJsonSchema } from "@pulsewire/workbench/schemas/definition";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../../printable.ts";
import { formatJson } from "../../terminal/json.ts";
import { registerChange } from "../cluster/change.ts";
import type { SchemaOptions } from "../schema-options.ts";
import type { Finding } from "../schema-rules.ts";
import { type Admission, admitConsumer, admitProducer, changeOf, SPACES_REMOVED } from "./admission.ts";
import { type BlindSpot, blindSpotLine, blindSpots } from "./blind-spots.ts";
import type { DefinedTopic } from "./defined-topics.ts";
import { checkedEvents } from "./event-changes.ts";

/** The result for a definition, as `--json` prints it. */
interface Result {
  readonly topic: string;
  readonly module: string;
  readonly export: string;
  readonly compatible: boolean;
  readonly strategy: string | undefined;
  readonly acceptsProducers: boolean;
  readonly acceptsConsumers: boolean;
  readonly wrongValues: readonly Finding[];
  readonly unchecked: readonly BlindSpot[];
  readonly report: readonly string[];
}

/** Runs `pulsewire schema check` for modules. Returns the exit code. */
export async function checkDefinitions(defined: readonly DefinedTopic[], options: SchemaOptions): Promise<0 | 1> {
  const topics: Result[] = [];
  for (const own of defined) topics.push(await about(labelOf(own), () => resultOf(own)));
  const failed = topics.filter(({ compatible }) => !compatible).length;
  const report = topics.flatMap((result) => ["", ...result.report]).slice(1);
  if (topics.length > 1) report.push("", `${topics.length - failed} of ${topics.length} definitions are compatible.`);
  console.log(
    options.json ? formatJson({ compatible: failed === 0, report, topics }) : report.map(printable).join("\n"),
  );
  return failed === 0 ? 0 : 1;
}

/** Runs `pulsewire schema upload` for modules, after it has checked all their schemas. Returns the exit code. */
export async function uploadDefinitions(defined: readonly DefinedTopic[], options: SchemaOptions): Promise<0 | 1> {
  const changes = [];
  const report: string[] = [];
  for (const own of defined) {
    const { info, error } = own.offers.producer;
    if (error === undefined && changeOf(own, info) === undefined) continue;
    const admission = await about(labelOf(own), () => admitProducer(own, own.offers));
    const { definition, hasSpaces } = admission;
    if (hasSpaces) throw new UsageError(`${labelOf(own)}: ${SPACES_REMOVED}`);
    if (definition !== undefined) changes.push({ ...own, path: labelOf(own), definition });
    else report.push(`${labelOf(own)} is incompatible with ${own.topic}.`, ...admissionLines("Producers", admission));
  }
  if (report.length > 0) {
    console.error([...report, "Nothing was uploaded."].map(printable).join("\n"));
    return 1;
  }
  if (changes.length === 0) throw new UsageError("No definition has a schema to upload");
  const topics = [];
  for (const change of changes) {
    const registered = await registerChange(change, options);
    if (registered === undefined) return 1;
    topics.push(registered);
  }
  if (options.json) console.log(formatJson({ topics }));
  return 0;
}

async function resultOf(defined: DefinedTopic): Promise<Result> {
  const { registry, topic, offers, versions } = defined;
  const own = changeOf(defined, offers.producer.info)?.definition;
  const tested = versions.at(-1) ?? own;
  const strategy = tested && (await registry.strategy(topic, tested));
  const producers = await admitProducer(defined, offers);
  const consumers = await admitConsumer(defined, offers, strategy);
  const harm = /^(BACKWARD|ALWAYS_COMPATIBLE)/.test(strategy ?? "") ? undefined : offers.producer.forReaders;
  const { wrongValues = [] } = producers;
  const compatible = producers.isAccepted && consumers.isAccepted && harm === undefined && wrongValues.length === 0;
  const types = [versions.at(-1), producers.definition ?? own].flatMap(jsonTypesOf);
  const unchecked =
    offers.shape === undefined ? [] : blindSpots(offers.shape, types, checkedEvents(offers.shape, versions));
  const verdict = `${labelOf(defined)} is ${compatible ? "compatible" : "incompatible"} with ${topic}`;
  return {
    topic,
    module: defined.path,
    export: defined.exportName,
    compatible,
    strategy,
    acceptsProducers: connects(producers),
    acceptsConsumers: consumers.isAccepted,
    wrongValues,
    unchecked,
    report: [
      `${verdict}${strategy ? ` (strategy ${strategy})` : ""}.`,
      ...admissionLines("Producers", producers),
      ...(harm === undefined
        ? []
        : [`    But ${harm}. Keep the field, or set the strategy BACKWARD and deploy consumers first.`]),
      ...admissionLines("Consumers", consumers),
      ...(unchecked.length === 0 ? [] : ["  The registry cannot see:"]),
      ...unchecked.map((spot) => `    ${blindSpotLine(spot)}`),
    ],
  };
}

function labelOf({ exportName, path }: DefinedTopic): string {
  return exportName === "default" ? path : `${exportName} in ${path}`;
}

function connects({ isAccepted, connectsAnyway = false }: Admission): boolean {
  return isAccepted || connectsAnyway;
}

function admissionLines(clients: string, admission: Admission): string[] {
  const [sentence, ...details] = admission.lines;
  const head = `  ${clients} ${connects(admission) ? "can" : "cannot"} connect. ${sentence}`.trimEnd();
  return [head, ...details.filter((line) => line !== "").map((line) => `    ${line}`)];
}

function jsonTypesOf(definition: Definition | undefined): AvroType[] {
  return definition?.type === "JSON" && !isJsonSchema(definition)
    ? [jsonTypeOf(avroTypeOf(definition.schema), dialectOfDefinition(definition.schema, definition.properties))]
    : [];
}
