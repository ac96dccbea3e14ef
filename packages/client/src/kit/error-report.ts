import { isBytes, logText, withJoinedJson, withoutCredentials } from "@pulsewire/runtime";
import { textOf } from "../errors/errors.ts";
import type { Redaction } from "./client-logger.ts";
import { MessageValues, payloadText, type Quotable, valuesOfCall } from "./message-values.ts";
import { withoutPayload } from "./redaction.ts";

/** Maximum number of errors in a report, and of the members of one `AggregateError`. */
const ERRORS_MAX = 8;
const MEMBERS_MAX = 3;
/** Maximum number of stack frames of the error itself, and of each cause. */
const FRAMES_MAX = { own: 10, cause: 3 };
/** Maximum lengths in characters. `read` applies before the redaction. */
const LENGTH_MAX = { name: 100, frame: 300, text: 1000, read: 4000 };
/** The only other fields whose values are shown. The rest can hold a request with its headers, or a message. */
const FIELDS: readonly string[] = ["code", "status", "statusCode", "reason", "error"];
/** A line of a stack, in V8 or in other engines. */
const FRAME = /^\s+at \S|^[^\s@]*@\S+:\d+$/;
/** A frame whose path shows that it is in Pulsewire's installed packages, or in Node or Deno. */
const INTERNAL_FRAME = /[\\/]@pulsewire[\\/_]|node_modules[\\/]pulsewire[\\/]|(^at (async )?|\()(node|ext):/;

/** An error, one of its causes, or a member of an `AggregateError`. */
interface Part {
  readonly relation: "" | "caused by " | "including ";
  readonly text: string;
  readonly frames: readonly string[];
}

/**
 * Describes anything that was thrown, for logs, `health()` and spans. Its texts have a limited size, and no
 * control characters. Hiding credentials and payloads is best effort. Never throws, and keeps no reference to the error.
 */
export class ErrorReport {
  /** The class of the error, or the code of a `PulsarError`. `undefined` for other values. */
  readonly type: string | undefined;
  /** The headline without the name of the error. */
  readonly message: string;
  /** Tells errors of one class apart. It is not redacted. */
  readonly code: string;
  readonly #parts: Part[] = [];

  /** The error may quote `message`, and the other messages of its `call`. Without a `redaction`, payloads are hidden. */
  constructor(
    error: unknown,
    redaction: Redaction | undefined,
    message?: Quotable,
    call: MessageValues | undefined = message && valuesOfCall.get(message),
  ) {
    const payload = message ? payloadText(message) : "";
    // A large call is not read to its end.
    const values = [call, message && new MessageValues([message])].filter((some) => some !== undefined);
    this.code = textField(error, "code");
    for (const [value, relation] of errorsIn(error)) {
      const headline = headlineOf(value).slice(0, LENGTH_MAX.read);
      // The class stays, even if a message has the same word.
      const name = /^\w*(Error|Exception): /.exec(headline)?.[0] ?? "";
      const rest = headline.slice(name.length);
      const shown = redaction?.state === "off" ? rest : withoutPayload(rest, payload, values);
      if (redaction?.state === "unused" && shown !== withoutCredentials(rest)) redaction.state = "used";
      const text = logText(name + withJoinedJson(shown), LENGTH_MAX.text);
      this.#parts.push({ relation, text, frames: framesOf(value, relation ? FRAMES_MAX.cause : FRAMES_MAX.own) });
    }
    const name = nameOf(error);
    this.message = name === "" ? this.headline : this.headline.replace(`${name}: `, "");
    const isCoded = this.code !== "" && typeof field(error, "retryable") === "boolean";
    this.type = logText(isCoded ? this.code : name, LENGTH_MAX.name) || undefined;
  }

  /** The name and the message of the error. */
  get headline(): string {
    return this.#parts[0]?.text ?? "";
  }

  /** The error and its causes in one line. */
  get summary(): string {
    return this.#parts.map(({ relation, text }) => `${relation}${text}`).join(", ");
  }

  /**
   * The lines of a log after the headline: the stack, and the causes with theirs. Each starts with a line break and is
   * indented. A stack has its first frame and those of the application.
   */
  get details(): string {
    return this.#linesWith((frame, index) => index === 0 || !INTERNAL_FRAME.test(frame));
  }

  /** Same as `details`, without the stacks. */
  get causes(): string {
    return this.#linesWith(() => false);
  }

  /** A text that is the same for errors of one type from one place in the code. */
  get origin(): string {
    return `${this.type?.replace(/\d+/g, "")} ${this.#parts[0]?.frames[0]}`;
  }

  /** Returns the error and its causes with all their frames. */
  toString(): string {
    return `${this.headline}${this.#linesWith(() => true)}`;
  }

  #linesWith(isShown: (frame: string, index: number) => boolean): string {
    const lines = this.#parts.flatMap(({ relation, text, frames }) => [
      relation && `\n  ${relation}${text}`,
      ...frames.filter(isShown).map((frame) => `\n    ${logText(frame, LENGTH_MAX.frame)}`),
    ]);
    return lines.join("");
  }
}

