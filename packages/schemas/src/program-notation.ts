import { type AvroType, type AvroUnion, branchName, hasType } from "./avro-type.ts";
import { reject } from "./encode.ts";
import { type LogicalText, logicalTextOf } from "./logical-types.ts";
import { fail, misfitError, mustBe, namesOf } from "./misfit.ts";
import { type Choice, type Conversion, type Convert, type Notation, SAFE_LONG } from "./notation.ts";
import { classOf, isObject } from "./plain-data.ts";

export interface ProgramOptions {
  /** Default: `bigint`, but a long with attributes is a number while it is a safe integer. */
  readonly longs?: "bigint" | "number" | undefined;
  /** Whether the values of logical types are dates and texts. Default false. */
  readonly logicalTypes?: boolean | undefined;
  /** Whether the values of unions name their branch. Default: only where two branches have values that look alike. */
  readonly wrapsUnions?: boolean | undefined;
  /** Returns the application's own conversion of a type, if it has one. */
  readonly custom?: ((type: AvroType, notation: Notation) => Meaning | undefined) | undefined;
}

/** A conversion whose values have another JavaScript type than the raw ones. */
export interface Meaning extends Conversion {
  /** The kind whose values look the same, if any. */
  readonly looksLike: AvroType["kind"] | undefined;
  accepts(value: unknown): boolean;
}

/** The kinds whose values have the same JavaScript type, so that a union of two must name the branch. */
const ALIKE: readonly (readonly unknown[])[] = [
  ["int", "long", "float", "double"],
  ["string", "enum"],
  ["bytes", "fixed"],
  ["record", "map"],
];

/** The hidden method with which programs that were written for avsc read a wrapped value. */
const UNWRAP: PropertyDescriptor = {
  value(this: object): unknown {
    return Object.values(this)[0];
  },
};

/** The values that applications send and receive. */
export class ProgramNotation implements Notation {
  readonly fillsNull: boolean = false;
  readonly generatesCode: boolean = true;
  readonly depthMax: number = 10_000;
  readonly emptyValuesMax: number = 2 ** 20;
  readonly errorOf: Notation["errorOf"] = misfitError;
  readonly allocate: Notation["allocate"];
  readonly #options: ProgramOptions;
  readonly #meanings = new WeakMap<AvroType, Meaning | undefined>();

  constructor(options: ProgramOptions) {
    this.#options = options;
    // Programs for Node call the methods of a `Buffer` on received bytes.
    const nodeBytes = (globalThis as { Buffer?: { alloc(length: number): Uint8Array } }).Buffer;
    this.allocate = (length) => nodeBytes?.alloc(length) ?? new Uint8Array(length);
  }

