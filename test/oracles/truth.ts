// Learns what a cluster holds from plain readers and consumers. It uses no code of the tools or the console.
import { MessageId } from "@pulsewire/client";
import { received } from "./uneven-cluster.ts";

const seen = (message) => ({
  ...JSON.parse(message.text()),
  part: message.topic,
  entry: `${message.messageId.ledgerId}:${message.messageId.entryId}`,
  timeMs: message.publishTime,
  message,
});

/**
 * Resolves with the `stored` messages, the `waiting` ones once for each subscription, and all `subscriptions`. An exclusive
 * consumer also gets delayed messages, and these consumers acknowledge nothing.
 * @param earlier An earlier result, which saves reading a log or a cursor that has stayed the same.
 * @param isTouched Selects the subscriptions to read in any case, because a cursor does not show changes within a batch.
 */
export async function observe({ admin, client }, earlier = undefined, isTouched = () => false) {
  const truth = { stored: [], waiting: [], subscriptions: [], known: new Map() };
  const messagesIn = async (state, read) => {
    const key = JSON.stringify(state);
    truth.known.set(key, (!isTouched(state) && earlier?.known.get(key)) || (await read()).map(seen));
    return truth.known.get(key);
  };
  const names = (
    await Promise.all((await admin.namespaces.list("public")).map((own) => admin.topics.list(own)))
  ).flat();
  for (const part of names.filter((name) => !name.includes("/__")).sort()) {
    const { cursors, numberOfEntries, lastConfirmedEntry } = await admin.topics.internalStats(part);
    const log = { part, numberOfEntries, lastConfirmedEntry };
    for (const [subscription, cursor] of Object.entries(cursors).sort()) {
      if (/^(pulsewire|pulsar\.|__compaction$)/.test(subscription)) continue;
      truth.subscriptions.push({ part, subscription });
      if (numberOfEntries === 0) continue;
      const state = {
        ...log,
        subscription,
        acknowledged: cursor.markDeletePosition + cursor.individuallyDeletedMessages,
      };
      const waiting = await messagesIn(state, () =>
        readAll(client.subscribe({ topic: part, subscription, type: "Exclusive" })),
      );
      truth.waiting.push(...waitingFor(subscription, waiting));
    }
    const reading = () => readAll(client.createReader({ topic: part, startMessageId: MessageId.earliest }));
    if (numberOfEntries > 0) truth.stored.push(...(await messagesIn(log, reading)));
  }
  return truth;
}

async function readAll(opening) {
  await using source = await opening;
  if (source.batchReceive) return await received(source);
  const messages = [];
  while (await source.hasMessageAvailable()) messages.push(await source.readNext());
  return messages;
}

export const wholeOf = (part) => part.replace(/-partition-\d+$/, "");
/** Returns a test for what belongs to a topic or partition, and to one subscription if that is given. */
export const within = (name, subscription) => (own) =>
  [own.part, wholeOf(own.part)].includes(name) && (subscription === undefined || own.subscription === subscription);
export const not = (test) => (own) => !test(own);

const labelOf = ({ part, subscription = "", id = "" }) => `${part} ${subscription}: ${id}`;
const entryOf = ({ part, subscription = "", entry }) => `${part} ${subscription}: ${entry}`;
export const labels = (messages) => messages.map(labelOf).sort();
export const entries = (messages) => [...new Set(messages.map(entryOf))].sort();

/** Returns the messages of `some` that `others` lacks. */
export function without(some, others) {
  const known = new Set(others.map(labelOf));
  return some.filter((own) => !known.has(labelOf(own)));
}
/** Returns the messages of `some` whose entries `others` also has. */
export const sharingEntries = (some, others) => some.filter((own) => entries(others).includes(entryOf(own)));
/** Returns the messages from the first one since a time on, in each partition. */
export const since = (timeMs, stored) =>
  stored.filter((own, index) =>
    stored.slice(0, index + 1).some((one) => one.part === own.part && one.timeMs >= timeMs),
  );
/** Returns whether a message has an earlier publish time than the one before it in its partition. */
export const isDisordered = (stored) =>
  stored.some((own, index) => stored[index - 1]?.part === own.part && stored[index - 1].timeMs > own.timeMs + 1000);
/** Returns stored messages as a subscription would wait for them. */
export const waitingFor = (subscription, messages) => messages.map((own) => ({ ...own, subscription }));
