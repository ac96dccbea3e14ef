import assert from "node:assert/strict";
import { test } from "node:test";
import { explore } from "@pulsewire/server/testing";
import { sales, startStock, subtractEach, subtractOnce } from "./stock.js";

const sellsFiveApples = (bookkeeping) => async (t) => {
  const stock = new Map([["apple", 10]]);
  await startStock(t.client, bookkeeping(stock));
  await t.client.send(sales, { id: 1, item: "apple", count: 2 });
  await t.client.send(sales, { id: 2, item: "apple", count: 3 });
  await t.settle();
  assert.equal(stock.get("apple"), 5);
};

test("explore finds that a sale can be subtracted twice", async () => {
  await assert.rejects(explore(sellsFiveApples(subtractEach)), (error) => {
    console.log(error.message);
    return error.behaviours[0] === "lost-acknowledgement";
  });
});

test("the stock is right whatever Pulsar does", async () => {
  const summary = await explore(sellsFiveApples(subtractOnce));
  console.log(String(summary));
  assert.deepEqual(summary.pitfalls, []);
});
