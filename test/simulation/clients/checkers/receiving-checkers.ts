import type { Allows } from "../../allowance-counter.ts";
import { NEVER } from "../../workers/worker-history.ts";
import type { ApplicationRecord, ClientHistory, Life, Span, Stored } from "../client-history.ts";
import {
  type Checker,
  copiesOf,
  END,
  incidentsIn,
  isSteady,
  livesIn,
  nameOf,
  overlap,
  topicsOf,
  type Violation,
  WRITE_MS,
} from "./evidence.ts";
import { type Breach, ReadingModel } from "./reading-model.ts";

function ofReaders(breach: Breach): Checker {
  return (history, application, allows) => {
    const { plan } = application;
    const reads = plan.role === "reader" || (plan.role === "consumer" && !plan.durable);
    return reads
      ? new ReadingModel(history, application, allows).replay().breaches.filter(({ kind }) => kind === breach)
      : [];
  };
}

/** A reader gets every message after its position that still exists, also after a report. */
export const nothingIsSkipped: Checker = ofReaders("skip");
/** A report comes before the first message after trimmed ones, and before the first one of another life. */
export const gapsAreReported: Checker = ofReaders("silent gap");
/** A message comes again only after a report or a seek. A stored position continues exactly. */
export const nothingIsRepeated: Checker = ofReaders("repeat");
/** A report needs a switch of clusters, or the removal of the position's entry or an empty partition's ledger. */
export const reportsHaveACause: Checker = ofReaders("false alarm");
/** `hasMessageAvailable` returns false only at the end. */
export const availableIsTrue: Checker = ofReaders("early end");
/** A reader ends with all messages that still exist. It reads another life from its start. */
export const readersCatchUp: Checker = ofReaders("unread");

/** Each message is decoded with the schema that it was written with. */
export const valuesAreIntact: Checker = function* (history, { observations }) {
  for (const seen of observations) {
    if (seen.kind !== "message") continue;
    const { label, place, value, atMs, partition } = seen;
    const [stored] = copiesOf(history, seen);
    if (stored === undefined) yield { text: `gets ${label} at ${place}, where no cluster stored it`, atMs, partition };
    else if (value !== (stored.isTombstone ? undefined : label))
      yield { text: `decodes ${nameOf(stored)} as ${value}`, atMs, partition };
  }
};

/**
 * A durable subscription gets all messages of its last life. This finds acknowledgements that reached another life, and
 * subscriptions that started at its end.
 */
export const subscriptionsMissNothing: Checker = function* (history, application, allows) {
  const { plan, observations, calls } = application;
  if (plan.role !== "consumer" || !plan.durable) return;
  const received = new Set(observations.map((seen) => (seen.kind === "message" ? seen.label : "")));
  const starts = plan.start === "latest" ? calls.filter(({ what }) => what === "open") : [];
  for (const life of livesIn(history, application, END)) {
    const own = starts.filter((call) => livesIn(history, application, call).includes(life));
    const openedMs = (own.find(({ outcome }) => outcome === "ok") ?? own.at(-1))?.untilMs ?? 0;
    const subscribedMs = life.subscribedMs.get(plan.name) ?? 0;
    const appliesLatest =
      plan.start === "latest" &&
      looksTrimmed(history, application, life, subscribedMs) &&
      allows("recreatedLooksTrimmed");
    const startMs = Math.max(openedMs, appliesLatest ? subscribedMs : 0);
    const missed = life.messages.find(
      ({ label, begunMs, ledger }) => begunMs > startMs && ledger.removedMs === NEVER && !received.has(label),
    );
    if (missed !== undefined) yield { text: `never gets ${nameOf(missed)}`, atMs: NEVER, partition: life.partition };
  }
};

/**
 * Returns whether a life has followed another one while an application stayed on its cluster. Pulsar's protocol does not
 * tell that from a deleted subscription, or from a topic that has been trimmed.
 */
function looksTrimmed({ lives }: ClientHistory, { stays }: ApplicationRecord, life: Life, untilMs: number): boolean {
  const { cluster, partition, fromMs } = life;
  const previous = lives.findLast(
    (one) => one.cluster === cluster && one.partition === partition && one.untilMs <= fromMs,
  );
  if (previous === undefined) return false;
  return stays.some((stay) => stay.cluster === cluster && stay.fromMs <= previous.untilMs && untilMs <= stay.untilMs);
}

/** A consumer ends only if all its topics were deleted, and a pattern never ends. */
export const consumersSurvive: Checker = function* (history, application) {
  const { plan, observations } = application;
  for (const seen of observations) {
    if (seen.kind !== "failure") continue;
    const incidents = incidentsIn(history, application, { fromMs: seen.sinceMs, untilMs: seen.atMs });
    const wasDeleted = (name: string): boolean =>
      incidents.some(({ effect, topic = name }) => effect === "missing" && topic === name);
    const isPattern = plan.role === "consumer" && plan.topics === "pattern";
    if (isPattern || !topicsOf(plan).every(wasDeleted)) yield { text: `ends with ${seen.error}`, atMs: seen.atMs };
  }
};

