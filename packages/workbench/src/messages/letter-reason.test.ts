import { expect, it } from "vitest";
import { Causes } from "./letter-reason.ts";

it.each([
  [["provider answered 500", "provider answered 500"], "provider answered 500"],
  [["provider answered 500", "provider answered 503", "provider answered 500"], "provider answered #"],
  [["order 17: status 500", "order 18: status 500"], "order #: status 500"],
  [["ticket #4 of 9", "ticket #5 of 9"], "ticket ## of 9"],
  [["a # 5", "a 5 #"], "a # #"],
  [["costs $& 12\n\teuros"], "costs $& 12 euros"],
])("keeps the numbers that %j have in common", (messages, expected) => {
  const causes = new Causes();
  for (const DEAD_LETTER_MESSAGE of messages) {
    causes.add({ properties: { DEAD_LETTER_ERROR: "S3#Error", DEAD_LETTER_MESSAGE } });
  }
  const cause = `S3#Error: ${expected.replace(/\d+/g, "#")}`;
  expect(causes.groups()).toEqual([
    { cause, text: `S3#Error: ${expected}`, letters: messages.length, filter: `letter.cause = "${cause}"` },
  ]);
});
