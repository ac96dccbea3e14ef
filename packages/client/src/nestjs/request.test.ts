import * as fc from "fast-check";
import { expect, it } from "vitest";
import { replyPlaceOf, replyProperties, requestOf, requestProperties } from "./request.ts";

it("reads a request and the place of a reply from properties with their own names", async () => {
  const text = fc.constantFrom("", "0", "a", "ab", "ü");
  const expiresAt = fc.constantFrom(1, 1_800_000_000_000.5, Number.POSITIVE_INFINITY);
  const request = fc.record({ correlationId: text, replyTopic: text, expiresAt });
  const place = fc.record({ correlationId: text, replyFrom: text, replyIndex: fc.constantFrom(0, 1, 10) });
  const asTexts = (fields: object) => Object.fromEntries(Object.entries(fields).map(([name, v]) => [name, `${v}`]));
  const property = fc.property(request, place, (request, place) => {
    expect([requestProperties(request), replyProperties(place)]).toEqual([asTexts(request), asTexts(place)]);
    expect(requestOf({ properties: asTexts(request) })).toEqual(request);
    expect(replyPlaceOf({ properties: asTexts(place) })).toEqual(place);
    expect(requestOf({ properties: asTexts(place) })).toBeUndefined();
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});
