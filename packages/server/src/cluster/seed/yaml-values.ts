/** Parses the YAML and the JSON of seeds, without filling the heap. All functions throw a `SeedError`. */

import * as yaml from "js-yaml";
import { SeedError } from "./seed-error.ts";
import { CHECK_INTERVAL, type CheckHeap, LARGE_BYTES } from "./seed-heap.ts";
import { isNumberText, readNumber } from "./written-number.ts";

/** Maximum nesting. The parser calls itself for each level, and a full stack can end the whole process. */
export const DEPTH_MAX = 200;

/** The characters that can start a node. Each adds at most two events, which the parser keeps for the whole text. */
const INDICATORS = /[,:[{?]|-(?!\S)/g;
const INDICATOR_BYTES = 256;

const numberTag = (name: string): yaml.TagDefinition =>
  yaml.defineScalarTag(`tag:yaml.org,2002:${name}`, {
    implicit: true,
    resolve: (text) => (isNumberText(text) ? readNumber(text) : yaml.NOT_RESOLVED),
    identify: () => false,
  });

/** YAML 1.2 with merge keys. Dates stay text, and the keys of mappings become text. */
const SCHEMA = yaml.CORE_SCHEMA.withTags(numberTag("int"), numberTag("float"), yaml.mergeTag, yaml.legacyMapTag);

export interface ParsedFile {
  readonly value: unknown;
  /** The number of nodes in the text. */
  readonly nodes: number;
  /** The first line of each mapping. An alias repeats an object, which keeps its line. */
  readonly lines: ReadonlyMap<unknown, number>;
}

/** Parses a line of JSON Lines. Unlike `JSON.parse`, it keeps the spelling of numbers and rejects repeated keys. */
export function parseLine(text: string, source: string, checkHeap: CheckHeap): unknown {
  try {
    return construct(eventsOf(text, checkHeap), text, SCHEMA);
  } catch (cause) {
    throw failureOf(cause, source, ({ reason }) => `${source}: ${reason}`);
  }
}

export function parseFile(text: string, format: "yaml" | "json", source: string, checkHeap: CheckHeap): ParsedFile {
  try {
    const events = eventsOf(text, checkHeap);
    const lineAt = lineCounter(text);
    const starts: number[] = [];
    let nodes = 0;
    for (const event of events) {
      if (event.type !== yaml.EVENT_ID.POP) nodes++;
      if (event.type === yaml.EVENT_ID.MAPPING) starts.push(lineAt(event.start));
      if (format === "json" && event.type === yaml.EVENT_ID.SCALAR && hasComment(event, text)) {
        const place = `${source}, line ${lineAt(event.valueStart)}`;
        throw new SeedError("Invalid", `${place}: JSON has no comments; remove it, or use YAML`);
      }
    }
    const lines = new Map<unknown, number>();
    return { value: construct(events, text, watchingMappings(starts, lines, checkHeap)), nodes, lines };
  } catch (cause) {
    throw failureOf(cause, source, ({ reason, mark }) => {
      // A mistake at the end belongs to the last line that has text.
      const at = mark ? ` at line ${lineCounter(text)(Math.min(mark.position, text.trimEnd().length))}` : "";
      return `${source} is not valid ${format.toUpperCase()}: ${reason}${at}`;
    });
  }
}

/** The parser cannot be interrupted, so the heap must have room for all events before it starts. */
function eventsOf(text: string, checkHeap: CheckHeap): yaml.Event[] {
  if (text.length * INDICATOR_BYTES >= LARGE_BYTES) {
    let indicators = 0;
    for (const _ of text.matchAll(INDICATORS)) indicators++;
    checkHeap(indicators * INDICATOR_BYTES);
  }
  return yaml.parseEvents(text, { maxDepth: DEPTH_MAX });
}

function construct(events: yaml.Event[], source: string, schema: yaml.Schema): unknown {
  const documents = yaml.constructFromEvents(events, { source, schema, maxTotalMergeKeys: 10_000 + 4 * source.length });
  if (documents.length > 1) throw new yaml.YAMLException("it has several documents; join them into one list");
  return documents[0];
}

/** Returns a schema that notes the line of each mapping. The parser creates them in the order of their events. */
function watchingMappings(starts: readonly number[], lines: Map<unknown, number>, checkHeap: CheckHeap): yaml.Schema {
  let steps = 0;
  return SCHEMA.withTags({
    ...yaml.legacyMapTag,
    create: (tag: string) => {
      if (++steps % CHECK_INTERVAL === 0) checkHeap(0);
      const mapping = yaml.legacyMapTag.create(tag);
      lines.set(mapping, starts[lines.size] as number);
      return mapping;
    },
    // A merge key copies a mapping of any size.
    addPair: (mapping: Record<string, unknown>, key: unknown, value: unknown) => {
      if (++steps % CHECK_INTERVAL === 0) checkHeap(0);
      return yaml.legacyMapTag.addPair(mapping, key, value);
    },
  });
}

/** YAML would read a comment as a part of the next key or the previous value. */
function hasComment({ style, valueStart, valueEnd }: yaml.ScalarEvent, text: string): boolean {
  return style === yaml.SCALAR_STYLE.PLAIN && /(^|[^:])\/[/*]/.test(text.slice(valueStart, valueEnd));
}

/** Returns a function from an offset to its line. The offsets must not decrease. */
function lineCounter(text: string): (offset: number) => number {
  let line = 1;
  let at = 0;
  return (offset) => {
    for (; at < offset; at++) if (text[at] === "\n" || (text[at] === "\r" && text[at + 1] !== "\n")) line++;
    return line;
  };
}

function failureOf(cause: unknown, source: string, describe: (error: yaml.YAMLException) => string): unknown {
  if (!(cause instanceof yaml.YAMLException)) return cause;
  const isDeep = cause.reason.includes("maxDepth");
  return new SeedError("Invalid", isDeep ? `${source} is nested too deeply` : describe(cause), { cause });
}
