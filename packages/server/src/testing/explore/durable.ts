// Views of what outlives a process of the application, such as a database. Each call through a view is a step.
import { isConnection, isTransaction, type Leases } from "./leases.ts";
import { quoted } from "./subject.ts";

type Method = (...args: unknown[]) => unknown;

/** The process that uses a view. */
export interface Stepping {
  readonly isDead: boolean;
  /** Whether the running code belongs to a function of `onExit`. */
  readonly isInCleanUp: boolean;
  readonly leases: Leases;
  /** Rejects when the process ends. */
  readonly ended: Promise<never>;
  /** Makes a call that can fail, and before and after which the process can crash. */
  durableStep(text: string, call: () => unknown): unknown;
}

export const ENDED = "The process has ended";

/** The methods of database libraries that run a function in a transaction, or while they hold a connection or a lock. */
const SCOPES = [/transact|exclusive|^(begin|tx|task|execute|savepoint|connect)$/i, /^with[A-Z]/];

/** How deep in an argument views are found. */
const ARGUMENT_DEPTH = 5;

/** Number of calls after which a crashed process must be in a loop that only a real result would end. */
const DEAD_CALLS_MAX = 10_000;

/** Returns a value that code can call, read and iterate without an error. */
function inert(then?: (onResolved?: Method) => unknown): unknown {
  const value: unknown = new Proxy(() => undefined, {
    apply: () => value,
    get: (_, key) => {
      if (key === "then") return then;
      if (key === Symbol.iterator) return () => [].values();
      return key === Symbol.toPrimitive ? () => "null" : key === "toJSON" ? undefined : value;
    },
  });
  return value;
}

/** What the calls of a crashed process return, because synchronous code cannot be stopped. Awaiting it never ends. */
const NOTHING: unknown = inert(() => NOTHING);
/** What they return in its clean-up. A shutdown hook must end, but must not save what a crash would lose. */
const SKIPPED: unknown = inert((onResolved) => Promise.resolve(inert()).then(onResolved));

/** The views of one process. */
export class DurableViews {
  readonly #process: Stepping;
  readonly #targets = new WeakMap<object, object>();
  #deadCalls = 0;
  #skippedCalls = 0;

  constructor(process: Stepping) {
    this.#process = process;
  }

  /** Returns a view that also covers the parts of the target, such as the tables of a database. */
  of<T extends object>(given: T, name: string): T {
    const target = this.#targetOf(given) as T;
    // A proxy must return the properties of a frozen object unchanged, but not those of its copy.
    const isCopied = typeof target === "object" && Object.isFrozen(target) && !Array.isArray(target);
    const view = new Proxy(isCopied ? Object.assign(Object.create(Object.getPrototypeOf(target)), target) : target, {
      apply: (_, self, args) => this.#call(name, (target as Method).bind(this.#targetOf(self)), args),
      get: (proxied, key) => {
        const { configurable = true, writable = true } = Reflect.getOwnPropertyDescriptor(proxied, key) ?? {};
        return configurable || writable ? this.#member(target, key, name) : Reflect.get(target, key);
      },
      set: (_, key, value) => this.#process.isDead || Reflect.set(target, key, this.#targetOf(value)),
      deleteProperty: (_, key) => this.#process.isDead || Reflect.deleteProperty(target, key),
    });
    this.#targets.set(view, target);
    return view;
  }

  #member(target: object, key: string | symbol, name: string): unknown {
    const value: unknown = Reflect.get(target, key);
    if (typeof value !== "function" || key === "constructor") {
      const isPart = typeof key === "string" && !Array.isArray(target) && hasMethods(value, 2);
      return isPart ? this.of(value as object, `${name}.${key}`) : value;
    }
    if (isModel(value)) return this.of(value, `${name}.${String(key)}`);
    const call = (value as Method).bind(target);
    if (typeof key === "symbol") return call;
    // Giving a connection back cannot fail, and changes no data.
    if (key === "release" && isConnection(target)) {
      return (...args: unknown[]) => {
        if (this.#process.isDead) return this.#step(name, call);
        this.#process.leases.released(target);
        return call(...args);
      };
    }
    if (key !== "then") return (...args: unknown[]) => this.#call(`${name}.${key}`, call, args, target);
    // A query that is built in several calls only runs when it is awaited.
    return (...callbacks: Parameters<Promise<unknown>["then"]>) =>
      (this.#step(name, () => Promise.resolve(target)) as Promise<unknown>).then(...callbacks);
  }

  #call(name: string, call: Method, args: readonly unknown[], owner?: object): unknown {
    const own = args.map((one) => this.#withoutViews(one, ARGUMENT_DEPTH));
    const text = callText(name, own[0]);
    return this.#step(text, () => {
      const viewed = (value: unknown): unknown => (isHandle(value) ? this.of(value, text) : value);
      const isScope = SCOPES.some((scope) => scope.test(name.slice(name.lastIndexOf(".") + 1)));
      const result = call(
        ...own.map((one) => (isScope && typeof one === "function" ? this.#scope(one as Method, text) : one)),
      );
      const { leases, ended } = this.#process;
      if (isPromise(result)) {
        return result.then((value) => {
          leases.add(value, owner);
          return viewed(value);
        });
      }
      // A transaction of knex is no promise, but runs at once. A process that ends before it awaits it cannot see it fail.
      if (name.endsWith(".transaction") && typeof own[0] === "function")
        ended.catch(() => Promise.allSettled([result]));
      return viewed(result);
    });
  }

  /**
   * Wraps the function of a call such as `db.transaction(async (tx) => …)`. It gets a view of `tx`, and fails when the
   * process ends, so that the database rolls back and releases its locks.
   */
  #scope(work: Method, name: string): Method {
    const views = this;
    return function (this: unknown, ...args: unknown[]) {
      const process = views.#process;
      const result = work.apply(
        this,
        args.map((one) => (isHandle(one) ? views.of(one, name) : one)),
      );
      if (isPromise(result)) {
        const ending = Promise.race([result, process.ended]);
        // A library that takes a callback can ignore its promise. Only the application's own errors are unhandled then.
        process.ended.catch(() => ending.catch(() => undefined));
        return ending;
      }
      // Other methods can take a callback instead, which must not throw.
      if (process.isDead && name.endsWith(".transaction()")) throw new Error(ENDED);
      return result;
    };
  }

