import { expect, test } from "vitest";
import { AllowanceCounter } from "../allowance-counter.ts";
import { History, type Seen, type TransactionRecord } from "../history.ts";
import { check } from "./index.ts";

const [INPUT, OUTPUT] = ["in", "out"];
const at = (topic: string, entryId: number, text: string, atMs = 100): Seen => {
  return { topic, place: { ledgerId: 1, entryId, batchIndex: -1 }, text, key: "k", atMs };
};

/** Returns the history of two messages and their results: `a` in a committed transaction, `b` in an aborted and a committed one. */
function faultlessHistory(): History {
  const history = new History();
  history.transformedTopics.add(INPUT);
  history.transactionalTopics.add(OUTPUT);
  history.logs.set(INPUT, [at(INPUT, 0, "a"), at(INPUT, 1, "b")]);
  // The results of the aborted transaction are at 2 and 3.
  history.logs.set(OUTPUT, [at(OUTPUT, 0, "a1"), at(OUTPUT, 1, "a2"), at(OUTPUT, 4, "b2")]);
  history.followed.set("reader", [...(history.logs.get(OUTPUT) ?? [])]);
  for (const { text, place } of history.logs.get(INPUT) ?? []) {
    const sent = { producer: "p", key: "k", lane: "p", outcome: { kind: "stored", place } } as const;
    history.sent.push({ ...sent, topic: INPUT, text });
  }
  transact(history, "first", 0, { a1: 0, a2: 1 }, "committed");
  transact(history, "second", 1, { b1: 2 }, "aborted");
  transact(history, "third", 1, { b2: 4 }, "committed");
  return history;
}

function transact(
  history: History,
  name: string,
  input: number,
  results: Readonly<Record<string, number>>,
  outcome: TransactionRecord["outcome"],
): void {
  const transaction: TransactionRecord = {
    name,
    inputs: [at(INPUT, input, "").place],
    outputs: Object.keys(results).map((text) => ({ topic: OUTPUT, text })),
    outcome,
    ...(outcome === "aborted" ? {} : { commitMs: 50 }),
  };
  history.transactions.push(transaction);
  for (const [text, entryId] of Object.entries(results)) {
    const outcome = { kind: "stored", place: at(OUTPUT, entryId, "").place } as const;
    history.sent.push({ topic: OUTPUT, producer: "a", text, key: "k", lane: name, outcome, transaction });
  }
}

function failuresOf(spoil: (history: History) => void): string[] {
  const history = faultlessHistory();
  spoil(history);
  const names = check(history, { deduplication: true }, new AllowanceCounter()).map((line) =>
    line.slice(0, line.indexOf(":")),
  );
  return [...new Set(names)];
}

const output = (history: History): Seen[] => history.logs.get(OUTPUT) ?? [];
const transaction = (history: History, i: number): TransactionRecord => history.transactions[i] as TransactionRecord;

test("the checkers accept transactions that are whole", () => {
  expect(failuresOf(() => undefined)).toEqual([]);
});

test("the checkers accept both results of a transaction with an unknown outcome", () => {
  expect(failuresOf((h) => Object.assign(transaction(h, 0), { outcome: "unknown" }))).toEqual([]);
  expect(failuresOf((h) => Object.assign(transaction(h, 1), { outcome: "unknown" }))).toEqual([]);
});

test.each<[string, string[], (history: History) => void]>([
  [
    "half of a transaction with an unknown outcome",
    ["readersSeeOneSequence", "transactionsAreWhole"],
    (h) => {
      transaction(h, 0).outcome = "unknown";
      output(h).shift();
    },
  ],
  [
    "a lost message of a committed transaction",
    ["acknowledgedIsStored", "readersSeeOneSequence", "transactionsAreWhole"],
    (h) => void output(h).shift(),
  ],
  [
    "a visible message of an aborted transaction",
    ["transactionsAreWhole", "eachInputIsTransformedOnce", "uncommittedIsHidden"],
    (h) => {
      output(h).splice(2, 0, at(OUTPUT, 2, "b1"));
      h.followed.set("reader", [...output(h)]);
    },
  ],
  [
    "a message that two transactions have transformed",
    ["eachInputIsTransformedOnce"],
    (h) => void transaction(h, 0).inputs.push(at(INPUT, 1, "").place),
  ],
  [
    "a message that no transaction has transformed",
    ["eachInputIsTransformedOnce"],
    (h) => void transaction(h, 2).inputs.pop(),
  ],
  [
    "a reader that received a message before its transaction was committed",
    ["uncommittedIsHidden"],
    (h) => Object.assign(transaction(h, 2), { commitMs: 200 }),
  ],
  [
    "a consumer that received a message of an aborted transaction",
    ["deliveredIsStored", "everythingIsDelivered", "uncommittedIsHidden"],
    (h) => void h.delivered.push({ ...at(OUTPUT, 2, "b1"), subscription: "sub-Shared", consumer: "c" }),
  ],
])("the checkers find %s", (_, found, spoil) => {
  expect(failuresOf(spoil)).toEqual(found);
});
