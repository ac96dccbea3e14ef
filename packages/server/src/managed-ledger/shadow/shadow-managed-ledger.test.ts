import { PulsarAdmin } from "@pulsewire/client/admin";
import { CommandType, parseEntry } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { LimitsFixture } from "../../broker/limits/limits-fixture.ts";

const PATH = "/admin/v2/persistent/public/default";
const SETTINGS = { managedLedgerMaxEntriesPerLedger: 2, managedLedgerMinLedgerRolloverTimeMinutes: 0 };

it("a shadow has the entries that its source had when it was created or listed, until the source deletes them", async () => {
  await using fixture = await LimitsFixture.start(SETTINGS);
  const { client, cluster, runtime } = fixture;
  const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl, runtime });
  let ids = 0;
  const orders = fc.shuffledSubarray(["send", "send", "send", "unlist", "reload", "trim"], { minLength: 6 });
  const property = fc.property(orders, async (order) => {
    const producerId = ++ids;
    const [source, shadow] = ["source", "shadow"].map((name) => `${name}${producerId}`);
    const fullName = (name) => `persistent://public/default/${name}`;
    // The model has all entries, of which the shadow shows those from `deleted` up to `visible`.
    const entries = [];
    let [deleted, isListed] = [0, false];
    const STEPS = {
      async send() {
        const text = "x".repeat(entries.length + 1);
        client.publish(producerId, entries.length, text);
        const { ledgerId, entryId } = (await client.next(CommandType.SEND_RECEIPT)).messageId;
        entries.push([ledgerId, entryId, text]);
      },
      async list() {
        await admin.request("PUT", `${PATH}/${source}/shadowTopics`, { body: [fullName(shadow)] });
        isListed = true;
      },
      async unlist() {
        await admin.request("DELETE", `${PATH}/${source}/shadowTopics`);
        isListed = false;
      },
      // Without the permission of its source, a shadow starts again with what it has inherited.
      async reload() {
        await admin.topics.unload(shadow);
        if (!isListed) visible = 3;
      },
      async trim() {
        await admin.subscriptions.skip(source, "kept", 2);
        await admin.request("POST", `${PATH}/${source}/trim`);
        deleted = 2;
      },
    };
    await client.producer(source, producerId);
    await admin.subscriptions.create(source, "kept");
    for (let i = 0; i < 3; i++) await STEPS.send();
    await admin.request("PUT", `${PATH}/${shadow}`, { body: { "PULSAR.SHADOW_SOURCE": fullName(source) } });
    let visible = 3;
    await admin.subscriptions.create(shadow, "s", "earliest");
    await client.request(CommandType.LOOKUP, { topic: shadow });
    for (const step of ["send", "send", "reload", "list", ...order, "send"]) {
      await STEPS[step]();
      await runtime.clock.advance(0);
      if (isListed) visible = entries.length;
      const { subscriptions } = await admin.topics.stats(shadow);
      expect([step, subscriptions.s.msgBacklog]).toEqual([step, visible - deleted]);
    }

    await STEPS.list();
    await client.consumer(shadow, ++ids);
    await STEPS.send();
    for (const entry of entries.slice(deleted)) {
      const { body, entry: bytes } = await client.nextWithEntry(CommandType.MESSAGE);
      const { ledgerId, entryId } = body.messageId;
      expect([ledgerId, entryId, new TextDecoder().decode(parseEntry(bytes).payload)]).toEqual(entry);
    }
    const sizeOf = async (topic) => (await admin.topics.stats(topic)).storageSize;
    const size = await sizeOf(source);
    expect(await sizeOf(shadow)).toBe(size);
    await client.producer(shadow, ++ids);
    client.publish(ids, 0);
    expect((await client.next(CommandType.SEND_ERROR)).message).toContain("Cannot send messages to a shadow topic");
    await expect(admin.topics.terminate(shadow)).rejects.toThrow("Terminate is not allowed on shadow topic");
    await admin.request("DELETE", `${PATH}/${shadow}?force=true`);
    expect([await sizeOf(source), await admin.topics.list("public/default")]).toEqual([
      size,
      expect.not.arrayContaining([fullName(shadow)]),
    ]);
  });
  await fc.assert(property, { seed: 1, numRuns: 2, endOnFailure: true });
});
