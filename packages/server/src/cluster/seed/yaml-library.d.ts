declare module "js-yaml" {
  export class Type {
    constructor(
      tag: string,
      options: { kind: "scalar"; resolve(text: string | null): boolean; construct(text: string): unknown },
    );
  }
  export interface Schema {
    extend(definition: { implicit: readonly Type[] }): Schema;
  }
  export class YAMLException extends Error {
    reason: string;
    mark?: { line: number; column: number };
  }
  export interface LoadOptions {
    schema: Schema;
    maxDepth: number;
    maxTotalMergeKeys: number;
    /** Called before and after each node. Lines count from 0. Text without quotes has the tag `?`. */
    listener?:
      | ((
          event: "open" | "close",
          state: {
            input: string;
            position: number;
            line: number;
            result: unknown;
            tag: string | null;
            kind: string | null;
          },
        ) => void)
      | undefined;
  }
  export const FAILSAFE_SCHEMA: Schema;
  export const types: Readonly<Record<"null" | "bool" | "merge", Type>>;
  export function load(text: string, options: LoadOptions): unknown;
}
