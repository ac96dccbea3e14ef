import * as fc from "fast-check";
import { expect, it } from "vitest";
import { name } from "../../edges-fixture.ts";
import { decodeListeners, encodeListeners } from "./stored-listeners.ts";

/** The fields of a listener, with Pulsar's names for them. */
const FIELDS = [
  ["serviceUrl", "brokerServiceUrl"],
  ["serviceUrlTls", "brokerServiceUrlTls"],
  ["webServiceUrl", "brokerHttpUrl"],
  ["webServiceUrlTls", "brokerHttpsUrl"],
];

it("stores the URLs that each listener has under Pulsar's names, and reads only those", async () => {
  const listeners = fc.uniqueArray(fc.tuple(name, fc.subarray(FIELDS)), { selector: ([one]) => one, maxLength: 3 });
  const property = fc.property(listeners, async (all) => {
    const [own, stored] = [0, 1].map((side) =>
      Object.fromEntries(
        all.map(([one, fields]) => [
          one,
          Object.fromEntries(fields.map((field) => [field[side], `${field[0]}://${one}`])),
        ]),
      ),
    );
    expect(JSON.stringify(encodeListeners(own))).toBe(JSON.stringify(stored));
    expect(Object.entries(decodeListeners(stored).listeners)).toStrictEqual(Object.entries(own));
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
  expect(decodeListeners(undefined)).toStrictEqual({});
});
