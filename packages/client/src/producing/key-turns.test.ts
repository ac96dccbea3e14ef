import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { KeyTurns } from "./key-turns.ts";

const [a, b, c] = [{}, {}, {}];
const settle = () => new ManualClock().settle();

/** Returns a function that starts a message. It is `sent` once its turn has come, and ends with `receipt`. */
function sender() {
  const turns = new KeyTurns();
  return (producer, key = "k", orderingKey = undefined) => {
    const message = { state: "waiting", receipt: Promise.withResolvers() };
    const sending = turns.take([key ?? undefined, orderingKey], producer, async (ready) => {
      if (ready !== undefined) await ready;
      message.state = "sent";
      await message.receipt.promise;
    });
    sending.catch((error) => Object.assign(message, { state: error.code }));
    return message;
  };
}

async function statesOf(...messages) {
  await settle();
  return messages.map(({ state }) => state);
}

it("holds back neither the same producer, other keys, nor messages without a key", () => {
  const send = sender();
  const messages = [send(a), send(a), send(b, "other"), send(a, null), send(b, null)];
  expect(messages.map(({ state }) => state)).toEqual(Array(5).fill("sent"));
});

it("holds a key until the producer before has stored all its messages", async () => {
  const send = sender();
  const [first, second, ...later] = [send(a), send(a), send(b), send(b), send(a)];
  first.receipt.resolve();
  expect(await statesOf(...later)).toEqual(["waiting", "waiting", "waiting"]);
  second.receipt.resolve();
  expect(await statesOf(...later)).toEqual(["sent", "sent", "waiting"]);
  for (const message of later) message.receipt.resolve();
  expect(await statesOf(...later)).toEqual(["sent", "sent", "sent"]);
  expect(send(c).state).toBe("sent");
});

it("keeps the turn that follows one that has ended", async () => {
  const send = sender();
  const [first, second] = [send(a), send(b)];
  first.receipt.resolve();
  await settle();
  const third = send(c);
  expect(await statesOf(second, third)).toEqual(["sent", "waiting"]);
  second.receipt.resolve();
  expect(await statesOf(third)).toEqual(["sent"]);
});

it.each([0, 1])("waits for both the key and the ordering key, if number %d is free first", async (free) => {
  const send = sender();
  const earlier = [send(a, "k"), send(b, null, "o")];
  const [both, ordered] = [send(c, "k", "o"), send(a, "new", "o")];
  earlier[free].receipt.resolve();
  expect(await statesOf(both, ordered)).toEqual(["waiting", "waiting"]);
  earlier[1 - free].receipt.resolve();
  expect(await statesOf(both, ordered)).toEqual(["sent", "waiting"]);
});

it.each([
  [{ code: "Timeout" }, "Timeout"],
  [{ code: "ConnectionClosed", name: "ConnectionError" }, "ConnectionClosed"],
  [{ code: "MessageTooLarge" }, "sent"],
])("after the failure %j, the messages of later turns end as %s", async (error, state) => {
  const send = sender();
  const [first, second] = [send(a), send(b)];
  first.receipt.reject(error);
  expect(await statesOf(second)).toEqual([state]);
});
