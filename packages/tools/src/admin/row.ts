import { ProtocolError, TopicName } from "@pulsewire/protocol";
import { encodeTopic } from "@pulsewire/protocol/rest-paths";
import type { ServerRuntime } from "@pulsewire/runtime";
import { UsageError } from "@pulsewire/workbench/usage-error";
import type { Options, Values } from "./option.ts";
import { checkName, type Resource, segment } from "./resource.ts";

/** What a subcommand works on. The user gives its name as the only argument that is not an option. */
export interface Subject {
  /** The placeholder of the name. Undefined if the subcommand takes no name. */
  readonly label: string | undefined;
  /** Returns the path in the admin REST API. Throws a `UsageError` for an invalid name. */
  pathOf(name: string): string;
}

/** The lines that a subcommand prints. */
export type Output = readonly string[] | undefined;

export interface Context {
  /** The name of the subject, as the user wrote it. */
  readonly name: string;
  readonly runtime: ServerRuntime;
  /** Prints a line to standard output immediately, so that it also appears if the subcommand fails. */
  print(line: string): void;
}

/** A subcommand. */
export interface Row<O extends Options = Options> {
  readonly summary: string;
  readonly subject: Subject;
  readonly options: O;
  run(resource: Resource, values: Values<O>, context: Context): Promise<Output>;
}

/** Subcommands by name. */
export type Rows = Readonly<Record<string, Row>>;

export function row<O extends Options>(summary: string, subject: Subject, options: O, run: Row<O>["run"]): Row {
  return { summary, subject, options, run };
}

/** The subject of subcommands that take no name. */
export function fixed(path: string): Subject {
  return { label: undefined, pathOf: () => `/admin/v2/${path}` };
}

/** The subject with a simple name below a path. */
export function below(path: string, label: string): Subject {
  return { label, pathOf: (name) => `/admin/v2/${path}/${segment(name)}` };
}

export const NAMESPACE: Subject = {
  label: "tenant/namespace",
  pathOf: (name) => `/admin/v2/namespaces/${namespacePath(name)}`,
};

export const TOPIC: Subject = { label: "topic", pathOf: (name) => `/admin/v2/${topicPath(name)}` };

export const PERSISTENT_TOPIC: Subject = {
  label: "topic",
  pathOf(name) {
    if (!topicOf(name).persistent) throw new UsageError(`This subcommand needs a persistent topic, not ${name}`);
    return TOPIC.pathOf(name);
  },
};

export function namespacePath(name: string): string {
  return checkNamespace(name).map(segment).join("/");
}

/** Returns the two parts of a namespace. */
function checkNamespace(name: string): string[] {
  const parts = name.split("/");
  if (parts.length === 2 && parts.every((part) => /^[-=:.\w]+$/.test(part))) return parts.map(checkName);
  throw new UsageError(`A namespace has the form tenant/namespace, with letters, digits and -=:._, not '${name}'`);
}

/** Returns `domain/tenant/namespace/topic`. */
export function topicPath(name: string): string {
  const topic = topicOf(name);
  checkNamespace(topic.namespace);
  checkName(topic.localName);
  return encodeTopic(topic.toString());
}

export function topicOf(name: string): TopicName {
  try {
    return TopicName.parse(name);
  } catch (error) {
    throw error instanceof ProtocolError ? new UsageError(error.message.replace(`${error.code}: `, "")) : error;
  }
}
