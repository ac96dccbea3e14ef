import { inspect } from "node:util";
import { firstValueFrom } from "rxjs";
import { expect, it, vi } from "vitest";
import { MessageId } from "../messages/message-id.ts";
import { fixture, open } from "../testing/rxjs-fixture.ts";
import { createClient, messages$, send$, status$, table$, watch$ } from "./index.ts";

const connect = () => createClient({ serviceUrl: fixture.broker.url, runtime: fixture.runtime });

it("shows only close, and works as a copy or behind a proxy", async () => {
  await open();
  await using client = connect();
  expect(Object.keys(client)).toEqual(["close"]);
  expect(inspect(client, { depth: 9 })).not.toContain("pool");
  for (const given of [{ ...client }, new Proxy(client, {})]) {
    expect(await firstValueFrom(send$(given, "t", "a"))).toBeInstanceOf(MessageId);
    expect(await firstValueFrom(status$(given))).toMatchObject({ state: "connected" });
  }
});

it.each([
  ["createReader", (client) => watch$(client, { topic: "t" })],
  ["createTableView", (client) => table$(client, { topic: "t" })],
  ["send", (client) => send$(client, "t", "a")],
])("calls a spy on %s of a PulsarClient, also behind a proxy", async (method, stream) => {
  await open();
  vi.spyOn(fixture.client, method).mockRejectedValue(new Error("the spy"));
  const proxy = new Proxy(fixture.client, { get: (client, name) => client[name] ?? vi.fn() });
  for (const client of [fixture.client, proxy]) await expect(firstValueFrom(stream(client))).rejects.toThrow("the spy");
});

it("sends with a fake that only has send", async () => {
  expect(await firstValueFrom(send$({ send: async () => MessageId.latest }, "t", "a"))).toBe(MessageId.latest);
});

it("says which client a function needs", async () => {
  await open();
  await using client = connect();
  expect(() => messages$(client, { topic: "t", subscription: "s" })).toThrow("a PulsarClient");
  for (const wrong of [undefined, "t", await fixture.client.createProducer({ topic: "t" })]) {
    for (const stream of [send$, watch$, table$, status$])
      expect(() => stream(wrong)).toThrow("or the result of createClient");
  }
});
