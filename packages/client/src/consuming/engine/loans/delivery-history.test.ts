import { expect, it } from "vitest";
import { DeliveryHistory } from "./delivery-history.ts";

const at = (ledgerId, entryId, batchIndex = -1) => ({ ledgerId, entryId, batchIndex, batchSize: 2 });

it("takes each entry up to the highest one as possibly delivered before", () => {
  const history = new DeliveryHistory();
  const arrivals = [at(0, 0), at(0, 0), at(0, 5), at(0, 4), at(1, 0), at(0, 9), at(1, 1)];
  expect(arrivals.map((place) => history.onEntry(place))).toEqual([false, true, false, true, false, true, false]);
});

it("remembers acknowledged messages until the broker starts again", () => {
  const history = new DeliveryHistory();
  const known = () => [at(1, 0, 0), at(1, 0, 1), at(1, 1)].map((place) => history.isAcknowledged(place));
  history.onAcknowledged(at(1, 0, 0));
  history.onAcknowledged(at(1, 1));
  expect(known()).toEqual([true, false, true]);
  history.forgetAcknowledged();
  expect(known()).toEqual([false, false, false]);
});

it("remembers the latest 10,000 acknowledgements, and forgets one that nothing has asked for yet", () => {
  const history = new DeliveryHistory();
  history.onAcknowledged(at(3, 0));
  expect(history.isAcknowledged(at(3, 0))).toBe(true);
  for (let i = 0; i <= 20_000; i++) history.onAcknowledged(at(4, i, 1));
  history.forgetAcknowledgement(at(4, 15_000, 1));
  const known = [at(3, 0), ...[10_000, 10_001, 15_000, 20_000].map((i) => at(4, i, 1))];
  expect(known.map((place) => history.isAcknowledged(place))).toEqual([false, false, true, false, true]);
  history.onAcknowledged(at(5, 0));
  history.forgetAcknowledged();
  expect(history.isAcknowledged(at(5, 0))).toBe(false);
});

it("gives the failures of a message to its next delivery, once", () => {
  const history = new DeliveryHistory();
  const failed = { failures: 2, failure: { dueMs: 9 }, redeliveries: 1 };
  history.remember({ place: at(1, 0, 1), ...failed });
  expect([history.take(at(1, 0, 0)), history.failedCount]).toEqual([undefined, 1]);
  expect([history.get(at(1, 0, 1)), history.take(at(1, 0, 1))]).toMatchObject([failed, failed]);
  expect([history.get(at(1, 0, 1)), history.failedCount]).toEqual([undefined, 0]);
});

it("forgets the failures up to and including an entry", () => {
  const history = new DeliveryHistory();
  const places = [at(1, 9), at(2, 0, 1), at(2, 1)];
  for (const place of places) history.remember({ place, failures: 1 });
  history.forgetUpTo(at(2, 0));
  expect(places.map((place) => history.get(place)?.failures)).toEqual([undefined, undefined, 1]);
});

it("forgets the oldest tenth when it has more than 100,000 failed messages", () => {
  const history = new DeliveryHistory();
  for (let entryId = 0; entryId < 100_000; entryId++) history.remember({ place: at(1, entryId), failures: 1 });
  expect(history.failedCount).toBe(100_000);
  history.remember({ place: at(2, 0), failures: 1 });
  const kept = [at(1, 10_000), at(1, 10_001), at(2, 0)].map((place) => history.get(place) !== undefined);
  expect([history.failedCount, kept]).toEqual([90_000, [false, true, true]]);
});
