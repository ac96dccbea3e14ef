import { type History, type Seen, type TransactionRecord, textOfPlace } from "../history.ts";
import type { Checker } from "./log-checkers.ts";

/** Returns the number of times that each text is in the log of its topic. */
function storedTexts(history: History): Map<string, number> {
  const counts = new Map<string, number>();
  for (const [topic, log] of history.logs) {
    for (const { text } of log) {
      const key = `${topic} ${text}`;
      counts.set(key, (counts.get(key) ?? 0) + 1);
    }
  }
  return counts;
}

function visibleOutputs({ outputs }: TransactionRecord, stored: ReadonlyMap<string, number>): number {
  return outputs.filter(({ topic, text }) => stored.has(`${topic} ${text}`)).length;
}

/** Readers see all messages of a committed transaction, and none of an aborted one. An unknown outcome is one of both. */
export const transactionsAreWhole: Checker = (history) => {
  const stored = storedTexts(history);
  return history.transactions.flatMap((transaction) => {
    const { name, outputs, outcome } = transaction;
    const visible = visibleOutputs(transaction, stored);
    const isWhole = outcome === "committed" ? visible === outputs.length : visible === 0;
    const isEither = outcome === "unknown" && visible === outputs.length;
    return isWhole || isEither
      ? []
      : [`${visible} of ${outputs.length} messages of ${name} are visible, although its outcome is ${outcome}`];
  });
};

/** Exactly one committed transaction has transformed each message, unless it is still in the backlog. */
export const eachInputIsTransformedOnce: Checker = (history) => {
  const stored = storedTexts(history);
  const transformed = new Map<string, string[]>();
  for (const transaction of history.transactions) {
    if (visibleOutputs(transaction, stored) === 0) continue;
    for (const place of transaction.inputs) {
      const key = textOfPlace(place);
      const by = transformed.get(key);
      if (by === undefined) transformed.set(key, [transaction.name]);
      else by.push(transaction.name);
    }
  }
  const inputs = [...history.transformedTopics].flatMap((topic) => history.logs.get(topic) ?? []);
  const waiting = new Set(
    history.backlogs.flatMap((b) => (b.isTransformed ? b.waiting.map(({ place }) => textOfPlace(place)) : [])),
  );
  return inputs.flatMap(({ place, text }) => {
    const by = transformed.get(textOfPlace(place)) ?? [];
    return by.length === (waiting.has(textOfPlace(place)) ? 0 : 1)
      ? []
      : [`${text} was transformed ${by.length} times: ${by.join(", ")}`];
  });
};

/** No consumer or reader receives a message of a transaction before its commit was requested. */
export const uncommittedIsHidden: Checker = (history) => {
  const transactions = new Map(history.transactions.flatMap((t) => t.outputs.map(({ text }) => [text, t] as const)));
  const early = (who: string, { text, atMs }: Seen): string[] => {
    const transaction = transactions.get(text);
    if (transaction === undefined || (transaction.commitMs ?? Number.POSITIVE_INFINITY) <= atMs) return [];
    return [`${who} received ${text} at ${atMs}, but its commit was requested at ${transaction.commitMs}`];
  };
  return [
    ...history.delivered.flatMap((delivered) => early(delivered.consumer, delivered)),
    ...[...history.followed].flatMap(([reader, seen]) => seen.flatMap((message) => early(reader, message))),
  ];
};
