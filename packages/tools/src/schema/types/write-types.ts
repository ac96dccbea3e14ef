import { existsSync } from "node:fs";
import { basename, dirname, extname, resolve } from "node:path";
import { TopicName } from "@pulsewire/protocol";
import { about, type Definition, shortName, unfitDefault } from "@pulsewire/workbench/schemas/definition";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../../printable.ts";
import { expandSources, isFolder } from "../files/expand-sources.ts";
import { isFileName, SchemaFiles } from "../files/schema-files.ts";
import type { SchemaOptions } from "../schema-options.ts";
import { codecOf, isOnlyType } from "./codec.ts";
import { checkGenerated, clientPackageAt, writeGenerated } from "./generated-file.ts";
import { type Entry, generatedModule, schemaNames } from "./generated-module.ts";
import { TopicKeys } from "./topic-keys.ts";

/** Returns the schema of a topic, and whether its text is the one that is registered. */
type SchemaOf = (topic: string) => Promise<{ definition: Definition; isExact: boolean }>;

/** Runs `pulsewire schema types`. Returns the exit code, or rejects with a `UsageError`. */
export async function writeTypes(
  given: readonly string[],
  options: SchemaOptions,
  schemaOf: SchemaOf,
): Promise<number> {
  const { out, check, version, root } = options;
  const groups = given.map((source) => expandSources([source]));
  const sources = groups.flat();
  const paths = [...new Map(sources.filter(isFileName).map((path) => [resolve(path), path])).values()];
  const topics = sources.filter((source) => !isFileName(source));
  const unsupported = topics.find(isOtherFile);
  if (unsupported !== undefined) {
    throw new UsageError(`${unsupported} is no topic, and does not end with .avsc, .proto or .json`);
  }
  if (check && out === undefined) throw new UsageError("--check needs the file to compare, with --out");
  if (out !== undefined && /\.([cm]?js|jsx|json|d\.[cm]?ts)$/i.test(out)) {
    throw new UsageError(
      `--out: the output is TypeScript source, which ${out} cannot hold. Use a name such as schemas.ts`,
    );
  }
  if (version !== undefined && topics.length !== 1) throw new UsageError("--version needs exactly one topic");
  if (root !== undefined && paths.length !== 1) throw new UsageError("--root needs exactly one file");
  if (options.type !== undefined && paths.length === 0) throw new UsageError("--type applies only to files");

  if (options.defineTopics && topics.length === 0)
    throw new UsageError("--define-topics needs a topic, because a file does not name one");
  if (options.key !== undefined && !options.defineTopics) throw new UsageError("--key needs --define-topics");
  const keys = options.defineTopics && new TopicKeys(options.key ?? [], topics);

  const entries = new Map<string, Entry>();
  const files = new SchemaFiles(paths, options);
  for (const group of groups) {
    const owners = new Map<string, string>();
    for (const source of group) {
      if (!isFileName(source)) {
        const entry = await entryOfTopic(source, schemaOf, options).catch((error: unknown) => {
          if (!(error instanceof UsageError) || !isFolder(source)) throw error;
          throw new UsageError(`${error.message.replace(/\.$/, "")}. For the files in the folder, write ./${source}`);
        });
        const definition = keys && { name: entry.topic, key: keys.codeFor(entry.topic, entry.codec.sent) };
        entries.set(entry.subject, { ...entry, definition });
      } else if (!entries.has(`0 ${resolve(source)}`)) {
        for (const [index, entry] of (await entriesOfFile(source, files, options)).entries()) {
          claimName(entry, source, owners);
          entries.set(`${index} ${resolve(source)}`, entry);
        }
      }
    }
  }
  if (entries.size === 0) throw new UsageError(`There is no message in ${paths.join(", ")}`);

  const client = options.client ?? clientPackageAt(out === undefined ? "." : dirname(out));
  const code = generatedModule([...entries.values()], client);
  if (out === undefined) console.log(code.trimEnd());
  else if (check) return checkGenerated(out, code);
  else writeGenerated(out, code);
  return 0;
}

/** Returns whether an argument without a supported ending stands for a file all the same. */
function isOtherFile(source: string): boolean {
  if (source.includes("://")) return false;
  return (
    /^\.{0,2}[\\/]|\.av(dl|pr)$/i.test(source) || (extname(source) !== "" && existsSync(source) && !isFolder(source))
  );
}

/**
 * Throws a `UsageError` if files in two subfolders of one source want the same name. Otherwise, a new subfolder could give
 * an exported name to another schema.
 */
function claimName({ names, hasSchema }: Entry, path: string, owners: Map<string, string>): void {
  if (!hasSchema) return;
  const [name = ""] = schemaNames(names);
  const owner = owners.getOrInsert(name, path);
  if (dirname(owner) === dirname(path)) return;
  const remedy = "Rename one, or name the file that keeps the name before the folder";
  throw new UsageError(`${owner} and ${path} would both export ${name}. ${remedy}`);
}

async function entriesOfFile(path: string, files: SchemaFiles, options: SchemaOptions): Promise<Entry[]> {
  const file = basename(path);
  const stem = file.replace(/\.\w+$/, "");
  const folder = basename(dirname(path));
  const entries: Entry[] = [];
  const context = { options, warn: warning(path) };
  for (const schema of await files.all(path)) {
    const { root } = schema;
    const unfit = unfitDefault(schema.definition);
    if (unfit !== undefined) context.warn(`${unfit}. As the first schema of a topic, it blocks every later producer`);
    const codec = await about(path, () => codecOf(schema, context));
    const own = root === undefined ? [stem] : [shortName(root), root, `${stem} ${shortName(root)}`];
    const subject = root === undefined ? `the file ${file}` : `${root} in the file ${file}`;
    entries.push({ subject, names: [...own, `${folder} ${own[0]}`], codec, hasSchema: !isOnlyType(codec) });
  }
  return entries;
}

async function entryOfTopic(
  given: string,
  schemaOf: SchemaOf,
  options: SchemaOptions,
): Promise<Entry & { topic: string }> {
  const { definition, isExact } = await schemaOf(given);
  const topic = TopicName.parse(TopicName.parse(given).partitionedTopicName);
  const { tenant, namespacePortion, localName } = topic;
  const warn = warning(topic.toString());
  if (!isExact) {
    warn("the admin API hides the spaces in this KEY_VALUE schema, so a producer registers it once more without them");
  }
  return {
    topic: topic.toString(),
    subject: `the topic ${topic}`,
    names: [localName, `${namespacePortion} ${localName}`, `${tenant} ${namespacePortion} ${localName}`],
    codec: await about(topic.toString(), () => codecOf({ definition }, { options, warn })),
    hasSchema: true,
  };
}

function warning(source: string): (message: string) => void {
  return (message) => console.error(printable(`Warning: ${source}: ${message}`));
}
