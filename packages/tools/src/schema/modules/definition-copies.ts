import type { SubscriptionDefinition, TopicDefinition } from "@pulsewire/client";
import type { Exported } from "@pulsewire/workbench/definitions/exported";

/** The definitions of a module in another process, with the names of their exports. Their functions do nothing, except for backoffs. */
export interface DefinitionCopies {
  readonly topics: readonly (readonly [name: string, TopicDefinition])[];
  readonly subscriptions: readonly (readonly [name: string, SubscriptionDefinition])[];
}

/** A place in the copies where the original has a function. That of a backoff has its first results. */
type Method = readonly [owner: object, name: string, enumerable: boolean, results?: readonly number[]];

type Portable = DefinitionCopies & { readonly methods: readonly Method[] };
export type Copied = Portable | { readonly error: string };

/**
 * Returns copies that can be sent to another process, with all that the checks of options look at. The process of the module
 * gets only the text of this function, so it cannot use imports or other values of this file.
 */
export function copyDefinitions({ topics, subscriptions }: Exported): Copied {
  const methods: Method[] = [];
  const copies = new Map<unknown, object>();
  let current = "";

  function delaysOf(backoff: (redeliveries: number) => number): number[] {
    return Array.from({ length: 1000 }, (_, redeliveries) => {
      try {
        return Number(backoff(redeliveries));
      } catch {
        return Number.NaN;
      }
    });
  }

  /** @param depth Options are at most four objects deep. An interceptor can refer to the whole application. */
  function copyOf(value: unknown, depth: number): unknown {
    if (typeof value === "symbol") return null;
    if (typeof value !== "object" || value === null || ArrayBuffer.isView(value) || value instanceof RegExp)
      return value;
    if (copies.has(value)) return copies.get(value);
    if (depth > 3) return {};
    if ("~standard" in value && !("info" in value)) return { "~standard": {} };
    if (depth === 1 && Symbol.iterator in value && "get" in value) {
      return new Map([...(value as Map<string, unknown>)].map(([name, member]) => [name, String(member)]));
    }
    const copy = Array.isArray(value) ? [] : {};
    copies.set(value, copy);
    for (const [name, member] of Object.entries(value)) {
      if (typeof member !== "function") Reflect.set(copy, name, copyOf(member, depth + 1));
      else methods.push([copy, name, true, name === "negativeAckRedeliveryBackoff" ? delaysOf(member) : []]);
    }
    if (Array.isArray(value)) return copy;
    // Schemas and listeners can be instances of classes.
    if ("info" in value) Reflect.set(copy, "info", copyOf(value.info, depth + 1));
    for (
      let type = Object.getPrototypeOf(value);
      type && Object.getPrototypeOf(type);
      type = Object.getPrototypeOf(type)
    ) {
      for (const [name, member] of Object.entries(Object.getOwnPropertyDescriptors(type))) {
        if (typeof member.value === "function" && !Object.hasOwn(value, name)) methods.push([copy, name, false]);
      }
    }
    return copy;
  }

  const all = <T>(found: ReadonlyMap<T, string>): [string, T][] =>
    [...found].map(([definition, name]) => {
      current = name;
      return [name, copyOf(definition, 0) as T];
    });
  try {
    return { topics: all(topics), subscriptions: all(subscriptions), methods };
  } catch (error) {
    return { error: `fails to read its export ${current}: ${String(error)}` };
  }
}

/** Restores what cannot be sent: the functions, and the mark of a subscription. */
export function withMethods({ topics, subscriptions, methods }: Portable): DefinitionCopies {
  for (const [owner, name, enumerable, results = []] of methods) {
    const value = (index: number): number | undefined => results[index] ?? results.at(-1);
    Object.defineProperty(owner, name, { value, enumerable, configurable: true });
  }
  for (const [, copy] of subscriptions) Object.defineProperty(copy, "kind", { value: "SubscriptionDefinition" });
  return { topics, subscriptions };
}
