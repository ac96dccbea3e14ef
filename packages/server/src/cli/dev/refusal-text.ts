import { type PrintedOptions, printedCommand } from "@pulsewire/tools/target/printed-command";
import { shownTopic } from "@pulsewire/tools/terminal/shown-topic";
import type { SchemaRefusal } from "../../broker/schemas/schema-admission.ts";
import {
  consumerIncompatibilities,
  consumerStrategy,
  incompatibilities,
} from "../../broker/schemas/schema-compatibility.ts";
import { type SchemaVersion, schemaInfoOf } from "../../broker/schemas/schema-info.ts";
import type { SchemaSettings } from "../../broker/schemas/schema-validity.ts";
import type { SchemaCompatibilityStrategy } from "../../broker/settings/policy-settings.ts";
import type { SchemaOffer } from "../../broker/topic/client-observer.ts";
import { schemaChanges } from "./schema-changes.ts";

const CHANGES_MAX = 10;

export interface RefusalFacts {
  readonly offer: SchemaOffer;
  readonly refusal: SchemaRefusal;
  readonly versions: readonly SchemaVersion[];
  readonly strategy: SchemaCompatibilityStrategy;
  readonly settings: SchemaSettings;
  /** The full names of the topic, and of its retry and dead-letter topics. */
  readonly topics: readonly string[];
  readonly adminUrl: string;
  /** The modules of `--topics`. */
  readonly modules: readonly string[];
  /** Whether the cluster is about to close, usually because the refusal has ended the command. */
  readonly isClosing: boolean;
}

/** Returns the lines that say what has changed in a refused schema, how to stay compatible, and how to start afresh. */
export function refusalText(facts: RefusalFacts): string[] {
  const { offer, refusal, versions, strategy, settings } = facts;
  const { role, schema, topic } = offer;
  const head = `Schema refused on ${shownTopic(topic.name.partitionedTopicName)}, for a ${role}`;
  const reason = `${head}: ${refusal.message.replace(/org\.apache\.[\w.]+: /g, "")}`;
  if (schema === undefined || refusal.kind === "invalid") return [reason];
  if (versions.length === 0) return role === "consumer" ? [reason, UNTYPED, ...afresh(facts)] : [reason];
  const info = schemaInfoOf(schema);
  const [first] = (role === "consumer" ? consumerIncompatibilities : incompatibilities)(
    versions,
    info,
    strategy,
    settings,
  );
  const earlier = versions.find(({ version }) => version === first?.version);
  if (earlier === undefined) return [reason];
  const changes = schemaChanges(earlier, info);
  if (changes.length === 0) return [reason, ...afresh(facts)];
  return [
    `${head}. Production would refuse it too. Changes since version ${earlier.version}:`,
    ...changes.slice(0, CHANGES_MAX).map((change) => `  ${change}`),
    ...(changes.length > CHANGES_MAX ? [`  and ${changes.length - CHANGES_MAX} more`] : []),
    `To stay compatible (${strategy}): ${earlier.type === info.type ? ruleOf(role === "consumer" ? consumerStrategy(strategy) : strategy) : "keep the type of the schema, or use another topic"}.`,
    ...afresh(facts),
  ];
}

const UNTYPED =
  "The topic has messages or clients without a schema. To stay compatible, subscribe without one, or let a producer with the schema connect first.";

function ruleOf(strategy: SchemaCompatibilityStrategy): string {
  if (strategy === "ALWAYS_INCOMPATIBLE") return "keep the schema as it is, or use another topic";
  return [
    ...(strategy.startsWith("FORWARD") ? [] : ["make new fields optional or give them a default"]),
    ...(strategy.startsWith("BACKWARD") ? [] : ["keep the required fields"]),
    "keep names and types",
  ]
    .join(", ")
    .replace(/, (?!.*, )/, ", and ");
}

function afresh({ topics, adminUrl, modules, isClosing }: RefusalFacts): string[] {
  const commands = topics.map(
    (name) => `  ${devCommand(adminUrl, "topics delete", [shownTopic(name)], { force: true, yes: true })}`,
  );
  return [
    isClosing
      ? "To start this topic afresh, run pulsewire dev without a command, stop the topic's old consumers, and delete it with its messages:"
      : "To start this topic afresh, stop its old consumers, delete it with its messages, and restart the refused client:",
    ...commands,
    // Otherwise a client would create the topic first, without its partitions and policies.
    ...(modules.length === 0 ? [] : [`  ${applyCommand(modules, adminUrl)}`]),
    "To delete all data instead, start pulsewire dev with --reset.",
  ];
}

/** Returns the command that sets up the cluster of `dev` for its modules. */
export function applyCommand(modules: readonly string[], adminUrl: string): string {
  return devCommand(adminUrl, "apply", modules);
}

/** Returns a command for the cluster of `dev`, which is usually installed only in the project. */
function devCommand(adminUrl: string, command: string, args: readonly string[], options?: PrintedOptions): string {
  return `npx --no-install ${printedCommand({ flags: { "admin-url": adminUrl } }, command, args, options)}`;
}
