import { isBytes } from "@pulsewire/runtime";
import { losslessText, parseValue, valueText } from "@pulsewire/schemas";
import { InvalidConfigurationError } from "../errors/errors.ts";
import { parseTopic } from "../messages/parse-topic.ts";
import { describe, optionalText } from "../options/check-options.ts";
import { defineTopic, isDefinition, type TopicDefinition } from "../producing/options/topic-definition.ts";
import { encoder, textDecoder } from "../schema/codec-functions.ts";
import type { Schema } from "../schema/schema.ts";

/** JSON without a registered schema. Bytes are sent as they are, so that a serializer can choose another format. */
function plainJson(write: (value: unknown) => string | undefined): Schema<unknown> {
  const encode = encoder((value: unknown) => {
    // The encoder passes on all but text, so `null` becomes a message without a value.
    if (value === null || isBytes(value)) return value as Uint8Array;
    const text = write(value);
    if (text === undefined) throw new TypeError(`JSON cannot hold ${describe(value)}`);
    return text;
  });
  return { info: undefined, encode, decode: textDecoder(parseValue) };
}

/**
 * The schemas of what each side writes. A client's events and requests must lose nothing. A server's reply can hold the
 * `Error` of an exception filter, and must still reach its caller, so the dispatcher checks only a handler's results.
 */
const SCHEMAS: Readonly<Record<"client" | "server", Schema<unknown>>> = {
  client: plainJson((value) => losslessText(value, valueText)),
  server: plainJson(valueText),
};

/** The wildcards of NATS, MQTT, RabbitMQ and Redis. Pulsar would take them for a part of the name. */
const WILDCARD = /\*|(^|[./])[>#+]($|[./])/;

/** A name with a domain, or `tenant/namespace/topic`. Other slashes, as in `users/get`, are a part of the local name. */
const FULL_NAME = /:\/\/|^[^/]+\/[^/]+\/[^/]+$/;

/** The number of definitions to remember. Creating one takes longer than sending a message. */
const DEFINITIONS_MAX = 1000;

/** Finds the topics of patterns and of replies. */
export class Topics {
  readonly #namespace: string;
  readonly #schema: Schema<unknown>;
  readonly #defined = new Map<string, TopicDefinition<unknown>>();

  /** Throws `InvalidConfigurationError` if the option `namespace` is invalid. */
  constructor(namespace: unknown, side: keyof typeof SCHEMAS = "server") {
    this.#schema = SCHEMAS[side];
    this.#namespace = optionalText("namespace", namespace) ?? "public/default";
    if (/^[^/]+\/[^/]+$/.test(this.#namespace)) return;
    throw new InvalidConfigurationError(`namespace must have the form tenant/namespace, not ${describe(namespace)}`);
  }

  /** Returns the topic of a pattern. Throws a `PulsarError` if the pattern cannot name one. */
  of(pattern: unknown): TopicDefinition<unknown> {
    if (isDefinition(pattern)) return pattern as TopicDefinition<unknown>;
    const name = typeof pattern === "string" ? pattern : partsOf(pattern, "").join(":");
    return this.#defined.get(name) ?? this.#define(name);
  }

  #define(name: string): TopicDefinition<unknown> {
    if (WILDCARD.test(name)) {
      throw new InvalidConfigurationError(
        `the pattern ${describe(name)} has a wildcard, but a pattern names one topic; list the topics, as in @EventPattern(["a", "b"])`,
      );
    }
    const topic = parseTopic(FULL_NAME.test(name) ? name : `${this.#namespace}/${name.replaceAll("/", escaped)}`);
    const definition = defineTopic(topic.toString(), { schema: this.#schema });
    if (this.#defined.size === DEFINITIONS_MAX) this.#defined.clear();
    this.#defined.set(name, definition);
    return definition;
  }
}

/** Returns `path=value` for each value in a pattern, sorted by path. */
function partsOf(pattern: unknown, path: string): string[] {
  if (typeof pattern === "string" || typeof pattern === "number" || typeof pattern === "boolean") {
    return [path === "" ? escaped(`${pattern}`) : `${path}=${escaped(`${pattern}`)}`];
  }
  const entries = typeof pattern === "object" && pattern !== null ? Object.entries(pattern) : [];
  if (entries.length === 0) {
    const what = path === "" ? "a pattern" : `${path} in a pattern`;
    throw new InvalidConfigurationError(
      `${what} must be a string, a number or an object with such values, not ${describe(pattern)}`,
    );
  }
  return entries
    .flatMap(([key, value]) => partsOf(value, path === "" ? escaped(key) : `${path}.${escaped(key)}`))
    .sort();
}

/** Replaces the characters that separate the parts of a name, or that would need escaping in a URL. */
function escaped(text: string): string {
  return text.replace(/[^\w.-]/g, (character) => `~${character.charCodeAt(0).toString(16).padStart(4, "0")}`);
}
