import { expect, it } from "vitest";
import { replyPacket } from "./reply-packet.ts";

const FOREIGN = { properties: { correlationId: "c-1" } };
const SERVER = { properties: { correlationId: "c-1", replyIndex: "0", replyFrom: "payments" } };

it.each([
  [null],
  [0],
  ["text"],
  [[]],
  [{}],
  [{ id: 7 }],
  [{ id: "c-1" }],
  [{ id: "c-1", total: 3 }],
  [{ id: 7, status: "created" }],
  [{ id: 7, err: null }],
  [{ id: 7, response: "yes" }],
  [{ response: "yes", model: "small" }],
])("takes %j from another service for the whole answer", (value) => {
  expect(replyPacket(value, FOREIGN)).toEqual({ response: value, isDisposed: true });
});

it.each([
  [{ response: 0 }],
  [{ isDisposed: true }],
  [{ err: "declined", status: "error" }],
  [{ id: 7, err: "declined" }],
  [{ id: "c-1", err: "declined", servedBy: "eu-1" }],
  [{ id: "c-1", response: null, servedBy: "eu-1" }],
])("takes %j from another service for an envelope", (value) => {
  expect(replyPacket(value, FOREIGN)).toBe(value);
});

it.each([[{ id: "c-1" }], [{ id: "c-1", servedBy: "eu-1" }], [{ err: "declined", servedBy: "eu-1" }]])(
  "takes %j from ServerPulsar for an envelope",
  (value) => expect(replyPacket(value, SERVER)).toBe(value),
);

it("takes a result that the serializer of ServerPulsar has unwrapped for the whole answer", () => {
  expect(replyPacket({ id: 7 }, SERVER)).toEqual({ response: { id: 7 }, isDisposed: true });
});