/** A table view equals its topic after `refresh`. */
export const refreshIsComplete: Checker = function* (history, application, allows) {
  for (const seen of application.observations) {
    if (seen.kind === "table" && (isSteady(history, application, seen.call) || !allows("callMeetsTwoLives")))
      yield* wrongKeys(history, application, seen.values, seen.call, allows);
  }
};

/** A table view equals its topic at the end, without a `refresh`. */
export const tablesEqualTheirTopic: Checker = (history, application, allows) =>
  application.table === undefined ? [] : wrongKeys(history, application, application.table, END, allows);

/** Finds keys that a view has removed without a tombstone, a compaction or another life of its topic. */
export const tablesKeepTheirKeys: Checker = function* (history, application, allows) {
  for (const seen of application.observations) {
    if (seen.kind !== "removal") continue;
    const { key, label, sinceMs, atMs } = seen;
    const span = { fromMs: sinceMs, untilMs: atMs };
    const versions = livesIn(history, application, span).flatMap(({ messages }) =>
      messages.filter((one) => one.key === key),
    );
    const had = versions.find((one) => one.label === label);
    const isRemoved = versions.some(
      (one) => one.isTombstone && one.storedMs <= atMs && (one.life !== had?.life || one.index > had.index),
    );
    const isCompacted = incidentsIn(history, application, { fromMs: 0, untilMs: atMs }).some(
      ({ effect }) => effect === "compaction",
    );
    if (isRemoved || !isSteady(history, application, span)) continue;
    const isTrimmed = had !== undefined && had.ledger.removedMs <= atMs;
    if (isCompacted && isTrimmed && allows("reloadDropsTrimmedKey")) continue;
    yield { text: `removes ${key} = ${label} without evidence`, atMs, partition: "" };
  }
};

/** Yields the keys whose value is older than a call, or of another life. Partitions that share a key have no order. */
function* wrongKeys(
  history: ClientHistory,
  application: ApplicationRecord,
  values: ReadonlyMap<string, string>,
  call: Span,
  allows: Allows,
): Iterable<Violation> {
  const lives = livesIn(history, application, call);
  const keys = new Set([...values.keys(), ...lives.flatMap(({ messages }) => messages.map(({ key }) => key))]);
  for (const key of keys) {
    const allowed: Stored[] = [];
    let isDue = false;
    for (const { messages } of lives) {
      const versions = messages.filter((one) => one.key === key && one.storedMs <= call.untilMs);
      const due = versions.findLastIndex(
        ({ storedMs, ledger }) =>
          storedMs < call.fromMs - WRITE_MS && (ledger.removedMs > call.untilMs || !allows("trimmedKey")),
      );
      isDue ||= due >= 0;
      allowed.push(...versions.slice(Math.max(0, due)));
    }
    const value = values.get(key);
    if ((value === undefined && !isDue) || allowed.some((one) => value === (one.isTombstone ? undefined : one.label)))
      continue;
    if (!isDue && isOfEarlierLife(history, application, value, call) && allows("recreatedLooksTrimmed")) continue;
    if (allowed.some((one) => mayBeHidden(history, application, one, value)) && allows("hiddenTombstone")) continue;
    const expected = allowed
      .map(({ label, isTombstone }) => (isTombstone ? `the tombstone ${label}` : label))
      .join(" or ");
    yield { text: `has ${key} = ${value} instead of ${expected || "nothing"}`, atMs: call.untilMs, partition: "" };
  }
}

/** Returns whether a value is from a deleted topic that the view cannot tell from a trimmed one. */
function isOfEarlierLife(
  history: ClientHistory,
  { stays }: ApplicationRecord,
  value: string | undefined,
  call: Span,
): boolean {
  const stay = stays.findLast((one) => overlap(one, call));
  return history.lives.some(
    ({ cluster, untilMs, messages }) =>
      cluster === stay?.cluster &&
      stay.fromMs <= untilMs &&
      untilMs <= call.untilMs &&
      messages.some(({ label }) => label === value),
  );
}

/** Returns whether a compaction can have removed a tombstone while a view was loading, after it had read the value. */
function mayBeHidden(
  history: ClientHistory,
  { calls, observations }: ApplicationRecord,
  tombstone: Stored,
  value: string | undefined,
): boolean {
  const { life, isTombstone, storedMs } = tombstone;
  if (!isTombstone || !life.messages.some(({ label }) => label === value)) return false;
  const reloads = observations
    .filter(({ kind }) => kind === "gap")
    .map(({ atMs }) => ({
      fromMs: atMs,
      untilMs: observations.find((seen) => seen.kind === "table" && seen.atMs > atMs)?.atMs ?? NEVER,
    }));
  const loads = [...calls.filter(({ what }) => what === "open"), ...reloads];
  return history.incidents
    .filter(({ effect, cluster, untilMs }) => effect === "compaction" && cluster === life.cluster && storedMs < untilMs)
    .some((compaction) => loads.some((load) => overlap(load, compaction)));
}
