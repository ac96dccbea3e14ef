import { PulsarAdmin } from "@pulsewire/client/admin";
import { CommandType, encodeBatch, encodeEntry } from "@pulsewire/protocol";
import { encodeSubscription } from "@pulsewire/protocol/rest-paths";
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { ProtocolClient } from "../broker/connection/protocol-client-fixture.ts";
import { bytes, name, optional, properties, text } from "../edges-fixture.ts";
import { type AdminFixture, startAdminFixture } from "./admin-fixture.ts";

let fixture: AdminFixture;
let admin: PulsarAdmin;
let ids = 0;
beforeAll(async () => {
  fixture = await startAdminFixture();
  admin = new PulsarAdmin({ serviceUrl: fixture.cluster.adminUrl, runtime: fixture.runtime });
});
afterAll(() => fixture.close());

const actions = fc.subarray(["produce", "consume", "functions"], { minLength: 1 });
const plainName = fc.constantFrom("a", "ab", "a.b", "a=b", "0", "constructor");
const limit = fc.constantFrom(-1, 0, 1, 2 ** 31 - 1);

const eachOf = async (names, read) =>
  Object.fromEntries(await Promise.all(names.map(async (one) => [one, await read(one)])));

/** A collection of records that the client creates, updates, deletes and lists by name. */
const records = (kind, values, builtIn) => ({
  keys: plainName,
  values,
  set: (_, key, value, exists) =>
    admin[kind][kind === "resourceGroups" ? "set" : exists ? "update" : "create"](key, value),
  remove: (_, key) => admin[kind].delete(key),
  read: async () =>
    eachOf(
      (await admin[kind].list()).filter((key) => !builtIn.includes(key)),
      (key) => admin[kind].get(key),
    ),
});

const topicProperties = (topic) => ({
  keys: name,
  values: text,
  set: (namespace, key, value) => fixture.ask("PUT", `persistent/${namespace}/${topic}/properties`, { [key]: value }),
  remove: (namespace, key) =>
    fixture.ask("DELETE", `persistent/${namespace}/${topic}/properties?key=${encodeURIComponent(key)}`),
  read: async (namespace) => (await fixture.ask("GET", `persistent/${namespace}/${topic}/properties`)) ?? {},
});

/** What the admin API keeps as a map. The functions get a new namespace with the topics `t` and `tp`. */
const MAPS = {
  "the permissions of a namespace": {
    keys: name,
    values: actions,
    set: (namespace, role, value) => admin.namespaces.grant(namespace, role, value),
    remove: (namespace, role) => admin.namespaces.revoke(namespace, role),
    read: (namespace) => admin.namespaces.permissions(namespace),
  },
  "the permissions of a topic": {
    keys: name,
    values: actions,
    set: (namespace, role, value) => admin.topics.grant(`${namespace}/t`, role, value),
    remove: (namespace, role) => admin.topics.revoke(`${namespace}/t`, role),
    async read(namespace) {
      expect(await admin.topics.permissions(`${namespace}/tp`)).toEqual({});
      return admin.topics.permissions(`${namespace}/t`);
    },
  },
  "the roles of subscriptions": {
    keys: name,
    values: fc.uniqueArray(name, { minLength: 1, maxLength: 3 }),
    set: (namespace, subscription, roles) => admin.namespaces.grantOnSubscription(namespace, subscription, roles),
    async remove(namespace, subscription, roles) {
      for (const [i, role] of roles.entries()) {
        const found = new Map(Object.entries(await admin.namespaces.subscriptionPermissions(namespace)));
        expect(found.get(subscription)).toEqual(roles.slice(i));
        await admin.namespaces.revokeOnSubscription(namespace, subscription, role);
      }
    },
    read: (namespace) => admin.namespaces.subscriptionPermissions(namespace),
  },
  "the properties of a namespace": {
    keys: name,
    values: name,
    set: (namespace, key, value) =>
      fixture.ask("PUT", `namespaces/${namespace}/property/${[key, value].map(encodeURIComponent).join("/")}`),
    async remove(namespace, key, value) {
      const answer = await fixture.request("DELETE", `namespaces/${namespace}/property/${encodeURIComponent(key)}`);
      expect(await answer.text()).toBe(value);
    },
    read: (namespace) => admin.namespaces.getPolicy(namespace, "properties"),
  },
  "the properties of a topic": topicProperties("t"),
  "the properties of a partitioned topic": topicProperties("tp"),
  "subscriptions with their properties": {
    keys: name,
    values: properties.map((own) => ({ ...own, ["__proto__"]: "inherited" })),
    async set(namespace, subscription, value, exists) {
      if (!exists) await admin.subscriptions.create(`${namespace}/t`, subscription);
      await fixture.ask(
        "PUT",
        `persistent/${namespace}/t/subscription/${encodeSubscription(subscription)}/properties`,
        value,
      );
    },
    remove: (namespace, subscription) => admin.subscriptions.delete(`${namespace}/t`, subscription),
    async read(namespace) {
      await admin.topics.unload(`${namespace}/t`);
      return eachOf(await admin.subscriptions.list(`${namespace}/t`), (subscription) =>
        fixture.ask("GET", `persistent/${namespace}/t/subscription/${encodeSubscription(subscription)}/properties`),
      );
    },
  },
  tenants: records(
    "tenants",
    fc.record({
      adminRoles: fc.uniqueArray(name, { minLength: 1, maxLength: 2 }),
      allowedClusters: fc.constant(["standalone"]),
    }),
    ["public", "pulsar"],
  ),
  "resource groups": records(
    "resourceGroups",
    fc.record({
      publishRateInMsgs: limit,
      publishRateInBytes: limit,
      dispatchRateInMsgs: limit,
      dispatchRateInBytes: limit,
    }),
    [],
  ),
};

