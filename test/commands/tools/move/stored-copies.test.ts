// When the target of a move keeps messages that it has twice. The long test beside this file has whole moves.
import { RemoteCluster } from "@pulsewire/client/replication";
import { SOURCE_POSITION } from "@pulsewire/protocol";
import { startTestCluster } from "@pulsewire/server/testing";
import { expect, it } from "vitest";
import { findLateCopies } from "../../../../packages/tools/src/move/stored-copies.ts";

const topic = "persistent://public/default/orders";

it("reports double messages until the last subscription has acknowledged them", async () => {
  await using t = await startTestCluster({ clock: "virtual", network: "memory" });
  for (const name of ["billing", "audit"]) await t.admin.subscriptions.create(topic, name);
  for (const origin of ["1:0", "1:1", "1:0", "1:1"]) {
    await t.client.send(topic, "a", { properties: { [SOURCE_POSITION]: origin } });
  }
  const target = new RemoteCluster({ serviceUrl: t.serviceUrl, runtime: t.runtime });
  await using _ = { [Symbol.asyncDispose]: () => target.close() };
  // Without a `sourceName`, the messages of an ordinary producer count as replicated ones.
  const sides = { target: t.admin, brokers: { target }, report: { messagesRead: { target: 0 } } };

  await t.admin.subscriptions.skipAll(topic, "billing");
  expect(await findLateCopies(sides, [topic])).toEqual([expect.stringContaining("has 2 messages twice")]);
  await t.admin.subscriptions.skipAll(topic, "audit");
  expect(await findLateCopies(sides, [topic])).toEqual([]);
});
