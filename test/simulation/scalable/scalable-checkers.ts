import type { AllowanceCounter, Allows } from "../allowance-counter.ts";
import {
  acknowledgedIsStored,
  type Checker,
  nothingIsStoredTwice,
  producersKeepTheirOrder,
  sendsSettle,
} from "../checkers/log-checkers.ts";
import { confirmedStaysAcknowledged, deliveredIsStored } from "../checkers/subscription-checkers.ts";
import { type Seen, textOfPlace } from "../history.ts";
import { descriptorOf, type ScalableHistory, type StoredLayout, type StoredSegment } from "./scalable-history.ts";
import { TOPIC } from "./scalable-plan.ts";

type ScalableChecker = (history: ScalableHistory, allows: Allows) => string[];

const HASH_MAX = 65_535;
/** The upper 16 bits of the hashes of the keys `k0`, `k1`, …, calculated with another implementation. */
const HASHES = [0x0b61, 0xfdc6, 0xd836, 0x751e, 0x148a, 0x5578, 0x327a, 0x1b39];
/** Maximum number of reported failures per checker. */
const FAILURES_MAX = 3;

function activeIn({ segments }: StoredLayout): StoredSegment[] {
  const active = Object.values(segments).filter(({ state }) => state === "ACTIVE");
  return active.sort((a, b) => a.hashRange.start - b.hashRange.start);
}

/** In each layout, exactly one active segment is responsible for each hash. */
const layoutsCoverAllHashes: ScalableChecker = ({ layouts }) =>
  layouts.flatMap((layout) => {
    const ranges = activeIn(layout).map(({ hashRange }) => hashRange);
    const fits = ranges.every(({ start, end }, i) => start === (ranges[i - 1]?.end ?? -1) + 1 && start <= end);
    if (fits && ranges.at(-1)?.end === HASH_MAX) return [];
    return [`the active segments of epoch ${layout.epoch} are ${activeIn(layout).map(descriptorOf).join(", ")}`];
  });

/** Each change replaces active segments with new ones for the same hashes. No change remains incomplete. */
const changesAreWhole: ScalableChecker = ({ layouts }) => {
  const failures = layouts.flatMap((layout, i) => {
    const before = layouts[i - 1];
    return before === undefined
      ? []
      : [...faultsBetween(before, layout)].map((fault) => `epoch ${layout.epoch}: ${fault}`);
  });
  return layouts.at(-1)?.pendingChange === undefined ? failures : [...failures, "the last change is incomplete"];
};

function* faultsBetween(before: StoredLayout, after: StoredLayout): Iterable<string> {
  const ids = (segments: readonly StoredSegment[]): string => String(segments.map(({ segmentId }) => segmentId).sort());
  const sealed = Object.values(after.segments).filter(
    (s) => s.state === "SEALED" && before.segments[s.segmentId]?.state !== "SEALED",
  );
  const added = Object.values(after.segments).filter((s) => before.segments[s.segmentId] === undefined);
  if (after.epoch !== before.epoch + (added.length > 0 ? 1 : 0)) yield `follows epoch ${before.epoch}`;
  for (const { segmentId, state } of Object.values(before.segments)) {
    const now = after.segments[segmentId]?.state;
    if (now === undefined || (state === "SEALED" && now === "ACTIVE"))
      yield `segment ${segmentId} is ${now ?? "missing"}`;
  }
  for (const { segmentId, childIds } of sealed) {
    if (String([...childIds].sort()) !== ids(added))
      yield `segment ${segmentId} has the successors ${childIds.join(", ")}`;
  }
  for (const { segmentId, parentIds } of added) {
    if (String([...parentIds].sort()) !== ids(sealed)) yield `segment ${segmentId} replaces ${parentIds.join(", ")}`;
  }
}

/** A change that was not made has left no segment behind. */
const undoneChangesLeaveNothing: ScalableChecker = ({ layouts, storedSegments }) => {
  const known = new Set(Object.values(layouts.at(-1)?.segments ?? {}).map(descriptorOf));
  return storedSegments.filter((name) => !known.has(name)).map((name) => `no layout contains the segment ${name}`);
};

