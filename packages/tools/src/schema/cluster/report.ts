import type { Definition, Version } from "@pulsewire/workbench/schemas/definition";
import type { Finding, Proposal, SchemaRules } from "../schema-rules.ts";
import { breaksOf } from "./breaks.ts";
import type { Break } from "./field-pairs.ts";
import type { Registry, Subscription, Verdict } from "./registry.ts";

/** Maximum number of fields, versions or subscriptions in a list. */
const LISTED_MAX = 20;

/** A schema that is meant to become the next version of a topic. */
export interface Change extends Proposal {
  readonly registry: Registry;
  readonly rules: SchemaRules;
  readonly topic: string;
  readonly path: string;
}

/** Returns the cluster's verdict, and which fields fail which readers. `wrongValueLines` has those that fail no reader. */
export async function reportOf(change: Change, { isCompatible, strategy, reason }: Verdict): Promise<string[]> {
  const { registry, topic, path, versions } = change;
  if (versions.length === 0 && isCompatible) return [`${path} would be the first schema of ${topic}.`];
  const objections = isCompatible ? [] : change.rules.objectionsTo(change, strategy);
  const rejected = sectionsOf(objections);
  const allowed = sectionsOf(await otherBreaks(change, objections));
  const subscriptions = rejected.length + allowed.length === 0 ? [] : await registry.subscriptions(topic);
  const linesOf = (sections: readonly Section[]): string[] =>
    limited(
      sections.map((section) => ["", ...sectionLines(section, subscriptions)]),
      "",
    ).flat();
  const verdict = `${path} is ${isCompatible ? "compatible" : "incompatible"} with ${topic}`;
  // If this command finds no cause, the cluster has other rules, and may object to anything.
  const isUnexplained = !isCompatible && rejected.length === 0;
  return [
    `${verdict}${strategy ? ` (strategy ${strategy})` : ""}.`,
    ...(isUnexplained && reason ? [`The cluster says: ${reason}`] : []),
    ...linesOf(rejected),
    ...(allowed.length === 0 || isUnexplained ? [] : ["", "The cluster does not object to the following:"]),
    ...linesOf(allowed),
  ];
}

/** Returns whether consumers can still use a schema that is the version `known`, and which fields prevent it. */
export function reportOfKnown(
  { topic, path }: Change,
  known: number,
  strategy: string | undefined,
  objections: readonly Finding[],
): string[] {
  const already = `${path} is already version ${known} of ${topic}`;
  if (objections.length === 0) return [`${already}.`];
  return [
    `${already}, but a consumer with it cannot subscribe${strategy ? ` (strategy ${strategy})` : ""}.`,
    ...conflictLines(objections),
  ];
}

/** Returns which fields of a consumer's schema conflict with which versions. */
export function conflictLines(objections: readonly Finding[]): string[] {
  const sections = sectionsOf(objections).map(({ direction, versions, breaks }) => {
    const which = versionList(versions);
    const heads = {
      backward: `It cannot read messages of ${which}:`,
      forward: `Its messages cannot be read with ${which}:`,
    };
    return ["", direction === undefined ? `It conflicts with ${which}:` : heads[direction], ...fieldLines(breaks)];
  });
  return limited(sections, "").flat();
}

/**
 * Returns where readers would get wrong values without an error, between a change and any version. A topic can store
 * messages of each version, whatever its strategy. What the latest version already misreads is not due to the change.
 */
export async function wrongValues({ definition, versions }: Proposal): Promise<Finding[]> {
  const latest = versions.at(-1);
  if (latest === undefined) return [];
  // The encoding of a pair is a property.
  const isLatest = latest.type === definition.type && latest.schema === definition.schema;
  if (isLatest && latest.type !== "KEY_VALUE") return [];
  const found: Finding[] = [];
  for (const version of versions) {
    const own = await findingsBetween(definition, version, true);
    if (own.length > 0) found.push(...without(own, await findingsBetween(latest, version, true)));
  }
  return found;
}

export function wrongValueLines(findings: readonly Finding[]): string[] {
  const sections = sectionsOf(findings).map(({ direction, versions, breaks }) => [
    "",
    direction === "backward"
      ? `Consumers with the new schema get wrong values from messages of ${versionList(versions)}, without an error:`
      : `Old consumers with ${versionList(versions)} get wrong values from new messages, without an error:`,
    ...fieldLines(breaks),
  ]);
  return limited(sections, "").flat();
}

