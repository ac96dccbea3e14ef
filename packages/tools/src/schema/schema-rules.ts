import type { Definition, Version } from "@pulsewire/workbench/schemas/definition";

/** A schema, and the versions of the topic that it is meant for. */
export interface Proposal {
  readonly definition: Definition;
  readonly versions: readonly Version[];
}

/** A conflict between a schema and an earlier version. */
export interface Finding {
  readonly version: number;
  readonly direction: "backward" | "forward" | undefined;
  readonly path: string;
  readonly message: string;
}

/** The rules of Pulsar's registry, which explain what its REST API only accepts or rejects. */
export interface SchemaRules {
  /** Returns why Pulsar rejects a schema as a new version. */
  objectionsTo(proposal: Proposal, strategy: string | undefined): Finding[];
  /** Returns why Pulsar rejects a consumer with a schema that is registered. */
  objectionsToConsumer(proposal: Proposal, strategy: string | undefined): Finding[];
  /** Returns the version that has the same meaning as the definition. */
  versionLike(proposal: Proposal): number | undefined;
  /** Returns a definition as clients get it. */
  bytesOf(definition: Definition): Uint8Array;
  /** Returns a client's definition as the REST API takes it. */
  textOf(type: string, bytes: Uint8Array): string;
}
