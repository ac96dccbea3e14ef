import { ERRORS_ONLY, type Logger, warnAloud } from "@pulsewire/runtime";
import { describe, isPlainObject } from "./check-options.ts";

/** Maximum number of different warnings. A program can have any number of topics. */
const WARNINGS_MAX = 100;

/** Reports calls that the client accepts, although they do not do what their author expects. */
export class Warnings {
  readonly #logger: Logger;
  readonly #said = new Set<string>();

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Logs a text, unless an earlier warning had the same subject. A client without a logger prints it. */
  once(text: string, subject: string = text): void {
    if (this.#said.has(subject) || this.#said.size >= WARNINGS_MAX) return;
    this.#said.add(subject);
    warnAloud(this.#logger, text);
  }

  /** Logs a text once if a call has further arguments, of whatever kind. */
  anyOf(surplus: readonly unknown[], text: string): void {
    if (surplus.some((argument) => argument !== undefined)) this.once(text);
  }

  /** Reports an argument that has no effect. */
  ignored(call: string, argument: unknown, advice?: string): void {
    const otherwise = typeof argument === "function" ? "it takes no callback, so await its result" : "remove it";
    this.once(`${call} ignores an argument, which is ${describe(argument)}; ${advice ?? otherwise}`, call);
  }

  /**
   * Reports the arguments after the last parameter of a function, if they start with options, a list or a callback. Other
   * values come from an emitter or a timer that calls the function, such as a signal, an exit code or an event.
   */
  surplus(call: string, surplus: readonly unknown[], advice?: string): void {
    const [first] = surplus;
    const isMeant =
      typeof first === "function" || (Array.isArray(first) && advice !== undefined) || isPlainObject(first);
    if (isMeant && !isCollection(surplus[1]) && !isCollection(surplus[2])) this.ignored(call, first, advice);
  }

  /** Reports an argument of a function that always uses UTF-8, unless it names that encoding. */
  encoding(call: string, given: unknown, advice: string): void {
    if (!/^utf-?8$/i.test(typeof given === "string" ? given : "")) this.second(call, given, undefined, advice);
  }

  /**
   * Same as `surplus`, for a function with one parameter, where a text or a number can also be meant as an option. Stays
   * quiet for the further arguments of `map`, `forEach` and the operators of RxJS, whose indexes start at 0.
   */
  second(call: string, second: unknown, third: unknown, advice: string): void {
    if (second === undefined || second === null || typeof second === "boolean" || isCollection(third)) return;
    if (second === 0) this.#said.add(`${call} indexes`);
    else if (typeof second !== "number" || !this.#said.has(`${call} indexes`)) this.ignored(call, second, advice);
  }
}

/** The warnings of functions that belong to no client. They are printed. */
export const withoutClient: Warnings = /* @__PURE__ */ new Warnings(ERRORS_ONLY);

/** Returns whether a value can be the last argument that `map` and `forEach` pass to their callback. */
export function isCollection(value: unknown): boolean {
  return typeof value === "object" && value !== null && "forEach" in value;
}