/** Each segment stores only messages whose keys have a hash in its range. */
const segmentsStoreTheirKeys: ScalableChecker = ({ layouts, segments }) =>
  Object.values(layouts.at(-1)?.segments ?? {}).flatMap(({ segmentId: id, hashRange: { start, end } }) => {
    const log = segments.get(id) ?? [];
    const foreign = log.filter(({ key }) => {
      const hash = HASHES[Number(key.slice(1))] as number;
      return hash < start || hash > end;
    });
    return foreign.map(({ text, key }) => `segment ${id} contains ${text} with the key ${key}`);
  });

/** Stream consumers and readers receive the messages of each key in their order, across all segments. */
const keysStayInOrder: ScalableChecker = ({ clients }) => {
  // The segments of a key replace each other, so their ids increase.
  const ranks = new Map((clients.logs.get(TOPIC) ?? []).map(({ place }, i) => [textOfPlace(place), i]));
  const streamed = clients.delivered.filter(({ subscription }) => subscription === "sub-Key_Shared");
  return [["sub-Key_Shared", streamed] as const, ...clients.followed].flatMap(([name, seen]) =>
    disordered(seen, ranks).map((failure) => `${name}: ${failure}`),
  );
};

function disordered(deliveries: readonly Seen[], ranks: ReadonlyMap<string, number>): string[] {
  const failures: string[] = [];
  const latest = new Map<string, { rank: number; seen: Seen }>();
  const received = new Set<string>();
  for (const seen of deliveries) {
    const place = textOfPlace(seen.place);
    if (received.has(place)) continue;
    received.add(place);
    const rank = ranks.get(place) ?? -1;
    const before = latest.get(seen.key);
    if (before === undefined || before.rank < rank) latest.set(seen.key, { rank, seen });
    else {
      const { text, atMs } = before.seen;
      failures.push(
        `${seen.text} (${seen.key}) arrived at ${seen.atMs}, after ${text} at ${atMs}, which was sent later`,
      );
    }
  }
  return failures;
}

/** Readers receive each message once. */
const readersRepeatNothing: ScalableChecker = ({ clients }) =>
  [...clients.followed].flatMap(([name, seen]) => {
    const places = seen.map(({ place }) => textOfPlace(place));
    const repeated = seen.filter((_, i) => places.indexOf(places[i] as string) !== i);
    return repeated.map(({ text }) => `${name} received ${text} again`);
  });

const onClients =
  (checker: Checker): ScalableChecker =>
  ({ clients }, allows) =>
    checker(clients, allows);

const CHECKERS: Readonly<Record<string, ScalableChecker>> = {
  layoutsCoverAllHashes,
  changesAreWhole,
  undoneChangesLeaveNothing,
  segmentsStoreTheirKeys,
  keysStayInOrder,
  readersRepeatNothing,
  sendsSettle: onClients(sendsSettle),
  acknowledgedIsStored: onClients(acknowledgedIsStored),
  producersKeepTheirOrder: onClients(producersKeepTheirOrder),
  deliveredIsStored: onClients(deliveredIsStored),
  confirmedStaysAcknowledged: onClients(confirmedStaysAcknowledged),
};

/** Checks a history. Returns a line for each failure, with the name of the checker. */
export function checkScalable(
  history: ScalableHistory,
  { deduplication }: { deduplication: boolean },
  counter: AllowanceCounter,
): string[] {
  const once = { nothingIsStoredTwice: onClients(nothingIsStoredTwice) };
  return Object.entries({ ...CHECKERS, ...(deduplication ? once : {}) }).flatMap(([name, checker]) => {
    const failures = counter.judge((allows) => checker(history, allows));
    const reported = failures.slice(0, FAILURES_MAX).map((failure) => `${name}: ${failure}`);
    const more = failures.length - reported.length;
    return more > 0 ? [...reported, `${name}: and ${more} more`] : reported;
  });
}