  conversion(type: AvroType): Conversion | undefined {
    return this.meaning(type) ?? (type.kind === "long" && this.#options.longs === "number" ? SAFE_LONG : undefined);
  }

  meaning(type: AvroType): Meaning | undefined {
    if (!this.#meanings.has(type)) {
      const { custom, logicalTypes } = this.#options;
      const text = logicalTypes ? logicalTextOf(type) : undefined;
      this.#meanings.set(type, custom?.(type, this) ?? (text && logicalMeaning(type, text)));
    }
    return this.#meanings.get(type);
  }

  hasBigints(type: AvroType): boolean {
    if (type.kind !== "long" || this.meaning(type) !== undefined) return false;
    // Programs pass a long with attributes, such as a timestamp, to `new Date`.
    return this.#options.longs === undefined ? type.isBare === true : this.#options.longs === "bigint";
  }

  /** Returns whether two branches have values that look alike. */
  isAmbiguous({ branches }: AvroUnion): boolean {
    const looks = branches.map((branch) => this.#looks(branch));
    return ALIKE.some((kinds) => looks.filter((kind) => kinds.includes(kind)).length > 1);
  }

  wrapper(union: AvroUnion, branch: AvroType): Convert | undefined {
    const name = branchName(branch);
    if (branch.kind === "null" || !this.#wraps(union)) return undefined;
    if (name === "unwrap") return (value) => ({ [name]: value });
    return (value) => Object.defineProperty({ [name]: value }, "unwrap", UNWRAP);
  }

  selector(union: AvroUnion): (value: unknown) => Choice {
    if (this.#wraps(union)) return selectorByName(union);
    const choices = union.branches.map((type, index) => ({ index, key: undefined, type, meaning: this.meaning(type) }));
    // Prefer the branch that a consumer receives as the same JavaScript type. Others are longs and logical types.
    const rank = ({ type }: { type: AvroType }): number => (this.#looks(type) === type.kind ? 0 : 1);
    choices.sort((a, b) => rank(a) - rank(b));
    const float = choices.find(({ type }) => type.kind === "float");
    const others = choices.filter(({ type }) => type.kind !== "null");
    // The only logical type says best what is wrong with a value.
    const only = others.length === 1 && others[0]?.meaning !== undefined ? others[0] : undefined;
    return (value) => {
      if (only !== undefined && value !== null) return only;
      for (const choice of choices) {
        if (choice.meaning?.accepts(value) ?? holdsExactly(choice.type, value)) return choice;
      }
      return float !== undefined && typeof value === "number" ? float : reject(union, value);
    };
  }

  #wraps(union: AvroUnion): boolean {
    return this.#options.wrapsUnions ?? this.isAmbiguous(union);
  }

  #looks(type: AvroType): AvroType["kind"] | undefined {
    const meaning = this.meaning(type);
    if (meaning !== undefined) return meaning.looksLike;
    return this.hasBigints(type) ? undefined : type.kind;
  }
}

function holdsExactly(type: AvroType, value: unknown): boolean {
  return hasType(type, value) && (type.kind !== "float" || Math.fround(value as number) === value);
}

function selectorByName(union: AvroUnion): (value: unknown) => Choice {
  const choices = new Map(union.branches.map(branchName).map((key, index) => [key, { index, key }]));
  const ofNull = choices.get("null");
  return (value) => {
    if (value === null && ofNull !== undefined) return { index: ofNull.index, key: undefined };
    const keys = isObject(value) ? Object.keys(value) : [];
    const choice = keys.length === 1 ? choices.get(keys[0]!) : undefined;
    return choice ?? fail(mustBe(`an object whose only key names the branch (${namesOf(union)})`, value));
  };
}

/** Returns whether the values of a logical type are instances of `Date`. It cannot hold the other times exactly. */
export function hasDates(type: AvroType): boolean {
  return type.kind === "long" && type.logicalType === "timestamp-millis";
}

function logicalMeaning(type: AvroType, { kind, expected, format, parse }: LogicalText): Meaning {
  const isDate = hasDates(type);
  const rawOf = (value: unknown): unknown => {
    if (typeof value === "string") return parse(value);
    if (kind === "decimal" && (typeof value === "number" || typeof value === "bigint")) return parse(String(value));
    if (kind !== "timestamp" || classOf(value) !== "Date" || Number.isNaN(Number(value))) return undefined;
    return isDate ? Number(value) : parse((value as Date).toISOString());
  };
  const toRaw: Convert = (value) =>
    rawOf(value) ?? fail(mustBe(kind === "timestamp" ? `a valid Date or ${expected}` : expected, value));
  const fromRaw: Convert = (raw) => {
    if (!isDate) return format(raw) ?? fail(`is not a valid ${kind}`);
    const date = new Date(Number(raw));
    return Number.isNaN(date.getTime()) ? fail(`is ${raw} ms, which is outside the range of a Date`) : date;
  };
  return {
    looksLike: isDate ? undefined : "string",
    accepts: (value) => rawOf(value) !== undefined,
    toRaw,
    fromRaw,
    fromWriter(writer) {
      // With another scale or unit, the writer's raw value has another meaning. So have the bytes of a string.
      const isText = writer.kind === "string" && type.kind !== "string";
      const differs = isText || (logicalTextOf(writer)?.expected ?? expected) !== expected;
      return differs ? (value) => fromRaw(toRaw(value)) : undefined;
    },
  };
}
