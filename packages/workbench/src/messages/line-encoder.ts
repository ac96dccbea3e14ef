import type { SchemaInfo } from "@pulsewire/client";
import type { Cluster } from "../cluster.ts";
import { schemasOf, versionOf } from "../topics/schemas.ts";
import { parseTopic, wholeName } from "../topics/topic-name.ts";
import { fromUtf8, toUtf8 } from "./bytes.ts";
import { type MessageLine, valueSource } from "./line-parser.ts";
import { describedSchema, type LineSchema, schemaHash, schemaInfoOf, UNKNOWN_TYPE } from "./line-schema.ts";
import { convertPayload, decodedBy, encodeValue, isValueOfPayload } from "./line-value.ts";
import type { OutgoingMessage } from "./outgoing.ts";
import type { TextLine } from "./text-lines.ts";
import type { TopicSender } from "./topic-sender.ts";
import {
  type CodecLibraries,
  codecOf,
  type Encoded,
  loadCodec,
  loadCodecLibraries,
  type ValueCodec,
} from "./value-codec.ts";

/** The schema of the topic, with its codec. */
interface Target {
  readonly schema: SchemaInfo | undefined;
  readonly codec: ValueCodec;
}

/** How the lines with one schema get into the topic. */
interface Route {
  /** The codec of the line's schema. Undefined if the definition is unknown. */
  readonly source: ValueCodec | undefined;
  /** The schema that the messages are sent with, if it is the one of the lines. Their payloads then stay the same. */
  readonly kept: SchemaInfo | undefined;
  /** What the values are encoded in if their schema is not kept. */
  readonly target: Target;
  /** Why the schema of the lines is not kept. */
  readonly reason?: string;
}

/**
 * Encodes lines and texts for the topic of a sender. A payload keeps its bytes if the topic has or accepts its schema.
 * Otherwise its value is encoded in the topic's schema, because the same bytes could mean something else there. The
 * methods throw an error if a value does not fit.
 */
export class LineEncoder {
  readonly #cluster: Cluster;
  readonly #sender: TopicSender;
  /** A topic without a schema gets the first one that it accepts, and later schemas meet that. */
  #target: Target;
  readonly #plain: Route;
  readonly #notify: (notice: string) => void;
  /** The routes by the hash, or else the type and definition, of a schema. */
  readonly #routes = new Map<string, Route>();
  /** If set, the encoder only checks lines. It registers no schema, and adds those that it would register. */
  wouldRegister: SchemaInfo[] | undefined;

  /** @param notify Called with a sentence if the topic gets a new schema, or if payloads change. */
  static async open(cluster: Cluster, sender: TopicSender, notify: (notice: string) => void): Promise<LineEncoder> {
    return new LineEncoder(cluster, sender, await loadCodecLibraries([sender.schema]), notify);
  }

  private constructor(cluster: Cluster, sender: TopicSender, code: CodecLibraries, notify: (notice: string) => void) {
    this.#cluster = cluster;
    this.#sender = sender;
    this.#target = { schema: sender.schema, codec: codecOf(sender.schema, code) };
    this.#plain = { source: codecOf(undefined, code), kept: undefined, target: this.#target };
    this.#notify = notify;
  }

