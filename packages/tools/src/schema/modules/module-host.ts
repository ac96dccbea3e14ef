import type { SchemaInfo, TopicDefinition } from "@pulsewire/client";
import type { negotiatorOf } from "@pulsewire/client/codecs";
import type { Shape } from "@pulsewire/schemas";
import type { checkSchedules, definitionsIn } from "@pulsewire/workbench/definitions/exported";
import type { watchCreators } from "./creators.ts";
import type { Copied, copyDefinitions } from "./definition-copies.ts";

/** A topic definition that a module exports. */
export interface ExportedTopic {
  readonly name: string;
  /** The way to it from the exports, such as `topics.orders`. */
  readonly exportName: string;
  /** The path or URL of the module whose top-level code has created it. Undefined for a copy of a definition. */
  readonly creator: string | undefined;
}

/** A schema that a client offers to the broker. Neither member is set if it offers none. */
export interface Offer {
  readonly info?: SchemaInfo | undefined;
  /** Why the client itself rejects the topic. */
  readonly error?: string | undefined;
  /** What earlier consumers would lack, although the producer can connect. */
  readonly forReaders?: string | undefined;
}

/** What the clients of a definition do on a topic. */
export interface Offers {
  readonly producer: Offer;
  /** What a producer offers after a rejection. */
  readonly fallback: Offer | undefined;
  /** `problem` explains a rejection by the broker. */
  readonly consumer: Offer & { readonly problem?: string | undefined };
  readonly shape: Shape | undefined;
}

/** Asks for the `Offers` of the definition at an index. The subscriptions follow the topics. */
export interface Question {
  readonly index: number;
  readonly latest: SchemaInfo | undefined;
  readonly earlier: readonly SchemaInfo[];
}

export type Loaded = { readonly topics: readonly ExportedTopic[] } | { readonly error: string };

/**
 * Loads a module in a child process, sends `Loaded`, and answers each `Question`, and the message `copy`. The process gets only the text of this
 * function, so it cannot use imports or other values of this file.
 */
export async function hostModule(
  load: () => Promise<unknown>,
  find: typeof definitionsIn,
  check: typeof checkSchedules,
  copy: typeof copyDefinitions,
  watch: typeof watchCreators,
  process: NodeJS.Process,
): Promise<void> {
  const send = (answer: Loaded | Offers | Copied): void => void process.send?.({ pulsewire: answer });
  const isData = (value: unknown): value is object =>
    typeof value === "object" && value !== null && !ArrayBuffer.isView(value);

  function offersOf({ schema }: Pick<TopicDefinition, "schema">, { latest, earlier }: Question): Offers {
    const abilitiesOf = (
      own: object | undefined,
    ): Partial<Record<"negotiator" | "offers", ReturnType<typeof negotiatorOf>>> =>
      (own && Object.getOwnPropertyDescriptor(own, Symbol.for("pulsewire.schema"))?.value) ?? {};
    // The module's own client negotiates, because that is the one that will connect.
    const { negotiator } = abilitiesOf(schema);
    const offers = negotiator ?? abilitiesOf(schema).offers;
    const attempt = (offer: () => Offer): Offer => {
      try {
        return offer();
      } catch (error) {
        return { error: (error as Error).message };
      }
    };
    return {
      producer: attempt(() => {
        const writer = negotiator?.writerFor(latest) ?? schema?.bind?.(latest) ?? schema;
        const checked = abilitiesOf(writer).negotiator?.writingOf?.(latest, earlier);
        return { info: checked?.offer ?? writer?.info, forReaders: checked?.forReaders };
      }),
      fallback: offers && latest && attempt(() => ({ info: offers.fallbackFor(latest, earlier) })),
      consumer: attempt(() => {
        const { offer, problem } = offers?.readingOf(latest, earlier) ?? { offer: schema?.info };
        return { info: offer, problem };
      }),
      shape: withoutCode(negotiator?.shape, new Map()) as Shape | undefined,
    };
  }

  /** Returns a copy that can be sent to another process. */
  function withoutCode(value: unknown, copies: Map<unknown, object>): unknown {
    if (typeof value === "function" || typeof value === "symbol" || "~standard" in Object(value)) return undefined;
    if (!isData(value)) return value;
    if (copies.has(value)) return copies.get(value);
    const copy = Array.isArray(value) ? [] : {};
    copies.set(value, copy);
    for (const [key, member] of Object.entries(value)) Reflect.set(copy, key, withoutCode(member, copies));
    return copy;
  }

  process.once("disconnect", () => process.exit());
  // Let Node end the process if the module awaits something that cannot happen.
  process.channel?.unref();
  try {
    const creators = watch();
    const exported = find(await load());
    await check(exported);
    const found = exported.topics;
    const definitions = [...found.keys(), ...exported.subscriptions.keys()];
    // What the module has started, such as a connection to a database, may fail without affecting its definitions.
    process.on("uncaughtException", (error) => console.error(error));
    process.on("message", (question: Question | "copy") =>
      send(question === "copy" ? copy(exported) : offersOf(definitions[question.index] as TopicDefinition, question)),
    );
    process.channel?.ref();
    send({
      topics: [...found].map(([own, exportName]) => ({ name: own.name, exportName, creator: creators.get(own) })),
    });
  } catch (error) {
    const { code = "", stack } = Object(error) as NodeJS.ErrnoException;
    // Node starts the stack with the place of a mistake in TypeScript.
    const place =
      /^(file:.+:\d+)\n/.exec(String(stack))?.[1] ??
      /^ +at (?!.*(?:node_modules|node:|\[eval))(?:.*\()?(.+:\d+):\d+/m.exec(String(stack))?.[1];
    // Only Node's own report has the line of a syntax error.
    if (error instanceof SyntaxError && code === "" && place === undefined) throw error;
    send({ error: `${String(error)}${place === undefined ? "" : ` (${place})`}` });
  }
}
