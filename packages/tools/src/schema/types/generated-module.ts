import { type Definition, sorted } from "@pulsewire/workbench/schemas/definition";
import { type Codec, PRIMITIVES } from "./codec.ts";
import { declarationCode, type NameOf, typeCode } from "./declarations.ts";
import { MARK } from "./generated-file.ts";
import { docComment, pascalCase, stringLiteral, valueLiteral, WIDTH } from "./source-text.ts";
import { type NamedSource, TypeNames, UniqueNames } from "./type-names.ts";

/** A schema to generate code for. */
export interface Entry {
  /** What it is the schema of, such as "the topic …". */
  readonly subject: string;
  /** The texts to name it after, from short to long. */
  readonly names: readonly string[];
  readonly codec: Codec;
  /** False if only the types are wanted. */
  readonly hasSchema: boolean;
  /** The topic to define, and the code of its key function. */
  readonly definition?: { readonly name: string; readonly key: string | undefined } | undefined;
}

const IMPORTED = [
  ...["avroSchema", "defineTopic", "jsonSchema", "keyValueSchema", "protobufNativeSchema"],
  ...[...PRIMITIVES.values()].map(([factory]) => factory),
];
/** A deeper definition is written as a string, because compilers run out of stack. */
const LITERAL_DEPTH_MAX = 50;

const REGISTERED_AS = `/** Returns a schema that registers exactly the definition that the topic has. */
function registeredAs<T, R>(
  schema: Schema<T, R>,
  type: SchemaTypeName,
  definition: string,
  properties: Record<string, string>,
): Schema<T, R> {
  return { ...schema, info: { name: "", type, schema: new TextEncoder().encode(definition), properties } };
}`;

const ANY_JSON = `const anyJson: StandardValidator<unknown, unknown> = {
  "~standard": { version: 1, vendor: "pulsewire", validate: (value) => ({ value }) },
};`;

/**
 * Returns a TypeScript module with the types and schemas of the entries. Their order only decides which of them keeps a name
 * that several want.
 * @param client The name of the client's package.
 */
export function generatedModule(given: readonly Entry[], client: string): string {
  const keyOf = ({ subject, names }: Entry): string => [subject, ...names].join("\n");
  const entries = given.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
  const values = new UniqueNames(IMPORTED);
  const taken = new Map(given.map((entry) => [entry, values.take(schemaNames(entry.names))]));
  const names = entries.map((entry) => taken.get(entry) ?? "");
  const bases = names.map((name) => name.replace(/Schema(\d*)$/, "$1"));
  const types = new TypeNames();
  for (const side of ["received", "sent"] as const) {
    for (const { codec } of entries) types.add(codec[side]);
  }
  const { declarations, nameOf } = types.finish(given.flatMap(({ codec }) => sourcesOf(codec)));
  const writer = new SchemaWriter(values, nameOf);
  for (const [index, { subject, codec, hasSchema, definition }] of entries.entries()) {
    const [name = "", base = ""] = [names[index], bases[index]];
    if (hasSchema) writer.write(codec, name, base, `The schema of ${subject}.`);
    if (definition !== undefined) writer.define(definition, codec, name, base);
  }
  const blocks = [
    MARK,
    writer.imports(client).join("\n"),
    ...declarations.map((declaration) => declarationCode(declaration, nameOf)),
    ...writer.statements,
  ];
  return `${blocks.filter(Boolean).join("\n\n")}\n`;
}

function sourcesOf(codec: Codec): NamedSource[] {
  if (codec.kind === "pair") return [codec.key, codec.value].flatMap(sourcesOf);
  return [{ sent: codec.sent, received: codec.received, notation: codec.kind === "protobuf" ? "Proto" : "Avro" }];
}

/** Returns the names that the constant of a schema can have, the best first. */
export function schemaNames(texts: readonly string[]): string[] {
  const names = texts.map((text) => {
    const words = pascalCase(text).replace(/Schema$/, "");
    const camel = words.replace(/^\p{Lu}+(?=\p{Lu}\p{Ll})|^\p{Lu}+/u, (start) => start.toLowerCase());
    return /^\p{ID_Start}/u.test(camel) ? camel : `topic${words}`;
  });
  return [...names, `${names[0]}Topic`].map((name) => `${name}Schema`);
}

