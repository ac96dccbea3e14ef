import { createSeededRandom, type Random } from "@pulsewire/runtime";

export type Scalar =
  "string" | "checked" | "escaped" | "boolean" | "int" | "long" | "double" | "bigint" | "date" | "bytes" | "unknown";

/**
 * A validator, independent of a library. A `checked` string has a refinement, and an `int` has bounds. Transforms
 * decode an `escaped` string, and wrap a `sealed` value in a `Secret`.
 */
export type Model =
  | { kind: Scalar }
  | { kind: "enum"; values: string[] }
  | { kind: "array" | "set" | "record" | "nullable" | "tree" | "sealed"; parts: [Model] }
  | { kind: "map"; parts: [Model, Model] }
  | { kind: "tuple" | "union"; parts: Model[] }
  | { kind: "events"; parts: ObjectModel[]; isDiscriminated: boolean }
  | ObjectModel;

export interface ObjectModel {
  kind: "object";
  fields: Field[];
}

export interface Field {
  name: string;
  model: Model;
  /** Only strings have a default. */
  presence: "required" | "optional" | "defaulted";
}

/** What a generator can leave out. */
export type Feature = Model["kind"] | "odd names" | "other roots" | "overlaps" | "changed keys";

const SCALARS = ["string", "boolean", "int", "long", "double", "bigint", "date", "bytes", "enum"] as const;
const NESTED = [
  "array",
  "set",
  "record",
  "nullable",
  "tree",
  "map",
  "tuple",
  "union",
  "events",
  "object",
  "object",
] as const;
const NAMES = ["at", "total", "data", "orderId", "order_id", "name", "items", "a_b"];
const ODD_NAMES = ["a-b", "a.b", "$ref", "größe", "1st", "two words", 'say "x"', "名前"];
const TEXTS = [
  "",
  "sell",
  "AQID",
  "AA==",
  "2026-01-02T03:04:05.000Z",
  "2026-01-02",
  "12345678901234567890",
  "NaN",
  "null",
  '"\\\n',
  "ü😀\ud800",
];

/** Values whose JSON resembles that of another type. */
const VALUES: Record<Scalar, readonly unknown[]> = {
  string: TEXTS,
  checked: TEXTS,
  escaped: ["", "red%20shoes", "50%25%20off", "%2541"],
  boolean: [true, false],
  int: [0, 7, 100],
  long: [0, 7, 2 ** 31, 1_767_323_045_000, Number.MAX_SAFE_INTEGER],
  double: [0, 2, -1.5, 0.1 + 0.2, 2 ** 53 + 2, 2 ** 64, 1e21, 5e-324, Number.MAX_VALUE],
  bigint: [0n, 5n, 2n ** 53n + 1n, -(2n ** 63n), 2n ** 63n - 1n, 10n ** 18n],
  date: [0, 1_767_323_045_678, -1, -1e14, 8.64e15].map((ms) => new Date(ms)),
  bytes: [[], [0], [1, 2, 3], [255, 254, 0, 34]].map((bytes) => new Uint8Array(bytes)),
  unknown: [null, 2, "2026-01-02T03:04:05.000Z", ["AQID", 1.5], { a: { b: null } }],
};

/** Hides its content from JSON. */
export class Secret {
  readonly content: unknown;

  constructor(content: unknown) {
    this.content = content;
  }

  toJSON(): string {
    return "<hidden>";
  }
}

/** Generates models and their values from a seed. */
export class Generator {
  readonly #random: Random;
  readonly #excluded: readonly Feature[];
  #count = 0;

  constructor(seed: number, name: string, excluded: readonly Feature[]) {
    this.#random = createSeededRandom(seed).fork(name);
    this.#excluded = excluded;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[this.#random.integer(choices.length)]!;
  }