it.each(Object.keys(MAPS))("reads %s as they were set and removed", async (what) => {
  const { keys, values, set, remove, read } = MAPS[what];
  // The keys of the first three changes are equal, or prefixes of each other.
  const changes = fc.tuple(...[...["a", "a", "ab"].map(fc.constant), keys, keys].map((key) => fc.tuple(key, values)));
  const property = fc.property(changes, async (pairs) => {
    const namespace = `public/n${++ids}`;
    await admin.namespaces.create(namespace);
    await admin.topics.create(`${namespace}/t`);
    await admin.topics.createPartitioned(`${namespace}/tp`, 1);
    const model = new Map();
    const expectModel = async () => expect(new Map(Object.entries(await read(namespace)))).toEqual(model);
    for (const [key, value] of pairs) {
      await set(namespace, key, value, model.has(key));
      model.set(key, value);
    }
    await expectModel();
    for (const [key, value] of model) {
      await remove(namespace, key, value);
      model.delete(key);
      await expectModel();
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 1 });
});

it("shows a stored message as it was sent, alone or in a batch", async () => {
  const client = await ProtocolClient.connect(fixture.runtime, fixture.cluster.serviceUrl);
  await client.producer("peeked", 1);
  const message = fc.record({
    data: fc.option(bytes),
    key: optional(text),
    properties,
    eventTime: fc.constantFrom(0, 1, 1_767_225_600_120),
  });
  const entries = fc.record({
    messages: fc.array(message, { minLength: 1, maxLength: 2 }),
    producerName: name,
    publishTime: fc.constantFrom(1, 1000, 1_767_225_600_001),
  });
  const property = fc.property(entries, async ({ messages, ...shared }) => {
    const parts = messages.map(({ data, key, properties, eventTime }) => ({
      payload: data ?? new Uint8Array(0),
      metadata: {
        ...{ payloadSize: data?.length ?? 0, nullValue: data === null, partitionKey: key, eventTime },
        properties: Object.entries(properties).map(([key, value]) => ({ key, value })),
      },
    }));
    const batchSize = parts.length > 1 ? parts.length : undefined;
    const metadata = {
      ...shared,
      sequenceId: ++ids,
      ...(batchSize ? { numMessagesInBatch: batchSize } : parts[0].metadata),
    };
    client.send(
      CommandType.SEND,
      { producerId: 1, sequenceId: ids },
      encodeEntry(metadata, batchSize ? encodeBatch(parts) : parts[0].payload),
    );
    const { ledgerId, entryId } = (await client.next(CommandType.SEND_RECEIPT)).messageId;
    const found = await admin.subscriptions.messagesAt("peeked", ledgerId, entryId);
    expect(found.map((one) => ({ ...one, messageId: String(one.messageId) }))).toEqual(
      messages.map(({ data, ...fields }, i) => ({
        ...{ ...shared, ...fields, data: data ?? new Uint8Array(0), hasNullValue: data === null },
        messageId: `${ledgerId}:${entryId}:-1${batchSize ? `:${i}` : ""}`,
      })),
    );
  });
  await fc.assert(property, { seed: 1, numRuns: 15 });
});