  /** Encodes what a user has typed. Bytes that are not text are the payload, and must fit the topic's schema. */
  encodeText(text: TextLine): Encoded {
    const { target } = this.#plain;
    try {
      return typeof text === "string" ? target.codec.fromText(text) : checked(target, text, undefined);
    } catch (error) {
      throw misfit(error, this.#plain);
    }
  }

  /** Returns the message of a line. The result is a promise for the first line with a schema. */
  encode(line: MessageLine): OutgoingMessage | Promise<OutgoingMessage> {
    const { schema } = line;
    if (schema === undefined) return this.#messageOf(line, this.#plain);
    const name = schema.hash ?? (schema.definition === undefined ? schema.type : JSON.stringify(schema));
    const known = this.#routes.get(name);
    const isNowDefined = known?.source === undefined && schema.definition !== undefined;
    if (known !== undefined && !isNowDefined) return this.#messageOf(line, known);
    return this.#routeOf(schema, line).then((route) => {
      this.#routes.set(name, route);
      const message = this.#messageOf(line, route);
      if (route.reason !== undefined)
        this.#notify(`${route.reason}, so these messages are sent with ${nameOf(route.target)}.`);
      return message;
    });
  }

  async #routeOf(described: LineSchema, line: MessageLine): Promise<Route> {
    const target = this.#target;
    const { schema: latest } = target;
    const { type, hash } = described;
    const info = describedSchema(described) ?? (await this.#find(hash, line.topic));
    if (info === undefined) {
      const reason =
        type === UNKNOWN_TYPE
          ? "The schema of the original message was not available"
          : `The line with the definition of the ${type} schema ${hash} is missing`;
      return { source: undefined, kept: undefined, target, reason };
    }
    if (latest !== undefined && schemaHash(info) === schemaHash(latest))
      return { source: target.codec, kept: latest, target };
    const source = await loadCodec(info);
    const accepted = { source, kept: info, target };
    if (!(await this.#admits(info, line, accepted)))
      return { source, kept: undefined, target, reason: `The topic does not accept the ${type} schema of the lines` };
    // A topic stores no schema for bytes.
    if (latest === undefined && !/^(BYTES|NONE)$/.test(info.type)) this.#target = { schema: info, codec: source };
    return accepted;
  }

  /** Registers the schema of a line, and resolves with false if the topic refuses it. */
  async #admits(info: SchemaInfo, line: MessageLine, route: Route): Promise<boolean> {
    if (this.wouldRegister !== undefined) {
      const outcome = await this.#outcomeOf(info);
      if (outcome === "new") this.wouldRegister.push(info);
      return outcome !== "refused";
    }
    try {
      this.#payloadOf(line, route);
    } catch (error) {
      // An invalid line must not register its schema.
      if ((await this.#outcomeOf(info)) === "refused") return false;
      throw error;
    }
    const { before, after, refusal } = await this.#sender.register(info);
    if (refusal !== undefined) return false;
    if ((before && schemaHash(before)) !== (after && schemaHash(after))) {
      this.#notify(`Registered the ${info.type} schema of the lines as the latest schema of ${this.#sender.topic}.`);
    }
    return true;
  }

  /** Asks what the topic would do with a schema. The schema counts as new if the admin API cannot tell. */
  async #outcomeOf({ type, schema, properties }: SchemaInfo): Promise<"new" | "known" | "refused"> {
    const { schema: latest, topic: name } = this.#sender;
    // The admin API takes a KEY_VALUE schema in another form.
    if (latest === undefined || type === "KEY_VALUE") return "new";
    const body = { type, schema: fromUtf8(schema) ?? "", properties };
    if ((await versionOf(this.#cluster, { name }, body).catch(() => undefined)) !== undefined) return "known";
    return (await this.#cluster.admin.schemas.isCompatible(wholeName(name), body).catch(() => true))
      ? "new"
      : "refused";
  }

  /** Looks for a definition in the target and the origin of a line, because a filter can drop the line that has it. */
  async #find(hash: string | undefined, origin: string | undefined): Promise<SchemaInfo | undefined> {
    const { schema: latest, topic } = this.#sender;
    if (hash === undefined) return undefined;
    if (latest !== undefined && schemaHash(latest) === hash) return latest;
    for (const ref of [topic, origin].flatMap((name) => (name === undefined ? [] : (parseTopic(name) ?? [])))) {
      // The admin API is optional here, and the origin can be in another cluster.
      const versions = await schemasOf(this.#cluster, ref).catch(() => []);
      const found = versions.map(schemaInfoOf).find((info) => schemaHash(info) === hash);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #messageOf(line: MessageLine, route: Route): OutgoingMessage {
    const { orderingKey, properties, eventTime, deliverAfterMs, deliverAt } = line;
    const { data, key = line.key } = this.#payloadOf(line, route);
    const schema = route.kept ?? route.target.schema;
    return { data, schema, key, orderingKey, properties, eventTime, deliverAfterMs, deliverAt };
  }

  #payloadOf(line: MessageLine, route: Route): Encoded {
    const { data, key, schema } = line;
    const { source, kept, target } = route;
    const hasSchema = kept !== undefined || target.schema !== undefined;
    if (data === undefined) {
      if (line.json === "null") return { data: null };
      if (line.string !== undefined && schema === undefined && !hasSchema) return { data: toUtf8(line.string) };
      return this.#fromValue(valueSource(line) as string, line, route);
    }
    const value = valueSource(line);
    const keyBytes = typeof key === "string" ? toUtf8(key) : key;
    if (value !== undefined && (source === undefined || !isValueOfPayload(source, value, line, keyBytes)))
      return this.#fromValue(value, line, route);
    if (kept !== undefined || !hasSchema) return { data };
    try {
      if (schema === undefined && value === undefined) return checked(target, data, keyBytes);
      if (source === undefined || decodedBy(source, data, keyBytes) === undefined)
        throw new TypeError("Its payload cannot be decoded, and could mean something else there");
      if (source.isText && target.codec.isText) return target.codec.fromText(fromUtf8(data) as string);
      return convertPayload(source, target.codec, data, keyBytes);
    } catch (error) {
      throw misfit(error, route);
    }
  }

  #fromValue(value: string, { schema, notation }: MessageLine, route: Route): Encoded {
    const { source, kept, target, reason } = route;
    if (value === "null") return { data: null };
    if (kept === undefined && target.schema === undefined && schema !== undefined) {
      // Without any schema, the payload is still the one that consumers of the original expect.
      if (source !== undefined) return encodeValue(source, value, notation);
      if (schema.type === "JSON") return { data: toUtf8(value) };
      if (schema.type !== UNKNOWN_TYPE)
        throw new TypeError(`${reason}. Keep that line, or upload the schema to the topic`);
    }
    try {
      if (kept !== undefined && source !== undefined) return encodeValue(source, value, notation);
      if (schema === undefined && target.schema?.type === "JSON") return target.codec.fromText(value);
      // The topic's schema can have a decimal where that of the line has a text.
      return encodeValue(target.codec, value, notation === "raw" ? "unknown" : notation);
    } catch (error) {
      throw misfit(error, route);
    }
  }
}

function nameOf({ schema }: Target): string {
  return schema === undefined ? "no schema" : `the topic's ${schema.type} schema`;
}

/** Returns a payload that claims to have the topic's schema. Throws if it cannot have it. */
function checked({ schema, codec }: Target, data: Uint8Array, key: Uint8Array | undefined): Encoded {
  // The older schemas of Protobuf do not describe the bytes.
  if (schema === undefined || schema.type === "PROTOBUF") return { data };
  const json = codec.toJson(data, key);
  if (schema.type === "JSON") codec.fromJson(json);
  return { data };
}

function misfit(cause: unknown, { kept, target, reason }: Route): unknown {
  const schema = kept ?? target.schema;
  if (schema === undefined) return cause;
  const start = reason === undefined ? "The" : `${reason}, and the`;
  const which = schema === target.schema ? "the topic's" : "its";
  return new TypeError(`${start} value does not fit ${which} ${schema.type} schema: ${(cause as Error).message}`, {
    cause,
  });
}
