import type { Clock, Timer } from "@pulsewire/runtime";
import { readPolicies } from "../../broker/resources/policy-source.ts";
import type { SchemaRefusal } from "../../broker/schemas/schema-admission.ts";
import type { SchemaOffer } from "../../broker/topic/client-observer.ts";
import type { RunningCluster } from "../../cluster/running-cluster.ts";
import type { Rule } from "../../pitfalls/rules/rule.ts";
import { digestOf } from "../../pitfalls/seen/names.ts";
import type { LetterTopics } from "./letter-topics.ts";
import type { PrintNotice } from "./print-notice.ts";
import { refusalText } from "./refusal-text.ts";

/** Time in ms in which a refused producer can offer another schema. Our client then offers the topic's own definition. */
const SECOND_OFFER_MS = 500;

interface Refused {
  readonly offer: SchemaOffer;
  readonly refusal: SchemaRefusal;
}

export interface RefusalNoticeOptions {
  readonly cluster: RunningCluster;
  readonly letterTopics: LetterTopics;
  /** The modules of `--topics`. */
  readonly modules: readonly string[];
  readonly clock: Clock;
  readonly print: PrintNotice;
}

/** Prints a refused schema once for each connection, however often its client tries again. */
export class RefusalNotices implements Rule {
  readonly #options: RefusalNoticeOptions;
  /** The refusals that are about to be printed, by topic and role. */
  readonly #pending = new Map<string, Refused>();
  readonly #printed = new WeakMap<SchemaOffer["session"], Set<string>>();
  #timer: Timer | undefined;
  #printing = Promise.resolve();

  constructor(options: RefusalNoticeOptions) {
    this.#options = options;
  }

  schemaOffered(offer: SchemaOffer, refusal: SchemaRefusal | undefined): void {
    const key = `${offer.role} ${offer.topic.name.partitionedTopicName}`;
    const pending = this.#pending.get(key);
    if (refusal === undefined) {
      if (offer.role === "producer" && pending?.offer.session === offer.session) this.#pending.delete(key);
    } else if (pending === undefined) {
      this.#pending.set(key, { offer, refusal });
      this.#timer ??= this.#options.clock.setTimer(SECOND_OFFER_MS, () => void this.flush(false));
    }
  }

  /** Prints the pending refusals now. Never rejects. */
  flush(isClosing: boolean): Promise<void> {
    this.#timer?.cancel();
    this.#timer = undefined;
    const all = [...this.#pending.values()];
    this.#pending.clear();
    // The metadata store reports its own failures, and each client has received its refusal.
    this.#printing = this.#printing.then(() => this.#print(all, isClosing)).catch(() => undefined);
    return this.#printing;
  }

  async #print(all: readonly Refused[], isClosing: boolean): Promise<void> {
    const { cluster, letterTopics, modules, print } = this.#options;
    const { resources, settings } = cluster.admin;
    const related = await Promise.all(all.map(({ offer }) => letterTopics.of(offer.topic)));
    for (const [i, { offer, refusal }] of all.entries()) {
      const { partitionedTopicName: name } = offer.topic.name;
      const versions = await resources.schemas.versions(offer.topic.name);
      // The notice of a topic covers its retry topic, which refuses the same consumer.
      if (!this.#isNews(offer, versions.at(-1)?.timestampMs) || related.flat().includes(name)) continue;
      const { schemaCompatibility: strategy } = await readPolicies(cluster.admin, offer.topic.name);
      const topics = [name, ...(related[i] ?? [])];
      print(
        `schema ${name}`,
        refusalText({
          offer,
          refusal,
          versions,
          strategy,
          settings,
          topics,
          adminUrl: cluster.adminUrl,
          modules,
          isClosing,
        }),
      );
    }
  }

  #isNews({ topic, schema, session }: SchemaOffer, registeredMs: number | undefined): boolean {
    const definition = digestOf(new TextDecoder().decode(schema?.schemaData));
    const key = JSON.stringify([topic.name.partitionedTopicName, schema?.type, definition, registeredMs]);
    const printed = this.#printed.getOrInsertComputed(session, () => new Set());
    return printed.size < printed.add(key).size;
  }
}
