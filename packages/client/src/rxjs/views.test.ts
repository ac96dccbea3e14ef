import { CommandType } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { fixture, open } from "../testing/rxjs-fixture.ts";
import { table$ } from "./views.ts";

/** Subscribes to the table of an empty topic. `sizes` has the number of keys of each emitted table. */
async function watchTable() {
  await open();
  const { broker, client, settle } = fixture;
  broker.on(CommandType.GET_LAST_MESSAGE_ID, ({ requestId }, connection) => {
    const body = { requestId, lastMessageId: { ledgerId: 1, entryId: -1 } };
    connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body });
    return true;
  });
  const sizes = [];
  table$(client, { topic: "t" }).subscribe({
    next: ({ size }) => sizes.push(size),
    complete: () => sizes.push("complete"),
  });
  while (sizes.length === 0) await settle();
  let entryId = 0;
  const addKey = () => {
    broker.deliver({ entryId, texts: ["value"], metadata: { partitionKey: `${entryId++}` } });
    return settle();
  };
  return { sizes, addKey };
}

it("emits a table once for each burst of changes", async () => {
  const { sizes, addKey } = await watchTable();
  await addKey();
  await addKey();
  await fixture.clock.advance(25);
  await addKey();
  await fixture.clock.advance(49);
  expect(sizes).toEqual([0]);
  await fixture.clock.advance(1);
  expect(sizes).toEqual([0, 3]);
  await addKey();
  await fixture.clock.advance(1000);
  expect(sizes).toEqual([0, 3, 4]);
});

it("emits a table that never stops changing every 250 ms", async () => {
  const { sizes, addKey } = await watchTable();
  for (let ms = 0; ms < 500; ms += 10) {
    await addKey();
    await fixture.clock.advance(10);
  }
  expect(sizes).toEqual([0, 25, 50]);
});

it("emits the last changes of a table before it completes", async () => {
  const { sizes, addKey } = await watchTable();
  await addKey();
  await fixture.client.close();
  await fixture.settle();
  expect(sizes).toEqual([0, 1, "complete"]);
});
