import type { StandardValidator } from "./standard-validator.ts";

/**
 * The structure of the values that a validator takes, before its transforms and without its refinements. The shape of a
 * recursive validator contains itself.
 */
export type Shape = ScalarShape | ListShape | MapShape | ObjectShape | UnionShape | AnyShape | HiddenShape;

export interface ScalarShape {
  /** `int` is a whole `number` whose bounds fit 32 bits, `long` any other whole `number`, and `double` any `number`. */
  readonly kind: "undefined" | "null" | "boolean" | "string" | "int" | "long" | "double" | "bigint" | "date" | "bytes";
  /** The values of a literal or an enum. */
  readonly values?: readonly unknown[] | undefined;
  /** Whether the validator also converts other types to this one, as `z.coerce.date()` does. */
  readonly coerces?: boolean | undefined;
  /** The class of bytes, if it is a subclass of `Uint8Array` such as `Buffer`. */
  readonly subclass?: { from(bytes: Uint8Array): Uint8Array } | undefined;
}

export interface ListShape {
  readonly kind: "array" | "set";
  /** The first items of a tuple. */
  readonly first?: readonly Shape[] | undefined;
  /** The other items. Not set if a tuple has none. */
  readonly items: Shape | undefined;
  /** The items of a tuple that follow its variable part. */
  readonly last?: readonly Shape[] | undefined;
}

/** An instance of `Map`. */
export interface MapShape {
  readonly kind: "map";
  readonly keys: Shape;
  readonly items: Shape;
}

export interface ObjectShape {
  readonly kind: "object";
  /** Not set for a dictionary, such as `z.record`. */
  readonly fields: readonly ShapeField[] | undefined;
  /** The values of other keys, if the validator keeps them. */
  readonly items: Shape | undefined;
  /** The keys of a dictionary, if the library shows them. */
  readonly keys?: Shape | undefined;
  /** The validator of a dictionary's keys, if it can change them and the library has one. */
  readonly keyValidator?: StandardValidator | undefined;
  /** The name under which the validator's JSON Schema refers to the object, if it does. */
  readonly name?: string | undefined;
}

export interface ShapeField {
  readonly name: string;
  readonly shape: Shape;
  /** `defaulted`: the key can be missing, but the validated value always has it. */
  readonly presence: "required" | "optional" | "defaulted";
}

/** Also stands for a reference, with one member, and for `never`, with none. Members can be unions themselves. */
export interface UnionShape {
  readonly kind: "union";
  readonly members: readonly Shape[];
  /**
   * What the validator does with the value of the only member. `transform`: it passes the value to a function, and
   * returns the result. `hidden`: it can replace the value, as `catch` and `trim` do.
   */
  readonly mark?: "transform" | "hidden" | undefined;
  /** The validator whose result the transform gets, if the library shows it. */
  readonly before?: StandardValidator | undefined;
  /**
   * Only set if the transform works field by field. Maps each field that passes through a function of its own to the
   * field's name in the result. The other fields pass unchanged.
   */
  readonly fieldTargets?: ReadonlyMap<string, string> | undefined;
  /** Whether the transform supplies a default. It then hides the transforms of the value's parts, as in Effect 4. */
  readonly isDefault?: boolean | undefined;
  /** The validator of this part alone, if the library has one. */
  validator?: StandardValidator | undefined;
  /** For each member, whether its own validator accepts a value. Decides between members that look alike in JSON. */
  readonly accepts?: readonly (((value: unknown) => boolean) | undefined)[] | undefined;
}

/** Every value is valid. */
export interface AnyShape {
  readonly kind: "any";
}

/** Only running the validator tells what it takes, as with `z.custom` and `z.preprocess`. */
export interface HiddenShape {
  readonly kind: "hidden";
  /** What the validator declares all the same, such as the schema behind `z.preprocess`. */
  readonly declared?: Shape | undefined;
  /** Whether the validator can pass the value to a transform. */
  readonly transforms?: boolean | undefined;
}

/** What a validator shows of itself. */
export interface Structure {
  readonly shape: Shape;
  readonly title: string | undefined;
}