/** Returns what else fails between a change and the latest version. */
async function otherBreaks({ definition, versions }: Change, objections: readonly Finding[]): Promise<Finding[]> {
  const latest = versions.at(-1);
  if (latest === undefined || objections.some(({ direction }) => direction === undefined)) return [];
  return without(await findingsBetween(definition, latest, false), objections);
}

/** Returns either the silent breaks in both directions, or the others. */
async function findingsBetween(definition: Definition, earlier: Version, areSilent: boolean): Promise<Finding[]> {
  const { version } = earlier;
  const as = (direction: Finding["direction"], breaks: readonly Break[]): Finding[] =>
    breaks
      .filter(({ isSilent = false }) => isSilent === areSilent)
      .map(({ path, message }) => ({ version, direction, path, message }));
  return [
    ...as("backward", await breaksOf(definition, earlier)),
    ...as("forward", await breaksOf(earlier, definition)),
  ];
}

function without(findings: readonly Finding[], others: readonly Finding[]): Finding[] {
  const keyOf = ({ version, direction, path, message }: Finding): string => [version, direction, path, message].join();
  const known = new Set(others.map(keyOf));
  return findings.filter((finding) => !known.has(keyOf(finding)));
}

/** Versions that break in one direction for the same reasons. */
interface Section {
  readonly direction: Finding["direction"];
  readonly versions: number[];
  readonly breaks: readonly Break[];
}

function sectionsOf(findings: readonly Finding[]): Section[] {
  const sections = new Map<string, Section>();
  for (const direction of [undefined, "backward", "forward"] as const) {
    const byVersion = new Map<number, Break[]>();
    for (const { version, path, message } of findings.filter((finding) => finding.direction === direction)) {
      byVersion.getOrInsertComputed(version, () => []).push({ path, message });
    }
    for (const [version, breaks] of [...byVersion].sort(([a], [b]) => a - b)) {
      const key = JSON.stringify([direction, breaks]);
      sections.getOrInsertComputed(key, () => ({ direction, versions: [], breaks })).versions.push(version);
    }
  }
  return [...sections.values()];
}

function sectionLines({ direction, versions, breaks }: Section, subscriptions: readonly Subscription[]): string[] {
  const [which, fields] = [versionList(versions), fieldLines(breaks)];
  if (direction === undefined) return [`The new schema cannot follow ${which}:`, ...fields];
  // The cluster tells neither the version of a consumer nor that of a backlog.
  if (direction === "backward") {
    const waiting = subscriptions
      .filter(({ backlog }) => backlog > 0)
      .map(({ name, backlog }) => `${name} (${backlog})`);
    const head = `Consumers with the new schema cannot read old messages of ${which}:`;
    return [head, ...fields, ...listLine("Subscriptions with a backlog", waiting)];
  }
  const connected = subscriptions.flatMap(({ name, consumers }) =>
    consumers.map((own) => `${own} (subscription ${name})`),
  );
  const idle = subscriptions.filter(({ consumers }) => consumers.length === 0).map(({ name }) => name);
  return [
    `Old consumers with ${which} cannot read new messages:`,
    ...fields,
    ...listLine("Connected consumers", connected),
    ...listLine("Subscriptions without a consumer", idle),
  ];
}

function versionList(versions: readonly number[]): string {
  return `version${versions.length === 1 ? "" : "s"} ${versions.join(", ")}`;
}

function fieldLines(breaks: readonly Break[]): string[] {
  const lines = breaks.map(({ path, message }) => [`  ${path === "" ? "" : `${path}: `}${message}`]);
  return limited(lines, "  ").flat();
}

function listLine(label: string, names: readonly string[]): string[] {
  return names.length === 0
    ? []
    : [
        `  ${label}: ${limited(
          names.map((name) => [name]),
          "",
        ).join(", ")}`,
      ];
}

function limited(items: readonly string[][], indent: string): string[][] {
  const more = items.length - LISTED_MAX;
  return more > 0 ? [...items.slice(0, LISTED_MAX), [`${indent}and ${more} more`]] : [...items];
}
