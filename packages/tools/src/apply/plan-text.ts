import { counted, formatBytes } from "@pulsewire/runtime/units";
import { printable } from "../printable.ts";
import type { Colors } from "../terminal/colors.ts";
import { shownTopic } from "../terminal/shown-topic.ts";
import { byTopic, needsConfirmation, type Plan, type Remark, type Step } from "./steps.ts";

/** Returns the printable lines of a plan: a paragraph for each namespace, topic and remark, each with an empty line. */
export function planLines({ steps, conflicts, warnings }: Plan, colors: Colors): string[] {
  const namespaces = steps.flatMap((step) => ("namespace" in step ? [[step.namespace, [step]] as const] : []));
  const changes = [...namespaces, ...byTopic(steps)].map(([name, own]) => {
    const stored = (own as readonly Step[]).find(needsConfirmation)?.storedBytes;
    const head = `${shownTopic(name)}${stored === undefined ? "" : ` (stores ${formatBytes(stored)})`}`;
    const lines = own.flatMap((step) => {
      const mark = needsConfirmation(step) ? colors.yellow("!") : colors.green("+");
      return [`  ${mark} ${printable(stepText(step))}`, ...detailsOf(step).map((line) => `      ${printable(line)}`)];
    });
    return [colors.bold(printable(head)), ...lines];
  });
  const paragraphs = [
    ...changes,
    ...remarkParagraphs(colors.yellow("Warning"), warnings),
    ...remarkParagraphs(colors.red("Conflict"), conflicts),
  ];
  return paragraphs.flatMap((lines) => [...lines, ""]);
}

/** Returns what a step does, such as "create the topic with 8 partitions". */
export function stepText(step: Step): string {
  switch (step.action) {
    case "create-namespace":
      return "create the namespace";
    case "create-topic":
      return `create the topic ${step.partitions === 0 ? "without partitions" : `with ${counted(step.partitions, "partition")}`}`;
    case "create-missing-partitions":
      return `create ${counted(step.count, "missing partition")}`;
    case "set-policy":
      return step.isDeclared
        ? `set ${step.policy} to ${valueText(step.value)}`
        : `keep the topic while it has no subscription (${step.policy} with deleteWhileInactive: false)`;
    case "register-schema":
      return `register ${step.isFirst ? "the" : "a new version of the"} ${step.schema.type} schema`;
    case "create-subscription": {
      const { name, initialPosition } = step.subscription;
      const where = step.partitions === undefined ? "" : ` on ${counted(step.partitions.length, "more partition")}`;
      return `create the subscription ${name}${where}, starting at the ${initialPosition.toLowerCase()} message`;
    }
  }
}

function detailsOf(step: Step): string[] {
  if (step.action === "create-subscription") {
    const { properties } = step.subscription;
    return Object.keys(properties).length === 0 ? [] : [`with the properties ${JSON.stringify(properties)}`];
  }
  if (step.action !== "set-policy" || step.inEffect === undefined) return [];
  const { value, isInherited } = step.inEffect;
  return [`in effect now: ${value === null ? "none" : `${valueText(value)}${isInherited ? ", inherited" : ""}`}`];
}

/** Returns a policy as a module has it. */
function valueText(value: unknown): string {
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, member]) => `${name}: ${JSON.stringify(member)}`);
  return `{ ${fields.sort().reverse().join(", ")} }`;
}

/** Prints the message once for all topics that have it, such as those of a missing tenant. */
function remarkParagraphs(label: string, remarks: readonly Remark[]): string[][] {
  const heads = new Map<string, string[]>();
  for (const { topic, origin, message, details = [] } of remarks) {
    const text = [`  ${message}`, ...details.map((line) => `    ${line}`)].map(printable).join("\n");
    heads.set(text, [...(heads.get(text) ?? []), `${label}: ${printable(`${shownTopic(topic)} (${origin})`)}`]);
  }
  return [...heads].map(([text, lines]) => [...lines, text]);
}
