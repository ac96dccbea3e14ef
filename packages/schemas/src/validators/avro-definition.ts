type Json = Record<string, unknown>;
/** An Avro definition in JSON. */
type Avro = string | Avro[] | { type: unknown; [name: string]: unknown };

/**
 * Returns the Avro definition that Pulsar stores for a JSON schema. An optional or nullable field becomes a union with
 * null, as in Java clients. Throws for types that Avro cannot express.
 */
export function avroFromJsonSchema(schema: Json, name?: string): object {
  const title = typeof schema.title === "string" ? schema.title : "Value";
  const root = avroName(name ?? title);
  const made = new DefinitionMaker(schema, root).make(schema, root);
  // Reject a union as the type of all values. Avro defines it as an array, which readers in other languages do not
  // accept for a topic.
  if (Array.isArray(made)) throw new TypeError("the values of a topic must have one type, not a union");
  return typeof made === "object" ? made : { type: made };
}

class DefinitionMaker {
  readonly #root: Json;
  /**
   * The names of records that are already defined. In Avro, a record is defined once and then referenced by its name.
   */
  readonly #defined = new Map<object, string>();
  readonly #names = new Set<string>();
  /** The name of the outermost record, and the fields that lead to the current type. */
  readonly #path: string[];

  constructor(root: Json, name: string) {
    this.#root = root;
    this.#path = [name];
  }

  make(schema: Json, name: string): Avro {
    if (typeof schema.$ref === "string") return this.make(this.#resolve(schema.$ref), lastPart(schema.$ref) ?? name);
    const choices = (schema.anyOf ?? schema.oneOf) as Json[] | undefined;
    if (choices !== undefined) return this.#union(choices, name);
    if (Array.isArray(schema.type))
      return this.#union(
        (schema.type as string[]).map((type) => ({ ...schema, type })),
        name,
      );
    if (Array.isArray(schema.allOf)) {
      if (schema.allOf.length === 1) return this.make(schema.allOf[0] as Json, name);
      throw this.#error("allOf with several schemas is not supported");
    }
    return this.#plain(schema, name);
  }

  #plain(schema: Json, name: string): Avro {
    switch (schema.type ?? typeOfConstant(schema)) {
      case "string":
        return "string";
      case "boolean":
        return "boolean";
      case "bytes":
        return "bytes";
      case "null":
        return "null";
      case "number":
        return "double";
      case "integer":
        return isInt32(schema) ? "int" : "long";
      case "array":
        return this.#array(schema, name);
      case "object":
        return this.#object(schema, name);
      default:
        if (schema.type !== undefined) throw this.#error(`the type ${schema.type} is not supported`);
        if (this.#path.length === 1) throw this.#error("a value without a type is not supported");
        return ["null", this.#anything()];
    }
  }

  /** Avro has no type for every value. Returns the one that Java registers for `Object`. */
  #anything(): Avro {
    const name = "java.lang.Object";
    if (this.#names.has(name)) return name;
    this.#names.add(name);
    return { type: "record", name, fields: [] };
  }

  #error(problem: string): TypeError {
    return new TypeError(`${this.#path.join(".")}: ${problem}`);
  }

  #array(schema: Json, name: string): Avro {
    const { items, prefixItems } = schema;
    if (prefixItems !== undefined || typeof items !== "object" || items === null) {
      throw this.#error("all items of an array must have the same type");
    }
    return { type: "array", items: this.make(items as Json, name) };
  }

  #object(schema: Json, name: string): Avro {
    const { properties, additionalProperties } = schema as {
      properties?: Record<string, Json>;
      additionalProperties?: unknown;
    };
    if (properties === undefined && typeof additionalProperties === "object" && additionalProperties !== null) {
      return { type: "map", values: this.make(additionalProperties as Json, name) };
    }
    const known = this.#defined.get(schema);
    if (known !== undefined) return known;
    const unique = this.#unique(name);
    this.#defined.set(schema, unique);
    const required = new Set((schema.required as string[] | undefined) ?? []);
    const fields = Object.entries(properties ?? {}).map(([field, type]) => {
      this.#path.push(field);
      if (avroName(field) !== field) throw this.#error("Avro does not allow this name");
      const made = this.make(type, `${unique}_${field}`);
      this.#path.pop();
      return this.#field(field, made, required.has(field));
    });
    return { type: "record", name: unique, fields };
  }

  #field(name: string, type: Avro, required: boolean): object {
    const alternatives = Array.isArray(type) ? type : [type];
    if (required && !alternatives.includes("null")) return { name, type };
    return { name, type: ["null", ...alternatives.filter((a) => a !== "null")], default: null };
  }

  #union(choices: Json[], name: string): Avro {
    const made = choices.flatMap((choice) => this.make(choice, name));
    const unique = [...new Map(made.map((type) => [kindOf(type), type])).values()];
    const one = unique[0];
    if (unique.length === 1 && one !== undefined) return one;
    if (new Set(made.map((type) => JSON.stringify(type))).size !== unique.length) {
      throw this.#error("Avro cannot distinguish the types of this union");
    }
    return unique;
  }

  #resolve(ref: string): Json {
    let at: unknown = this.#root;
    for (const part of ref
      .replace(/^#\/?/, "")
      .split("/")
      .filter((p) => p !== "")) {
      at = (at as Json | undefined)?.[part.replaceAll("~1", "/").replaceAll("~0", "~")];
    }
    if (typeof at === "object" && at !== null) return at as Json;
    throw new TypeError(`the reference ${ref} does not exist`);
  }

  #unique(name: string): string {
    let unique = name;
    for (let n = 2; this.#names.has(unique); n++) unique = `${name}${n}`;
    this.#names.add(unique);
    return unique;
  }
}

/** Returns the kind of a type. An Avro union cannot have two types of the same kind. */
function kindOf(type: Avro): string {
  if (typeof type === "string") return type;
  if (Array.isArray(type)) return "union";
  return type.type === "record" ? `record ${String(type.name)}` : String(type.type);
}

function typeOfConstant(schema: Json): string | undefined {
  const values = "const" in schema ? [schema.const] : ((schema.enum as unknown[] | undefined) ?? []);
  const types = new Set(values.map((v) => (v === null ? "null" : typeof v)));
  return types.size === 1 ? [...types][0] : undefined;
}

function isInt32(schema: Json): boolean {
  const { minimum, maximum } = schema;
  return typeof minimum === "number" && typeof maximum === "number" && minimum >= -(2 ** 31) && maximum < 2 ** 31;
}

function lastPart(ref: string): string | undefined {
  const last = ref.split("/").at(-1);
  return last === undefined || last === "#" || last === "" ? undefined : avroName(last);
}

/** Replaces characters that an Avro name cannot contain with underscores. */
function avroName(text: string): string {
  const name = text.replaceAll(/[^A-Za-z0-9_]/g, "_");
  return /^[A-Za-z_]/.test(name) ? name : `_${name}`;
}
