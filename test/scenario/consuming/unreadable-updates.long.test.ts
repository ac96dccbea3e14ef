import { defineTopic, jsonSchema, stringSchema } from "@pulsewire/client";
import { createClient, table$ } from "@pulsewire/client/rxjs";
import { firstValueFrom } from "rxjs";
import { expect, it } from "vitest";
import { z } from "zod";
import { startLogged } from "../client-api/logged-client.ts";
import { decryptingWith, encryptingWith } from "./key-pairs.ts";

const accounts = (...states) => defineTopic("accounts", { schema: jsonSchema(z.object({ state: z.enum(states) })) });
const OLDER = accounts("active", "closed");
const NEWER = accounts("active", "closed", "blocked");
const roles = (key, options?) => defineTopic("roles", { schema: stringSchema(), ...encryptingWith(key), ...options });
const ROLES = { topic: "roles", schema: stringSchema(), ...decryptingWith("old") };
const stallsOf = (client) => client.health().stalls?.map(({ kind }) => kind);

it.each([0, 3])("a view of %i partitions throws for a key until its update is readable", async (partitions) => {
  await using scene = await startLogged();
  const { t, client, lines } = scene;
  if (partitions > 0) await t.admin.topics.createPartitioned("accounts", partitions);
  for (const key of ["ada", "bob", "cy"]) await client.send(OLDER, { state: "active" }, { key });
  const view = await client.createTableView({ topic: OLDER });
  const heard = [];
  view.listen((key, value) => heard.push([key, value]));
  for (const key of ["ada", "dan"]) await client.send(NEWER, { state: "blocked" }, { key });
  await view.refresh();
  await using later = await client.createTableView({ topic: OLDER });
  for (const one of [view, later]) {
    for (const key of ["ada", "dan"]) expect(() => one.get(key)).toThrow("SchemaDecoding");
    expect(() => one.has("ada")).toThrow("SchemaDecoding");
    expect([one.size, [...one.keys()].sort(), one.has("eve")]).toEqual([2, ["bob", "cy"], false]);
  }
  await later.close();
  expect(heard.sort()).toEqual([
    ["ada", undefined],
    ["dan", undefined],
  ]);
  expect(lines.join()).toContain("cannot read the value");

  await client.send(OLDER, { state: "closed" }, { key: "ada" });
  await view.refresh();
  expect([view.get("ada"), stallsOf(client), client.health().ready]).toEqual([
    { state: "closed" },
    ["unreadableKey"],
    true,
  ]);
  await client.send(OLDER, null, { key: "dan" });
  await view.refresh();
  expect([view.get("dan"), stallsOf(client)]).toEqual([undefined, undefined]);
});

it("table$ leaves out a key whose update it cannot read, also with a light client", async () => {
  await using scene = await startLogged();
  const { t, client } = scene;
  for (const key of ["ada", "bob"]) await client.send(OLDER, { state: "active" }, { key });
  await client.send(NEWER, { state: "blocked" }, { key: "ada" });
  await using light = createClient(t.clientOptions);
  for (const one of [client, light]) {
    expect(await firstValueFrom(table$(one, { topic: OLDER }))).toEqual(new Map([["bob", { state: "active" }]]));
  }
});

it.each([
  ["FAIL", { bob: "guest", cy: "owner" }],
  ["DISCARD", { ada: "admin", bob: "guest", cy: "owner" }],
])("with %s, an update that cannot be decrypted leaves %j", async (cryptoFailureAction, left) => {
  await using scene = await startLogged();
  const { client } = scene;
  await client.send(roles("old"), "admin", { key: "ada" });
  await client.send(roles("old"), "guest", { key: "bob" });
  const view = await client.createTableView({ ...ROLES, cryptoFailureAction });
  await client.send(roles("new"), "none", { key: "ada" });
  await client.send(roles("old"), "owner", { key: "cy" });
  await view.refresh();
  expect(Object.fromEntries(view)).toEqual(left);
  if (!("ada" in left)) expect(() => view.get("ada")).toThrow("CryptoError");
});

it("a batch of a customer whose key is erased leaves the values of other customers", async () => {
  await using scene = await startLogged();
  const { client } = scene;
  for (const key of ["ada", "bob"]) await client.send(roles("old"), "admin", { key });
  const view = await client.createTableView(ROLES);
  await using producer = await client.createProducer({ topic: roles("new") });
  for (const _ of [1, 2]) await Promise.all(["guest", "none"].map((role) => producer.send(role, { key: "gone" })));
  await view.refresh();
  for (const one of [view, await client.createTableView(ROLES)]) {
    expect(() => one.get("gone")).toThrow("CryptoError");
    expect(Object.fromEntries(one)).toEqual({ ada: "admin", bob: "admin" });
  }
});

it.each([0, 2])("a batch that cannot be decrypted outdates the values of one of %i partitions", async (partitions) => {
  await using scene = await startLogged();
  const { t, client } = scene;
  if (partitions > 0) await t.admin.topics.createPartitioned("roles", partitions);
  const options = { batchingType: "Default", messageRouter: ({ key }) => (key === "far" ? 1 : 0) };
  const [readable, sealed] = [roles("old", options), roles("new", options)];
  for (const key of ["ada", "bob", "far"]) await client.send(readable, "admin", { key });
  const view = await client.createTableView(ROLES);
  await using producer = await client.createProducer({ topic: sealed });
  await Promise.all(["ada", "bob"].map((key) => producer.send("none", { key })));
  await view.refresh();
  for (const one of [view, await client.createTableView(ROLES)]) {
    for (const key of ["ada", "bob"]) expect(() => one.get(key)).toThrow("CryptoError");
    expect([...one.keys()]).toEqual(partitions > 0 ? ["far"] : []);
  }
  await client.send(readable, "guest", { key: "bob" });
  await view.refresh();
  expect(view.get("bob")).toBe("guest");
});
