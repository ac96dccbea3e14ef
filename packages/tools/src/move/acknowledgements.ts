import { isDeepStrictEqual } from "node:util";
import { PulsarError } from "@pulsewire/client";
import { subscriptionAdminPath } from "@pulsewire/protocol/rest-paths";
import { RETURNED } from "@pulsewire/workbench/topics/own-subscriptions";
import { type CursorPlace, keyOf, type Position } from "@pulsewire/workbench/topics/positions";
import { settablePropertiesOf } from "@pulsewire/workbench/topics/subscriptions";
import { entriesOf, type Placed } from "./entries.ts";
import type { ResentEntries } from "./resent-entries.ts";
import type { Sides } from "./sides.ts";
import { acknowledgedBy, type SourceSubscription } from "./source-topic.ts";

/** Number of entries that one request acknowledges. */
const GROUP_ENTRIES = 1000;

/**
 * Repeats in the target what subscriptions have acknowledged behind their positions. Skips those with consumers there.
 * @param resent Entries whose earlier copies are acknowledged too.
 */
export async function copyAcknowledgements(
  sides: Sides,
  topic: string,
  subscriptions: readonly SourceSubscription[],
  resent?: ResentEntries,
): Promise<void> {
  const withGaps = subscriptions.filter(
    ({ name, cursor }) => resent || name === RETURNED || cursor.individuallyDeletedMessages !== "[]",
  );
  if (withGaps.length === 0) return;
  const { cursors } = await sides.target.topics.internalStats(topic);
  const all = withGaps.flatMap((subscription) => {
    const copy = cursors[subscription.name];
    return copy === undefined ? [] : new MissingAcknowledgements(subscription, copy);
  });
  for await (const group of entriesOf(sides, "target", { topic }, (place) => place)) {
    for (const missing of all) for (const place of group) missing.examine(place, resent?.isReplaced(place) ?? false);
  }
  for (const missing of all) await missing.store(sides, topic);
}

/** What a subscription has acknowledged only in the source. Needs memory for each gap, as the cursor itself does. */
class MissingAcknowledgements {
  readonly #subscription: SourceSubscription;
  readonly #inSource: (position: Position) => boolean;
  readonly #inTarget: (position: Position) => boolean;
  readonly #runs: { readonly ledgerId: number; readonly first: number; last: number }[] = [];
  /** The partly returned batches of dead letters, by their positions in the target. */
  readonly #returnedParts: Record<string, string> = {};

  constructor(subscription: SourceSubscription, copy: CursorPlace) {
    this.#subscription = subscription;
    this.#inSource = acknowledgedBy(subscription.cursor);
    this.#inTarget = acknowledgedBy(copy);
  }

  examine({ position, origin }: Placed, isReplaced: boolean): void {
    if (origin === undefined || this.#inTarget(position)) return;
    const { name, properties } = this.#subscription;
    const mask = name === RETURNED ? properties[keyOf(origin)] : undefined;
    if (mask !== undefined) this.#returnedParts[keyOf(position)] = mask;
    if (!isReplaced && !this.#inSource(origin)) return;
    const { ledgerId, entryId } = position;
    const run = this.#runs.at(-1);
    if (run?.ledgerId === ledgerId && run.last === entryId - 1) run.last = entryId;
    else this.#runs.push({ ledgerId, first: entryId, last: entryId });
  }

  async store({ target, brokers }: Sides, topic: string): Promise<void> {
    const { name } = this.#subscription;
    try {
      if (this.#runs.length > 0) await brokers.target.acknowledge(topic, name, this.#groups());
    } catch (error) {
      // A consumer has connected, and is in charge now.
      if (!(error instanceof PulsarError) || error.code !== "ConsumerBusy") throw error;
    }
    if (name !== RETURNED) return;
    const existing = settablePropertiesOf((await target.topics.stats(topic)).subscriptions[name]);
    const body = { ...existing };
    for (const [entry, mask] of Object.entries(this.#returnedParts)) {
      body[entry] = (BigInt(`0x${mask}`) | BigInt(`0x${existing[entry] ?? 0}`)).toString(16);
    }
    if (isDeepStrictEqual(body, existing)) return;
    await target.request("PUT", `${subscriptionAdminPath(topic, name)}/properties`, { body });
  }

  *#groups(): Generator<Position[]> {
    const group: Position[] = [];
    for (const { ledgerId, first, last } of this.#runs) {
      for (let entryId = first; entryId <= last; entryId++) {
        if (group.push({ ledgerId, entryId }) === GROUP_ENTRIES) yield group.splice(0);
      }
    }
    if (group.length > 0) yield group;
  }
}
