import { isDenied } from "@pulsewire/workbench/admin/requests";
import type { WantedTopic } from "@pulsewire/workbench/definitions/wanted-topics";
import { subscriptionInName } from "@pulsewire/workbench/letters/letter-topics";
import { about, type Definition, type Version } from "@pulsewire/workbench/schemas/definition";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { requireFittingDefaults } from "../schema/cluster/change.ts";
import {
  admitConsumer,
  admitProducer,
  changeOf,
  registered,
  SPACES_REMOVED,
  type Subject,
} from "../schema/modules/admission.ts";
import type { Offers } from "../schema/modules/module-host.ts";
import { textBeforeRevision } from "../schema/modules/revisions.ts";
import { printedCommand } from "../target/printed-command.ts";
import { answerIn } from "./answer.ts";
import type { ClusterView } from "./cluster-view.ts";
import type { Plan, PlannedCluster, Remark, TopicStep } from "./steps.ts";
import type { Wanted } from "./wanted-modules.ts";

/** What a topic's schema needs. All members are missing if it is up to date. */
interface SchemaOutcome {
  readonly step?: TopicStep & { readonly action: "register-schema" };
  readonly conflict?: Remark;
  readonly warning?: Remark;
}

/** Plans the schemas of topics. Asks the cluster about each topic once, although letter topics follow their sources. */
export class SchemaPlan {
  readonly #cluster: PlannedCluster;
  readonly #wanted: Wanted;
  readonly #view: ClusterView;
  readonly #topics: ReadonlyMap<string, WantedTopic>;
  readonly #versions = new Map<string, Promise<Version[]>>();
  readonly #outcomes = new Map<string, Promise<SchemaOutcome>>();
  readonly #own = new Map<string, Promise<SchemaOutcome>>();

  constructor(cluster: PlannedCluster, wanted: Wanted, view: ClusterView) {
    this.#cluster = cluster;
    this.#wanted = wanted;
    this.#view = view;
    this.#topics = new Map(wanted.topics.map((topic) => [topic.name, topic]));
  }

  async of(topic: WantedTopic): Promise<Partial<Plan>> {
    const { step, conflict, warning } = await this.#outcome(topic);
    return { steps: step ? [step] : [], conflicts: conflict ? [conflict] : [], warnings: warning ? [warning] : [] };
  }

  /** Resolves with the lines that say why a topic rejects a consumer's schema after the plan, if it does. */
  async objectionsToConsumer(topic: WantedTopic, schema: object | undefined): Promise<string[] | undefined> {
    if (schema === undefined) return undefined;
    try {
      const { step, conflict } = await this.#outcome(topic);
      const now = await this.#subject(topic);
      const version = (now.versions.at(-1)?.version ?? -1) + 1;
      const versions = [...now.versions, ...(step ? [{ ...step.schema, version, timestamp: 0 }] : [])];
      const hasNamespace = await this.#hasNamespace(topic.name);
      if (conflict !== undefined || (versions.length === 0 && !hasNamespace)) return undefined;
      const subject = { ...now, versions };
      const offers = await this.#wanted.offersOf(schema, registered(subject));
      // What passes the strictest strategy needs no request.
      if ((await admitConsumer(subject, offers, "FULL_TRANSITIVE")).isAccepted) return undefined;
      const tested = now.versions.at(-1) ?? changeOf(subject, offers.producer.info)?.definition;
      const strategy = hasNamespace && tested ? await now.registry.strategy(topic.name, tested) : undefined;
      const { isAccepted, lines } = await admitConsumer(subject, offers, strategy);
      return isAccepted ? undefined : shown(lines);
    } catch (error) {
      // The topic can belong to another tenant.
      if (isDenied(answerIn(error))) return undefined;
      throw error;
    }
  }

  async #hasNamespace(topic: string): Promise<boolean> {
    return (await this.#view.missingAround(topic)) === undefined;
  }