/** Returns an error's message with its fields and causes, as `summary` has them, but without its name and unredacted. */
export function unredactedTextOf(error: unknown): string {
  const errors = errorsIn(error);
  // Such an error stands for its cause, and its message already has the details of that.
  const explained = field(error, "loggedMessage") === undefined ? undefined : field(error, "cause");
  if (explained !== undefined) for (const said of [explained, field(explained, "error")]) errors.delete(said);
  const parts = Array.from(errors, ([value, relation]) =>
    relation === "" ? headlineOf(value, "", textField(value, "message")) : relation + headlineOf(value),
  );
  return parts.filter(Boolean).join(", ");
}

/** Returns an error, its causes and its members, each with its relation to the one before. */
function errorsIn(error: unknown): Map<unknown, Part["relation"]> {
  const found = new Map<unknown, Part["relation"]>();
  const add = (value: unknown, relation: Part["relation"]): void => {
    if (found.has(value) || found.size >= ERRORS_MAX) return;
    found.set(value, relation);
    // Such an error repeats the text of its cause, which can quote the payload.
    if (/^Schema(De|En)coding$/.test(textField(value, "code"))) return;
    const inner = field(value, "error");
    const cause = field(value, "cause") ?? (isObject(inner) ? inner : undefined);
    if (cause !== undefined) add(cause, "caused by ");
    const members = field(value, "errors");
    for (let i = 0; i < MEMBERS_MAX; i++) if (field(members, i) !== undefined) add(field(members, i), "including ");
  };
  add(error, "");
  return found;
}

function headlineOf(
  value: unknown,
  name: string = nameOf(value),
  message: string = textField(value, "loggedMessage") || textField(value, "message"),
): string {
  if (!isObject(value)) return textOf(value);
  const fields = FIELDS.filter((shown) => !message.includes(textField(value, shown)))
    .map((shown) => `${shown}: ${textField(value, shown)}`)
    .join(", ");
  const title = [name, message].filter(Boolean).join(": ");
  if (title === "" && nameOf(value) !== "") return fields;
  return fields ? `${title || "an object"} (${fields})` : title || shapeOf(value);
}

/** Describes an object without its content. */
function shapeOf(value: object): string {
  try {
    if (isBytes(value)) return `${value.length} bytes`;
    if (Array.isArray(value)) return `an array of length ${value.length}`;
    const names = Object.keys(value).slice(0, 10);
    return names.length > 0 ? `an object with the fields ${names.join(", ")}` : "a value without a text";
  } catch {
    return "a value that cannot be read";
  }
}

function nameOf(value: unknown): string {
  // The name of another object can be that of a customer.
  if (field(value, "message") === undefined && field(value, "stack") === undefined) return "";
  const name = textField(value, "name");
  // Many subclasses do not set a name.
  const type = name === "Error" ? textField(field(value, "constructor"), "name") : "";
  return type === "" || type === "Object" ? name : type;
}

function framesOf(value: unknown, count: number): string[] {
  const stack = field(value, "stack");
  if (typeof stack !== "string") return [];
  // V8 puts the message first, whose lines can look like frames.
  const message = field(value, "message");
  const start = typeof message === "string" ? stack.indexOf(`: ${message}`) : -1;
  const from = start < 0 ? 0 : start + `: ${message}`.length;
  // Copy the lines, because a slice would keep a huge message in memory.
  const lines = ` ${stack.slice(from, from + LENGTH_MAX.read)}`.slice(1).split("\n");
  return lines
    .filter((line) => FRAME.test(line))
    .slice(0, count)
    .map((line) => line.trim());
}

function isObject(value: unknown): value is object {
  return typeof value === "object" ? value !== null : typeof value === "function";
}

function field(value: unknown, name: string | number): unknown {
  try {
    return isObject(value) ? Reflect.get(value, name) : undefined;
  } catch {
    // A getter or a proxy has thrown.
    return undefined;
  }
}

function textField(value: unknown, name: string): string {
  const found = field(value, name);
  return typeof found === "string" || typeof found === "number" ? String(found).slice(0, LENGTH_MAX.read) : "";
}