/** Writes the constants of schemas, and remembers what they need. */
class SchemaWriter {
  readonly statements: string[] = [];
  readonly #values: UniqueNames;
  readonly #nameOf: NameOf;
  /** The imported names by entry of the client. */
  readonly #imports = new Map<string, Set<string>>();
  /** The names of constants by their code, so that the messages of a .proto file share its descriptors. */
  readonly #constants = new Map<string, string>();

  constructor(values: UniqueNames, nameOf: NameOf) {
    this.#values = values;
    this.#nameOf = nameOf;
  }

  /** Adds the constant `name`, which is exported if it has a `doc`. The names of the constants that it needs start with `base`. */
  write(codec: Codec, name: string, base: string, doc?: string): string {
    const types = new Set([codec.sent, codec.received].map((type) => typeCode(type, this.#nameOf)));
    this.#use("type Schema");
    let call = this.#callOf(codec, base);
    if (codec.registered !== undefined) {
      const own = this.#values.take([`${base}Codec`]);
      this.statements.push(assignment(`const ${own}`, [...types], call));
      call = this.#registeredAs(own, codec.registered, base);
    }
    this.statements.push(
      docComment(doc) + assignment(`${doc === undefined ? "" : "export "}const ${name}`, [...types], call),
    );
    return name;
  }

  /** Adds the definition of a topic, whose schema is the constant `schema`. */
  define({ name, key }: NonNullable<Entry["definition"]>, codec: Codec, schema: string, base: string): void {
    const types = new Set([codec.sent, codec.received].map((type) => typeCode(type, this.#nameOf)));
    const options = [`schema: ${schema}`, ...(key === undefined ? [] : [`key: ${key}`])];
    const head = `export const ${this.#values.take([`${base}Topic`])}: ${this.#use("type TopicDefinition").slice(5)}<${[...types].join(", ")}>`;
    const call = `${this.#use("defineTopic")}(${stringLiteral(name)}, {${options.map((option) => `\n  ${option},`).join("")}\n});`;
    this.statements.push(`${docComment(`The topic ${name}.`)}${head} = ${call}`);
  }

  imports(client: string): string[] {
    const bare = (name: string): string => name.replace("type ", "").toLowerCase();
    return [...this.#imports].sort().map(([entry, used]) => {
      const names = [...used].sort((a, b) => (bare(a) < bare(b) ? -1 : 1));
      const isTypes = names.every((name) => name.startsWith("type "));
      const list = isTypes ? names.map((name) => name.replace("type ", "")) : names;
      const [start, end] = [isTypes ? "import type {" : "import {", `} from ${stringLiteral(client + entry)};`];
      const line = `${start} ${list.join(", ")} ${end}`;
      return line.length <= WIDTH ? line : `${start}\n${list.map((name) => `  ${name},\n`).join("")}${end}`;
    });
  }

  #callOf(codec: Codec, base: string): Call {
    const received = typeCode(codec.received, this.#nameOf);
    switch (codec.kind) {
      case "primitive":
        return [this.#use(codec.factory)];
      case "AVRO":
      case "JSON": {
        const properties = this.#properties(codec.definition, base);
        const definition = this.#constant(`${base}Definition`, definitionLiteral(codec.definition.schema));
        const dialect = codec.dialect === "python" ? ', dialect: "python"' : "";
        const logical = codec.logicalTypes ? ", logicalTypes: true" : "";
        const options = `longs: "bigint"${logical}${dialect}${properties === undefined ? "" : `, properties: ${properties}`}`;
        return codec.kind === "AVRO"
          ? [`${this.#use("avroSchema", "/avro")}<${received}>`, definition, `{ ${options} }`]
          : [`${this.#use("jsonSchema")}<${received}>`, `{ definition: ${definition}, ${options} }`];
      }
      case "untyped JSON":
        this.#use("type StandardValidator");
        this.#once(ANY_JSON);
        return [this.#use("jsonSchema"), "anyJson", "{ definition: false }"];
      case "protobuf":
        return [
          `${this.#use("protobufNativeSchema", "/protobuf")}<${received}>`,
          this.#descriptors(codec.definition, base),
        ];
      case "pair": {
        this.#use("type KeyValue");
        const part = (own: Codec, word: string): string =>
          this.write(own, this.#values.take([`${base}${word}Schema`]), base + word);
        const options = codec.isSeparated ? ['{ encoding: "SEPARATED" }'] : [];
        return [this.#use("keyValueSchema"), part(codec.key, "Key"), part(codec.value, "Value"), ...options];
      }
    }
  }

  #descriptors({ schema }: Definition, base: string): string {
    const { fileDescriptorSet, rootMessageTypeName, rootFileDescriptorName } = plainJson(schema) as Record<
      string,
      unknown
    >;
    const isUsual = schema === JSON.stringify({ fileDescriptorSet, rootMessageTypeName, rootFileDescriptorName });
    if (!isUsual || typeof rootFileDescriptorName !== "string")
      return this.#constant(`${base}Definition`, stringLiteral(schema));
    const lines = [
      `fileDescriptorSet: ${this.#constant(`${base}Descriptors`, valueLiteral(fileDescriptorSet))}`,
      `rootMessageTypeName: ${valueLiteral(rootMessageTypeName)}`,
      `rootFileDescriptorName: ${valueLiteral(rootFileDescriptorName)}`,
    ];
    return this.#constant(`${base}Definition`, `{\n${lines.map((line) => `  ${line},\n`).join("")}}`);
  }

  #registeredAs(own: string, registered: Definition, base: string): Call {
    this.#use("type SchemaTypeName");
    this.#once(REGISTERED_AS);
    const text = this.#constant(`${base}Registered`, stringLiteral(registered.schema));
    return ["registeredAs", own, stringLiteral(registered.type), text, this.#properties(registered, base) ?? "{}"];
  }

  #properties({ properties }: Definition, base: string): string | undefined {
    if (Object.keys(properties).length === 0) return undefined;
    return this.#constant(`${base}Properties`, valueLiteral(sorted(properties)));
  }

  #constant(wanted: string, code: string): string {
    const known = this.#constants.get(code);
    if (known !== undefined) return known;
    const name = this.#values.take([wanted]);
    this.#constants.set(code, name);
    const isLong = !code.startsWith("{") && `const ${name} = ${code};`.length > WIDTH;
    this.statements.push(`const ${name} =${isLong ? "\n  " : " "}${code};`);
    return name;
  }

  #once(statement: string): void {
    if (!this.statements.includes(statement)) this.statements.push(statement);
  }

  #use(name: string, entry = ""): string {
    this.#imports.getOrInsert(entry, new Set()).add(name);
    return name;
  }
}

type Call = readonly [callee: string, ...args: string[]];

function assignment(head: string, types: readonly string[], [callee, ...args]: Call): string {
  const declared = `${head}: Schema<${types.join(", ")}> =`;
  const call = `${callee}(${args.join(", ")});`;
  if (`${declared} ${call}`.length <= WIDTH) return `${declared} ${call}`;
  const isShort = args.length < 2 && !call.includes("{") && call.length + 2 <= WIDTH;
  if (isShort || `${declared} ${callee}(`.length > WIDTH) return `${declared}\n  ${call}`;
  const [, members] = /^\{ (.*) \}$/.exec(args.at(-1) ?? "") ?? [];
  const hugging = `${declared} ${callee}(${[...args.slice(0, -1), "{"].join(", ")}`;
  const lines = (items: readonly string[]): string => items.map((item) => `\n  ${item},`).join("");
  if (members !== undefined && hugging.length <= WIDTH) return `${hugging}${lines(members.split(", "))}\n});`;
  return `${declared} ${callee}(${lines(args)}\n);`;
}

/** Returns a definition as an object if the client turns that into the same text again, and else as a string. */
function definitionLiteral(text: string): string {
  const value = plainJson(text);
  const isFaithful = JSON.stringify(value) === text && !isDeeperThan(LITERAL_DEPTH_MAX, value);
  return isFaithful && typeof value === "object" ? valueLiteral(value) : stringLiteral(text);
}

function plainJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // Avro allows comments.
    return {};
  }
}

function isDeeperThan(depth: number, value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return depth === 0 || Object.values(value).some((item) => isDeeperThan(depth - 1, item));
}
