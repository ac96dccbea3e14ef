import { DELAYED_SUFFIX } from "@pulsewire/protocol/queues";
import { AVRO_NOTATION, about, partsOf, rootNameOf, unfitDefault } from "@pulsewire/workbench/schemas/definition";
import { isProto } from "@pulsewire/workbench/schemas/json-schemas";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { topicOf } from "../../admin/row.ts";
import { printable } from "../../printable.ts";
import { creationAdvice } from "../../target/find-topic.ts";
import { printedCommand } from "../../target/printed-command.ts";
import { formatJson } from "../../terminal/json.ts";
import { SchemaFiles } from "../files/schema-files.ts";
import type { SchemaOptions } from "../schema-options.ts";
import type { SchemaRules } from "../schema-rules.ts";
import type { Registry } from "./registry.ts";
import { type Change, reportOf, reportOfKnown, wrongValueLines, wrongValues } from "./report.ts";

/** Runs `pulsewire schema check`. Returns the exit code. */
export async function checkSchema(
  registry: Registry,
  rules: SchemaRules,
  name: string,
  path: string,
  options: SchemaOptions,
): Promise<0 | 1> {
  const change = await readChange(registry, rules, name, path, options);
  const { topic, definition } = change;
  const wrong = await wrongValues(change);
  const conclude = (isAccepted: boolean, strategy: string | undefined, lines: readonly string[]): 0 | 1 => {
    const compatible = isAccepted && wrong.length === 0;
    const misreads = `${path} would give readers of ${topic} wrong values, although the cluster accepts it.`;
    const report = [...(isAccepted === compatible ? lines : lines.with(0, misreads)), ...wrongValueLines(wrong)];
    console.log(
      options.json
        ? formatJson({ topic, compatible, strategy, wrongValues: wrong, report })
        : report.map(printable).join("\n"),
    );
    return compatible ? 0 : 1;
  };
  // The compatibility test passes on a blocked topic.
  const blocked = blockage(change);
  if (blocked !== undefined) throw blocked;
  const known = await knownVersion(change);
  if (known !== undefined) {
    const strategy = await registry.strategy(topic, definition);
    const objections = rules.objectionsToConsumer(change, strategy);
    return conclude(objections.length === 0, strategy, reportOfKnown(change, known, strategy, objections));
  }
  const verdict = await about(path, () => registry.test(topic, definition));
  return conclude(verdict.isCompatible, verdict.strategy, await reportOf(change, verdict));
}

/** Runs `pulsewire schema upload`. Returns the exit code. */
export async function uploadSchema(
  registry: Registry,
  rules: SchemaRules,
  name: string,
  path: string,
  options: SchemaOptions,
): Promise<0 | 1> {
  const registered = await registerChange(await readChange(registry, rules, name, path, options), options);
  if (registered === undefined) return 1;
  if (options.json) console.log(formatJson(registered));
  return 0;
}

/** Registers a schema and reports the outcome. Returns what `--json` prints, or `undefined` if it is incompatible. */
export async function registerChange(change: Change, options: SchemaOptions): Promise<object | undefined> {
  const { registry, path } = change;
  const result = await about(path, () => registry.register(change.topic, change.definition)).catch((error: Error) => {
    const { status } = (error.cause ?? {}) as { status?: number };
    throw (status === 500 && blockage(change)) || error;
  });
  if (typeof result !== "number") {
    console.error((await reportOf(change, result)).map(printable).join("\n"));
    return undefined;
  }
  const isKnown = change.versions.some(({ version }) => version === result);
  // The command may have chosen the message, and Pulsar accepts no other one afterwards.
  const root = isProto(path) ? rootNameOf(change.definition) : undefined;
  const outcome = `${path} is ${isKnown ? "already" : "now"} version ${result} of ${change.topic}.`;
  if (!options.json) console.log(printable(root === undefined ? outcome : `${outcome} Its root message is ${root}.`));
  if (await registry.lacksTopic(change.topic)) {
    const remedy = creationAdvice(registry.target, change.topic);
    console.error(printable(`The topic ${change.topic} does not exist yet. ${remedy}.`));
  }
  return (await registerForDelays(change))
    ? { topic: change.topic, version: result, isNew: !isKnown, root }
    : undefined;
}

/** Gives the schema of a queue also to its topic of long delays. Returns false after it has reported a rejection. */
async function registerForDelays(change: Change): Promise<boolean> {
  const { registry, path, definition } = change;
  const topic = change.topic + DELAYED_SUFFIX;
  if (!topic.startsWith("persistent:") || !(await registry.hasTopic(topic))) return true;
  const result = await about(path, () => registry.register(topic, definition));
  if (typeof result === "number") return true;
  const report = await reportOf({ ...change, topic, versions: await registry.versions(topic) }, result);
  const harm = `Jobs with a long delay cannot use the schema until ${topic} accepts it too.`;
  console.error([...report, harm].map(printable).join("\n"));
  return false;
}

/** Returns the version that a schema already is. Producers can use it, even if it is incompatible with the latest. */
export async function knownVersion(change: Change): Promise<number | undefined> {
  const { registry, rules, topic, definition, versions } = change;
  return versions.length === 0
    ? undefined
    : ((await registry.versionOf(topic, definition)) ?? rules.versionLike(change));
}

async function readChange(
  registry: Registry,
  rules: SchemaRules,
  name: string,
  path: string,
  options: SchemaOptions,
): Promise<Change> {
  const topic = topicOf(name).partitionedTopicName;
  const versions = await registry.versions(topic);
  const definition = await new SchemaFiles([path], options).one(path, versions.at(-1));
  requireVersions(topic, versions, options);
  const change = { registry, rules, topic, path, definition, versions };
  await about(path, () => requireFittingDefaults(change));
  return change;
}

export function requireVersions(topic: string, versions: Change["versions"], options: SchemaOptions): void {
  if (options.requireExisting && versions.length === 0) {
    throw new UsageError(`--require-existing: ${topic} has no schema, or does not exist`);
  }
}

/** Pulsar accepts any default in the first schema of a topic, and fails on it afterwards. */
export async function requireFittingDefaults({ registry, topic, definition }: Change): Promise<void> {
  const isPair = definition.type === "KEY_VALUE";
  const unfit = (isPair ? Object.values(partsOf(definition)) : [definition]).map(unfitDefault).find(Boolean);
  if (unfit === undefined) return;
  // Pulsar compares KEY_VALUE schemas without parsing them, so one that is registered keeps working.
  if (!isPair || (await registry.versionOf(topic, definition)) === undefined) throw new UsageError(unfit);
}

/** Returns the error for a topic whose first schema makes Pulsar reject all others. */
export function blockage({ registry, topic, definition, versions: [first] }: Change): UsageError | undefined {
  const unfit = first && AVRO_NOTATION.includes(definition.type) ? unfitDefault(first) : undefined;
  if (unfit === undefined) return undefined;
  const removal = printedCommand(registry.target, "admin schemas delete", [topic]);
  const remedy = `Run \`${removal}\`, and then upload a corrected schema`;
  return new UsageError(`Version ${first?.version} blocks ${topic} for every producer: ${unfit}. ${remedy}`);
}
