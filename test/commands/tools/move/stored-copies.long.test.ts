import { pause } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { inWorld } from "../../../oracles/world.ts";
import { send } from "./move-fixture.ts";

const topic = "persistent://public/default/orders";
const PARTITIONS = [0, 1, 2].map((index) => `${topic}-partition-${index}`);
const NO_DIFFERENCE = { code: 0, text: expect.stringContaining("found no difference") };

/** Runs a test after the source has copied all messages, has forgotten that as in a crash, and has copied them again. */
function afterTwoCopies(subscriptions, test) {
  return inWorld({}, async (source) => {
    await using target = await source.startSecond();
    await source.admin.topics.createPartitioned(topic, 3);
    for (const name of subscriptions) await source.admin.subscriptions.create(topic, name);
    await send(source, PARTITIONS[0], 1, 2);
    await send(source, PARTITIONS[2], 1, 5);
    expect(await target.move()).toMatchObject({ code: 0 });
    await source.admin.topics.setPolicy(topic, "replication", ["first"]);
    await pause(source.clock, 1000);
    await source.admin.topics.removePolicy(topic, "replication");
    await pause(source.clock, 1000);
    expect((await target.admin.topics.internalStats(PARTITIONS[2])).numberOfEntries).toBe(10);
    await test(source, target);
  });
}

async function expectCopies({ move }): Promise<void> {
  const { code, text } = await move(["--switch"]);
  expect([code, text.match(/\S+: the target has \d+ messages twice/g)]).toEqual([
    1,
    [`${PARTITIONS[0]}: the target has 2 messages twice`, `${PARTITIONS[2]}: the target has 5 messages twice`],
  ]);
}

it("reports double messages that only the target's retention keeps, and none that nothing keeps", () =>
  afterTwoCopies(["billing"], async (source, target) => {
    const forever = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };
    await target.admin.namespaces.setPolicy("public/default", "retention", forever);
    await source.admin.subscriptions.skipAll(topic, "billing");
    await expectCopies(target);
    await target.admin.namespaces.removePolicy("public/default", "retention");
    expect(await target.move(["--switch"])).toMatchObject(NO_DIFFERENCE);
  }));

it("reports double messages that another subscription's backlog keeps, until the topic is copied again", () =>
  afterTwoCopies(["billing", "audit"], async (source, target) => {
    await source.admin.subscriptions.skipAll(topic, "billing");
    await expectCopies(target);
    await target.admin.topics.deletePartitioned(topic, { force: true });
    expect(await target.move(["--switch"])).toMatchObject(NO_DIFFERENCE);
    expect((await target.admin.topics.internalStats(PARTITIONS[2])).numberOfEntries).toBe(5);
  }));

it("reports double messages after an interrupted switch", () =>
  afterTwoCopies(["billing"], async (source, target) => {
    const state = JSON.stringify({ stage: "switching", target: "second", isShared: false });
    await source.admin.namespaces.setPolicy("public/default", "properties", { "pulsewire-move": state });
    await expectCopies(target);
    const accepted = { code: 0, text: expect.stringContaining("All clients use") };
    expect(await target.move(["--switch", "--ignore-differences"])).toMatchObject(accepted);
  }));
