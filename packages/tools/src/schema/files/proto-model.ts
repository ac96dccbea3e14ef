interface Named {
  readonly package: string;
  /** The names of the enclosing messages, and last its own. */
  readonly names: readonly string[];
  readonly doc: string | undefined;
}

/** A Protobuf message. References are resolved, so a recursive message contains itself. */
export interface ProtoMessage extends Named {
  readonly fields: readonly ProtoField[];
}

export interface ProtoEnum extends Named {
  readonly values: Readonly<Record<string, number>>;
}

export interface ProtoField {
  /** The name in the client's values. */
  readonly name: string;
  readonly number: number;
  /** The name of a scalar type, or a declaration. For a list or a map, the type of its values. */
  readonly type: string | ProtoMessage | ProtoEnum;
  /** The type of the keys of a map. */
  readonly key: string | undefined;
  /** A received value lacks an `optional` field that was not sent, and has the default of a `defaulted` one. */
  readonly label: "required" | "optional" | "defaulted" | "repeated" | "map";
  readonly oneof: string | undefined;
  /** The default that a field of proto2 declares, unless it is zero or empty. */
  readonly default: string | undefined;
  readonly doc: string | undefined;
}
