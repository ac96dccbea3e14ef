import {
  type Declaration,
  declarationsOf,
  referencesOf,
  type TsType,
  typeCode,
  type ValueTypes,
} from "./declarations.ts";
import { pascalCase } from "./source-text.ts";

/** What generated code imports, and the globals that it or the code that imports it is likely to need. */
const RESERVED: readonly string[] = [
  ...[
    "Schema",
    "TopicDefinition",
    "KeyValue",
    "Record",
    "Date",
    "Uint8Array",
    "TextEncoder",
    "Buffer",
    "Promise",
    "Error",
  ],
  ...["Array", "Object", "String", "Number", "Boolean", "BigInt", "Symbol", "Function", "Map", "Set"],
];

/** Hands out names, each only once. */
export class UniqueNames {
  readonly #taken: Set<string>;
  readonly #numbers = new Map<string, number>();

  constructor(reserved: readonly string[]) {
    this.#taken = new Set(reserved);
  }

  /** Returns the first free candidate, or the first one with a number. */
  take(candidates: readonly string[]): string {
    const [first = ""] = candidates;
    let name = candidates.find((candidate) => !this.#taken.has(candidate));
    while (name === undefined) {
      const number = (this.#numbers.get(first) ?? 1) + 1;
      this.#numbers.set(first, number);
      if (!this.#taken.has(`${first}${number}`)) name = `${first}${number}`;
    }
    this.#taken.add(name);
    return name;
  }
}

/** The types of a schema, or of one part of a KEY_VALUE schema. */
export interface NamedSource extends ValueTypes {
  readonly notation: "Avro" | "Proto";
}

type Named = Pick<Declaration, "path"> & Pick<NamedSource, "notation">;

/** The declarations of a module. Equal ones, such as the address in two topics, are declared once. */
export class TypeNames {
  /** The declarations to write. */
  readonly #kept: Declaration[] = [];
  readonly #keptByShape = new Map<string, Declaration[]>();
  readonly #standsFor = new Map<Declaration, Declaration>();

  /** Adds the declarations that a type needs. */
  add(type: TsType): void {
    const added = declarationsOf(type, this.#standsFor);
    const shapes = new Map(added.map((declaration) => [declaration, shapeOf(declaration)]));
    const candidates = new Map([...shapes].map(([own, shape]) => [own, [...(this.#keptByShape.get(shape) ?? [])]]));
    const references = new Map(added.map((declaration) => [declaration, referencesOf(declaration.body)]));
    const users = new Map(added.map((declaration): [Declaration, Declaration[]] => [declaration, []]));
    for (const [user, used] of references) for (const reference of used) users.get(reference)?.push(user);

    // Assume that declarations with the same shape are equal, until their references turn out to differ.
    const current = (own: Declaration): Declaration => this.#standsFor.get(own) ?? candidates.get(own)?.[0] ?? own;
    const unsure = new Set(added);
    for (const declaration of unsure) {
      unsure.delete(declaration);
      const candidate = current(declaration);
      if (candidate === declaration) continue;
      const theirs = referencesOf(candidate.body).map(current);
      if (references.get(declaration)?.every((own, index) => current(own) === theirs[index])) continue;
      candidates.get(declaration)?.shift();
      for (const affected of [declaration, ...(users.get(declaration) ?? [])]) unsure.add(affected);
    }

    for (const [declaration, shape] of shapes) {
      const kept = current(declaration);
      this.#standsFor.set(declaration, kept);
      if (kept !== declaration) continue;
      this.#kept.push(declaration);
      this.#keptByShape.getOrInsert(shape, []).push(declaration);
    }
  }

  /**
   * Returns the declarations to write, and a function that names every added declaration. The sources get their names in
   * turn, so that a later source never renames a type.
   */
  finish(sources: readonly NamedSource[]): { declarations: Declaration[]; nameOf(declaration: Declaration): string } {
    const unique = new UniqueNames(RESERVED);
    const names = new Map<Declaration, string>();
    const owners = new Map<string, Named>();
    const keptFor = (declaration: Declaration): Declaration => this.#standsFor.get(declaration) ?? declaration;
    const nameOf = (declaration: Declaration): string => names.get(keptFor(declaration)) ?? "";
    const seen = new Map<Declaration, unknown>();
    for (const { received, sent, notation } of sources) {
      for (const declaration of [received, sent].flatMap((type) => declarationsOf(type, seen))) {
        seen.set(declaration, true);
        if (names.has(keptFor(declaration))) continue;
        const own = { path: declaration.path, notation };
        const name = unique.take(
          declaration.received ? [`${nameOf(declaration.received)}Input`] : candidatesOf(own, owners),
        );
        names.set(keptFor(declaration), name);
        owners.set(name, own);
      }
    }
    return { declarations: this.#kept, nameOf };
  }
}

/** Returns a text that is equal for declarations that can only differ in the declarations that they refer to. */
function shapeOf({ path, body }: Declaration): string {
  let count = 0;
  return JSON.stringify([path, typeCode(body, () => `T${count++}`)]);
}

/** Returns a type's own name, and then that name with what tells the type from its owner: the namespace or the notation. */
function candidatesOf({ path, notation }: Named, owners: ReadonlyMap<string, Named>): string[] {
  const parts = path.slice(-8).map(pascalCase);
  const [own = "", ...qualified] = parts
    .map((_, index) => parts.slice(-index - 1).join(""))
    .map((name) => (/^\p{ID_Start}/u.test(name) ? name : `Type${name}`));
  const owner = owners.get(own);
  return [
    own,
    ...(owner?.path.join() === path.join() ? [] : qualified),
    ...(owner?.notation === notation ? [] : [own + notation]),
  ];
}