  #outcome(topic: WantedTopic): Promise<SchemaOutcome> {
    return this.#outcomes.getOrInsertComputed(topic.name, () => this.#newOutcome(topic));
  }

  async #newOutcome(topic: WantedTopic): Promise<SchemaOutcome> {
    const inherited = await this.#inherited(topic, new Set([topic.name]));
    if (inherited === undefined) return this.#ownOutcome(topic);
    const { latest: info } = registered({ ...(await this.#subject(topic)), versions: [inherited] });
    const outcome = await this.#admit(topic, { producer: { info }, fallback: undefined });
    // The step of the source has the details.
    if (outcome.step !== undefined) return { step: { ...outcome.step, details: [] } };
    const { kind, sources = [] } = topic.letters ?? {};
    // Topics with different schemas can share a dead-letter topic that has a name of its own.
    const mayBeShared = kind === "dead-letter" && sources.every((name) => !subscriptionInName(topic.name, name));
    if (outcome.conflict === undefined || !mayBeShared) return outcome;
    const message = "It rejects the schema of its source, so consumers will store their letters without a schema.";
    return { warning: { ...outcome.conflict, message } };
  }

  /** Resolves with the schema that a topic's queue, or the first source of its letters, has after the plan. */
  async #inherited({ letters, queue }: WantedTopic, seen: Set<string>): Promise<Definition | undefined> {
    for (const name of queue === undefined ? (letters?.sources ?? []) : [queue]) {
      if (seen.has(name)) continue;
      const source = this.#topics.get(name) as WantedTopic;
      const schema =
        (await this.#inherited(source, seen.add(name))) ??
        (await this.#ownOutcome(source)).step?.schema ??
        (await this.#subject(source)).versions.at(-1);
      if (schema !== undefined) return schema;
    }
    return undefined;
  }

  #ownOutcome(topic: WantedTopic): Promise<SchemaOutcome> {
    return this.#own.getOrInsertComputed(topic.name, async () => {
      const schema = topic.definition?.schema;
      if (schema === undefined) return {};
      return this.#admit(topic, await this.#wanted.offersOf(schema, registered(await this.#subject(topic))));
    });
  }

  async #subject({ name: topic, origin: path }: WantedTopic): Promise<Subject> {
    const { registry, rules } = this.#cluster;
    const read = async (): Promise<Version[]> => ((await this.#hasNamespace(topic)) ? registry.versions(topic) : []);
    return { registry, rules, topic, path, versions: await this.#versions.getOrInsertComputed(topic, read) };
  }

  async #admit(wanted: WantedTopic, offers: Pick<Offers, "producer" | "fallback">): Promise<SchemaOutcome> {
    const { name: topic, origin } = wanted;
    const subject = await this.#subject(wanted);
    const isFirst = subject.versions.length === 0;
    const change = changeOf(subject, offers.producer.info);
    if (change !== undefined && !(await this.#hasNamespace(topic))) {
      await about(origin, () => requireFittingDefaults(change));
      return { step: { topic, action: "register-schema", schema: change.definition, isFirst } };
    }
    const admission = await about(origin, () => admitProducer(subject, offers));
    const { definition: schema, version, hasSpaces, isAccepted, lines } = admission;
    if (version !== undefined || (isAccepted && schema === undefined)) return {};
    if (hasSpaces) throw new UsageError(`${origin}: ${SPACES_REMOVED}`);
    if (schema !== undefined) {
      const original = textBeforeRevision(schema);
      const copy = subject.versions.some((own) => own.schema === original) && { isCopy: true as const };
      return { step: { topic, action: "register-schema", schema, isFirst, ...copy, details: shown(lines.slice(1)) } };
    }
    const strategy = printedCommand(
      this.#cluster.target,
      "admin topicPolicies set-schema-compatibility-strategy",
      [topic],
      { strategy: "NAME" },
    );
    // No strategy helps if the client itself rejects the topic.
    const allow = offers.producer.error === undefined ? ` A less strict strategy can allow it: \`${strategy}\`.` : "";
    const message = `The schema is incompatible. Change it, or use a topic with another name.${allow}`;
    return { conflict: { topic, origin, cause: "schema", message, details: shown(lines) } };
  }
}

/** Leaves out the client's advice to delete the topic, which is meant for development. */
function shown(lines: readonly string[]): string[] {
  return lines.filter((line) => line !== "").map((line) => line.replace(/ in development, start afresh:[^;]*;/, ""));
}
