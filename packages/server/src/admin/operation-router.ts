import type { Params, Result, Router } from "hono/router";

/** A place in the tree of all paths. */
interface Node<T> {
  /** The next nodes by the fixed text of their part of the path. */
  readonly fixed: Map<string, Node<T>>;
  /** The next node if this part of the path is a parameter. */
  parameter: Node<T> | undefined;
  /** The handlers of each method, with the names of the parameters in their path. */
  readonly handlers: Map<string, { readonly handler: T; readonly names: readonly string[] }[]>;
  /** The handlers of paths that continue with any text. */
  readonly rest: Map<string, T[]>;
}

function newNode<T>(): Node<T> {
  return { fixed: new Map(), parameter: undefined, handlers: new Map(), rest: new Map() };
}

/**
 * Finds the handlers of a request in a tree of paths. Hono's own routers are slow for hundreds of paths that differ only
 * after several parameters. Fixed text takes precedence over a parameter in the same place.
 */
export class OperationRouter<T> implements Router<T> {
  readonly name = "OperationRouter";
  readonly #root: Node<T> = newNode();

  add(method: string, path: string, handler: T): void {
    const names: string[] = [];
    let node = this.#root;
    for (const part of partsOf(path)) {
      if (part === "*") {
        node.rest.getOrInsert(method, []).push(handler);
        return;
      }
      if (part.startsWith(":")) {
        names.push(part.slice(1));
        node.parameter ??= newNode();
        node = node.parameter;
      } else {
        const next = node.fixed.getOrInsertComputed(part, () => newNode());
        node = next;
      }
    }
    node.handlers.getOrInsert(method, []).push({ handler, names });
  }

  match(method: string, path: string): Result<T> {
    return [find(this.#root, method, partsOf(path), 0, []) ?? []];
  }
}

/** Pulsar decodes the name of a topic like a form, and Java's admin client writes a space in it as `+`. */
function encodedValue(name: string, value: string): string {
  return name === "topic" ? value.replaceAll("+", "%20") : value;
}

function partsOf(path: string): string[] {
  const parts = path.split("/").slice(1);
  if (parts.at(-1) === "") parts.pop();
  return parts;
}

/** Returns the handlers below a node, with the parameters of the request. `values` contains the earlier parameters. */
function find<T>(
  node: Node<T>,
  method: string,
  parts: readonly string[],
  at: number,
  values: readonly string[],
): [T, Params][] | undefined {
  const part = parts[at];
  if (part === undefined) {
    return node.handlers
      .get(method)
      ?.map(({ handler, names }) => [
        handler,
        Object.fromEntries(names.map((name, i) => [name, encodedValue(name, values[i] as string)])),
      ]);
  }
  const fixed = node.fixed.get(part);
  return (
    (fixed && find(fixed, method, parts, at + 1, values)) ??
    (node.parameter && part !== "" ? find(node.parameter, method, parts, at + 1, [...values, part]) : undefined) ??
    node.rest.get(method)?.map((handler) => [handler, {}])
  );
}
