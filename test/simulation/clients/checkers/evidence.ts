import type { Allows } from "../../allowance-counter.ts";
import type { ApplicationRecord, ClientHistory, Copy, Incident, Life, Span, Stored } from "../client-history.ts";
import { type ApplicationPlan, LEASE, MAIN, OTHER } from "../client-plan.ts";

/** The longest time between the write of an entry and the moment from which a broker delivers it. */
export const WRITE_MS = 20;
/** The end of a run. */
export const END: Span = { fromMs: Number.MAX_VALUE, untilMs: Number.MAX_VALUE };

export interface Violation {
  text: string;
  /** The end of the timeline. */
  atMs: number;
  /** Limits the timeline to a partition, and shows what it stores. */
  partition?: string;
}

export type Checker = (history: ClientHistory, application: ApplicationRecord, allows: Allows) => Iterable<Violation>;

export function overlap(a: Span, b: Span): boolean {
  return a.fromMs <= b.untilMs && b.fromMs <= a.untilMs;
}

export function topicsOf(plan: ApplicationPlan): string[] {
  if (plan.role === "leader") return [LEASE];
  return plan.role === "consumer" && plan.topics !== "one" ? [MAIN, OTHER] : [MAIN];
}

export function clustersIn({ stays }: ApplicationRecord, span: Span): string[] {
  return stays.filter((stay) => overlap(stay, span)).map(({ cluster }) => cluster);
}

/** Returns the lives of partitions that an application could have met in a span. */
export function livesIn({ lives }: ClientHistory, application: ApplicationRecord, span: Span): Life[] {
  const clusters = clustersIn(application, span);
  const topics = topicsOf(application.plan);
  return lives.filter(
    (life) =>
      overlap(life, span) &&
      clusters.includes(life.cluster) &&
      topics.some((topic) => life.partition.startsWith(topic)),
  );
}

/** Returns the incidents of a span that concern an application, its clusters or its topics. */
export function incidentsIn({ incidents }: ClientHistory, record: ApplicationRecord, span: Span): Incident[] {
  const clusters = clustersIn(record, span);
  return incidents
    .filter((incident) => overlap(incident, span))
    .filter(({ application }) => application === undefined || application === record.plan.name)
    .filter(({ cluster }) => cluster === undefined || clusters.includes(cluster))
    .filter(({ topic }) => topic === undefined || topicsOf(record.plan).includes(topic));
}

/** Returns whether an application has met one life of its topics during a whole span. */
export function isSteady(history: ClientHistory, application: ApplicationRecord, span: Span): boolean {
  return (
    clustersIn(application, span).length === 1 &&
    incidentsIn(history, application, span).every(({ effect }) => effect !== "missing")
  );
}

/** Returns the stored messages with a label and an id. A message that is sent again can get the same id in another life. */
export function copiesOf({ lives }: ClientHistory, { label, place }: Copy): Stored[] {
  return lives.flatMap(({ messages }) => messages.filter((one) => one.label === label && one.place === place));
}

export function nameOf({ label, place, life }: Stored): string {
  return `${label} at ${place} of ${life.partition} on ${life.cluster}`;
}