  insert<T>(list: T[], item: T): void {
    list.splice(this.#random.integer(list.length + 1), 0, item);
  }

  unique(prefix: string): string {
    return `${prefix}${this.#count++}`;
  }

  /** Returns the model of a topic's values. */
  root(): Model {
    if (this.#excluded.includes("other roots")) return this.object(3);
    return this.model(3, this.pick([["object"], ["object"], ["events"], ["events"], undefined] as const));
  }

  model(depth: number, kinds: readonly Model["kind"][] = depth > 0 ? [...SCALARS, ...NESTED] : SCALARS): Model {
    const kind = this.pick(kinds.filter((one) => !this.#excluded.includes(one)));
    const part = (): Model => this.model(depth - 1);
    switch (kind) {
      case "enum":
        return { kind, values: this.#some(1, 3, () => this.unique("val")) };
      case "array":
      case "set":
      case "record":
      case "nullable":
      case "tree":
        return { kind, parts: [part()] };
      case "map":
        return { kind, parts: [this.model(0, ["string", "double", "bigint", "date"]), part()] };
      case "tuple":
        return { kind, parts: this.#some(1, 3, part) };
      case "union": {
        // JSON cannot tell apart two members of one group.
        const groups = [
          ["string", "date", "bytes", "enum"],
          ["int", "double", "bigint"],
          ["boolean"],
          ["array", "set", "tuple"],
          ["object"],
        ] as const;
        const allowed = this.#excluded.includes("overlaps")
          ? this.pick([groups.slice(0, 4), [["string"] as const, groups[1], groups[2], groups[4]]])
          : groups;
        return {
          kind,
          parts: this.#distinct<readonly Model["kind"][]>(2, 4, allowed).map((group) => this.model(depth - 1, group)),
        };
      }
      case "events":
        return { kind, parts: this.#some(1, 3, () => this.event(depth)), isDiscriminated: this.pick([true, false]) };
      case "object":
        return this.object(depth);
      default:
        return { kind };
    }
  }

  object(depth: number): ObjectModel {
    const names = [...NAMES, ...(this.#excluded.includes("odd names") ? [] : ODD_NAMES)];
    const fields = this.#distinct(1, 4, names).map((name): Field => {
      const model: Model = this.#random.integer(15) === 0 ? { kind: "unknown" } : this.model(depth - 1);
      const other = model.kind === "string" ? "defaulted" : "required";
      return { name, model, presence: this.pick(["required", "optional", other] as const) };
    });
    return { kind: "object", fields };
  }

  event(depth: number): ObjectModel {
    const event = this.object(depth);
    this.insert(event.fields, {
      name: "type",
      model: { kind: "enum", values: [this.unique("event")] },
      presence: "required",
    });
    return event;
  }

  /** Returns a model in which some parts have transforms. */
  transformed(model: Model, isMember = false): Model {
    const copy = structuredClone(model);
    if (copy.kind === "object") {
      for (const field of copy.fields)
        if (field.name !== "type" && field.presence !== "defaulted") field.model = this.transformed(field.model);
    } else if ("parts" in copy) {
      // Arktype rejects a union of `null` and a transform that takes `null`.
      const overlaps = copy.kind === "nullable" && copy.parts[0].kind === "nullable";
      (copy.parts as Model[]) = copy.parts.map((part) => this.transformed(part, copy.kind === "events" || overlaps));
    }
    if (copy.kind === "string" && this.pick([true, false])) return { kind: "escaped" };
    return isMember || this.#random.integer(4) > 0 ? copy : { kind: "sealed", parts: [copy] };
  }

  value(model: Model): unknown {
    const values = (part: Model): unknown[] => this.#some(0, 3, () => this.value(part));
    switch (model.kind) {
      case "enum":
        return this.pick(model.values);
      case "array":
        return values(model.parts[0]);
      case "set":
        return new Set(values(model.parts[0]));
      case "record":
        return Object.fromEntries(values(model.parts[0]).map((value) => [this.pick([...TEXTS, "0", "toJSON"]), value]));
      case "map":
        return new Map(values(model.parts[0]).map((key) => [key, this.value(model.parts[1])]));
      case "nullable":
        return this.pick([null, this.value(model.parts[0])]);
      case "tree":
        return { value: this.value(model.parts[0]), children: this.#some(0, 1, () => this.value(model)) };
      case "tuple":
        return model.parts.map((part) => this.value(part));
      case "sealed":
      case "union": {
        // Some libraries let an object without required fields take a set or a list, and drop its items.
        const taker = model.parts.findIndex(
          (part) => part.kind === "object" && part.fields.every(({ presence }) => presence !== "required"),
        );
        const isTaken = ({ kind }: Model, i: number): boolean =>
          /^(set|array|tuple)$/.test(kind) && taker >= 0 && i > taker;
        return this.value(this.pick(model.parts.filter((part, i) => !isTaken(part, i))));
      }
      case "events":
        return this.value(this.pick(model.parts));
      case "object": {
        const present = model.fields.filter(({ presence }) => presence === "required" || this.#random.integer(3) > 0);
        return Object.fromEntries(present.map((field) => [field.name, this.value(field.model)]));
      }
      default:
        return this.pick(VALUES[model.kind]);
    }
  }

  #some<T>(min: number, max: number, make: () => T): T[] {
    return Array.from({ length: min + this.#random.integer(max - min + 1) }, make);
  }

  #distinct<T>(min: number, max: number, choices: readonly T[]): T[] {
    const left = [...choices];
    return this.#some(min, max, () => left.splice(this.#random.integer(left.length), 1)[0]!);
  }
}

export function partsOf(model: Model): Model[] {
  return model.kind === "object" ? model.fields.map((field) => field.model) : "parts" in model ? model.parts : [];
}

/** Returns a model as one line, for the message of a failure. */
export function textOf(model: Model): string {
  const marks = { required: "", optional: "?", defaulted: "=" };
  if (model.kind === "enum") return model.values.join("|");
  if (model.kind !== "object")
    return "parts" in model ? `${model.kind}(${model.parts.map(textOf).join(", ")})` : model.kind;
  return `{${model.fields.map((field) => `${field.name}${marks[field.presence]}: ${textOf(field.model)}`).join(", ")}}`;
}
