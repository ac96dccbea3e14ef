import { expect, it } from "vitest";
import { eventProperties, eventsIn } from "./events.ts";

const text = (...values) => ({ kind: "string", ...(values.length > 0 && { values }) });
const object = (fields) => ({
  kind: "object",
  fields: Object.entries(fields).map(([name, shape]) => ({ name, shape })),
});
const union = (...members) => ({ kind: "union", members });
const event = (type, fields = {}) => object({ type: text(type), ...fields });
/** Returns the path and the tags of each event that shares its path with others. */
const tagsIn = (shape) => eventsIn(shape).flatMap(({ path, tags, isAlone }) => (isAlone ? [] : [[path, tags]]));

it("tags an event with its literals, and with an enum only if that tells it from another event", () => {
  const paid = event("paid", { version: text("1"), way: text("card", "cash"), note: text() });
  const sent = object({ type: text("sent", "resent"), way: text("card", "post") });
  expect(tagsIn(union(paid, sent, event("lost")))).toEqual([
    ["", { ".type": ["paid"], ".version": ["1"] }],
    ["", { ".type": ["sent", "resent"] }],
    ["", { ".type": ["lost"] }],
  ]);
});

it("takes numbers, flags and missing values as tags, but no field that can also be any text", () => {
  const flagged = object({ n: { kind: "double", values: [1] }, ok: { kind: "boolean", values: [true] } });
  const open = object({ ok: { kind: "null" }, id: union(text("a"), text()), n: { kind: "undefined" } });
  expect(tagsIn(union(flagged, open))).toEqual([
    ["", { ".n": [1], ".ok": [true] }],
    ["", { ".ok": [null], ".n": [null] }],
  ]);
});

it("leaves out the objects that a message could match together", () => {
  const either = object({ type: text("a", "b") });
  expect(tagsIn(union(event("a"), either, event("c")))).toEqual([["", { ".type": ["c"] }]]);
  expect(tagsIn(union(event("a"), object({ other: text("b") })))).toEqual([]);
});

it("gives the events in a list the tags of the event around them, at the first path that has them", () => {
  const lines = { kind: "array", items: union(event("item"), event("fee"), { kind: "null" }) };
  const found = tagsIn(union(event("placed", { lines }), event("changed", { lines })));
  expect(found.slice(2)).toEqual([
    [".lines[]", { ".type": ["placed"], ".lines[].type": ["item"] }],
    [".lines[]", { ".type": ["placed"], ".lines[].type": ["fee"] }],
  ]);
});

it("finds a new event beside one that it has met before, and marks an object without a union as alone", () => {
  const known = event("a");
  const events = eventsIn(object({ first: known, second: union(known, event("b")) }));
  expect(events.map(({ path, isAlone }) => `${path} ${isAlone}`)).toEqual([
    " true",
    ".first true",
    ".second false",
    ".second false",
  ]);
});

it("records events as a list, unless there are none or the list is too long", () => {
  const recorded = (...lengths) => eventProperties(lengths, (length) => "x".repeat(length));
  expect(recorded(1, 2)).toEqual({ "pulsewire.events": '["x","xx"]' });
  expect([recorded(), recorded(125_000, 124_994)]).toEqual([{}, {}]);
  expect(recorded(125_000, 124_993)["pulsewire.events"]).toHaveLength(250_000);
});
