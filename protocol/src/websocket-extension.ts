// Pulsewire's extension of the protocol over WebSocket. README.md describes it.

import * as CommandType from "../gen/command-types.ts";
import type { ClientCommand, Command, CommandConnected } from "../gen/pulsar-api.ts";
import { encodeClientFrame, readUint32 } from "./frame-encoder.ts";

const MARK = "pulsewire1";
/** The acceptance of an end that knows the list `existing`. */
const WITH_EXISTING = `${MARK}+existing`;
/** Maximum number of names in each list of an offer. */
export const OFFERED_TOPICS_MAX = 16;
/** Maximum length of a name in an offer. */
export const OFFERED_NAME_LENGTH_MAX = 255;
const OFFER_BYTES_MAX = 65_536;
const IDS_PER_TOPIC = 100;
const LOOKUPS_MAX = 32;
/** A client that has made an offer with topics numbers its own requests from here. */
export const EARLY_REQUEST_IDS: number = OFFERED_TOPICS_MAX * IDS_PER_TOPIC;

/** What a client wants to know as soon as the broker has accepted it. */
export interface ExtensionOffer {
  /** The topics whose partitions and owners it needs. The broker may create them. */
  readonly topics: readonly string[];
  /** The same for topics that the broker must not create. */
  readonly existing: readonly string[];
  /** The topics whose latest schema it needs. */
  readonly schemas: readonly string[];
}

/** A request that the other end of the WebSocket makes on the client's behalf. */
export type EarlyRequest = Extract<
  ClientCommand,
  { type: typeof CommandType.PARTITIONED_METADATA | typeof CommandType.GET_SCHEMA | typeof CommandType.LOOKUP }
>;

/** Returns the frame of a CONNECT command that offers the extension. */
export function encodeOffer(connect: ClientCommand, offer: ExtensionOffer): Uint8Array {
  return withText(connect, MARK + JSON.stringify(offer));
}

/** Returns the offer in the first message of a WebSocket, or `undefined` if it has no valid one. */
export function decodeOffer(message: Uint8Array): ExtensionOffer | undefined {
  if (message.length < 8 || readUint32(message, 0) !== message.length - 4) return undefined;
  const bytes = message.subarray(8 + readUint32(message, 4));
  if (bytes.length > OFFER_BYTES_MAX || !hasExtensionMark(bytes)) return undefined;
  try {
    const {
      topics = [],
      existing = [],
      schemas = [],
    } = JSON.parse(new TextDecoder().decode(bytes.subarray(MARK.length)));
    return [topics, existing, schemas].every(isNameList) ? { topics, existing, schemas } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns the frame that accepts an offer. */
export function encodeAcceptance(): Uint8Array {
  return withText({ type: CommandType.PONG, body: {} }, WITH_EXISTING);
}

/** Returns whether the bytes after a command belong to the extension. */
export function hasExtensionMark(bytes: Uint8Array | undefined): boolean {
  return bytes !== undefined && String.fromCharCode(...bytes.subarray(0, MARK.length)) === MARK;
}

/** Returns the part of an offer that the other end knows. `acceptance` is the text after its PONG. */
export function acceptedPart(offer: ExtensionOffer, acceptance: Uint8Array): ExtensionOffer {
  return acceptance.length < WITH_EXISTING.length ? { ...offer, existing: [] } : offer;
}

/**
 * Returns whether a request for the partitions of a missing topic can forbid its creation. Pulsar's proxy announces
 * this but drops the field. Unlike a broker, it reports no maximum message size on a connection for lookups.
 */
export function canAskWithoutCreating(handshake: CommandConnected | undefined): boolean {
  const isProxy = handshake?.maxMessageSize === undefined;
  return !isProxy && handshake.featureFlags?.supportsGetPartitionedMetadataWithoutAutoCreation === true;
}

/** Derives the early requests of an offer from the broker's commands. Both ends run it, and so agree on the requests. */
export class EarlyRequests {
  #offer: ExtensionOffer | undefined;
  /** The topics whose partitions are still unknown, by request id. */
  readonly #unanswered = new Map<number, string>();

  constructor(offer: ExtensionOffer) {
    if (offer.topics.length + offer.existing.length + offer.schemas.length > 0) this.#offer = offer;
  }

  /** Whether no further request can follow. */
  get isDone(): boolean {
    return this.#offer === undefined && this.#unanswered.size === 0;
  }

  /** Returns the requests that follow a command of the broker. */
  after(command: Command): EarlyRequest[] {
    if (command.type === CommandType.CONNECTED) return this.#first(command.body);
    if (command.type !== CommandType.PARTITIONED_METADATA_RESPONSE && command.type !== CommandType.ERROR) return [];
    const id = Number(command.body.requestId);
    const whole = this.#unanswered.get(id);
    this.#unanswered.delete(id);
    if (whole === undefined || command.type === CommandType.ERROR || command.body.error !== undefined) return [];
    const length = Math.min(command.body.partitions ?? 0, LOOKUPS_MAX);
    const topics = length === 0 ? [whole] : Array.from({ length }, (_, i) => `${whole}-partition-${i}`);
    return topics.map((topic, i) => ({ type: CommandType.LOOKUP, body: { topic, requestId: id + 2 + i } }));
  }

  #first(handshake: CommandConnected): EarlyRequest[] {
    const { topics = [], existing = [], schemas = [] } = this.#offer ?? {};
    this.#offer = undefined;
    const requests: EarlyRequest[] = [];
    const counted = canAskWithoutCreating(handshake) ? [...topics, ...existing].slice(0, OFFERED_TOPICS_MAX) : topics;
    for (const [i, topic] of counted.entries()) {
      const body = { topic, requestId: i * IDS_PER_TOPIC, metadataAutoCreationEnabled: i < topics.length };
      this.#unanswered.set(body.requestId, topic);
      requests.push({ type: CommandType.PARTITIONED_METADATA, body });
    }
    for (const [i, topic] of schemas.entries()) {
      requests.push({ type: CommandType.GET_SCHEMA, body: { topic, requestId: i * IDS_PER_TOPIC + 1 } });
    }
    return requests;
  }
}

function isNameList(value: unknown): value is string[] {
  if (!Array.isArray(value) || value.length > OFFERED_TOPICS_MAX) return false;
  return value.every((name) => typeof name === "string" && name.length <= OFFERED_NAME_LENGTH_MAX);
}

function withText(command: ClientCommand, text: string): Uint8Array {
  const head = encodeClientFrame(command);
  const tail = new TextEncoder().encode(text);
  const frame = new Uint8Array(head.length + tail.length);
  frame.set(head);
  frame.set(tail, head.length);
  new DataView(frame.buffer).setUint32(0, frame.length - 4);
  return frame;
}