  #step(text: string, call: () => unknown): unknown {
    if (!this.#process.isDead) return this.#process.durableStep(text, call);
    if (this.#process.isInCleanUp && ++this.#skippedCalls <= DEAD_CALLS_MAX) return SKIPPED;
    // A timer that the process has left behind also calls, but not without a pause.
    if (this.#deadCalls === 0) void Promise.resolve().then(() => (this.#deadCalls = 0));
    if (++this.#deadCalls > DEAD_CALLS_MAX) throw new Error(ENDED);
    return NOTHING;
  }

  /** Returns an argument with targets in place of views, as in `{ include: [{ model }] }`. Copies only what has views. */
  #withoutViews(value: unknown, depth: number): unknown {
    if (depth === 0 || typeof value !== "object" || value === null || this.#targets.has(value))
      return this.#targetOf(value);
    if (!Array.isArray(value) && !isPlain(value)) return value;
    const changed = Object.entries(Object.getOwnPropertyDescriptors(value)).flatMap(([key, { value: part }]) => {
      const own = this.#withoutViews(part, depth - 1);
      return Object.is(own, part) ? [] : [[key, own]];
    });
    return changed.length === 0
      ? value
      : Object.assign(Array.isArray(value) ? [] : {}, value, Object.fromEntries(changed));
  }

  #targetOf(value: unknown): unknown {
    return this.#targets.get(value as object) ?? value;
  }
}

/** Also recognises the promises of another realm, such as those of Node's modules in Jest. */
export function isPromise(value: unknown): value is Promise<unknown> {
  return (value as object | undefined)?.constructor?.name === "Promise";
}

/** Returns whether a value is a collection or has methods, or contains such a value at most `depth` levels below. */
function hasMethods(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return typeof value === "function";
  if (isPromise(value) || ArrayBuffer.isView(value) || value instanceof Date) return false;
  if (!isPlain(value)) return true;
  return depth > 0 && Object.values(value).some((part) => hasMethods(part, depth - 1));
}

/** Returns whether a result leads to more I/O, as a collection, a connection or a query does. Rows stay as they are. */
function isHandle(value: unknown): value is object {
  if (isConnection(value) || isTransaction(value) || isModel(value)) return true;
  if (typeof value !== "object" || value === null || Array.isArray(value) || ArrayBuffer.isView(value)) return false;
  return typeof (value as PromiseLike<unknown>).then === "function" || hasAsyncMethods(value);
}

/** Returns whether a value is a class that stands for a table, as in Sequelize. */
function isModel(value: unknown): boolean {
  return typeof value === "function" && value.prototype !== undefined && hasAsyncMethods(value);
}

function hasAsyncMethods(value: object): boolean {
  for (let at: object | null = value; at !== null; at = Object.getPrototypeOf(at)) {
    const members = Object.values(Object.getOwnPropertyDescriptors(at));
    if (members.some((member) => member.value?.[Symbol.toStringTag] === "AsyncFunction")) return true;
  }
  return false;
}

function isPlain(value: object): boolean {
  const prototype: object | null = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Describes a call with the start of its first argument, such as a message. */
export function callText(name: string, argument: unknown): string {
  return `${quoted(name).slice(1, -1)}(${argumentText(argument)})`;
}

function argumentText(argument: unknown): string {
  if (argument === undefined || typeof argument === "function") return "";
  const { data, value } = Object(argument) as { data?: unknown; value?: unknown };
  const content = data ?? value ?? argument;
  if (ArrayBuffer.isView(content)) return quoted(new TextDecoder().decode((content as Uint8Array).subarray(0, 500)));
  if (typeof content !== "object") return quoted(String(content));
  try {
    return quoted(JSON.stringify(content));
  } catch {
    // JSON has no cycles and no bigints.
    return "…";
  }
}
