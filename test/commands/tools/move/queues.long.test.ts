import { defineQueue } from "@pulsewire/client";
import { expect, it } from "vitest";
import { useHostedModules } from "../../../oracles/hosted-modules.ts";
import { inWorld } from "../../../oracles/world.ts";

const host = useHostedModules();

it("moves a queue with its long delays and its mark, and warns of stored job ids", () =>
  inWorld({}, async ({ admin, client, command, startSecond }) => {
    await using target = await startSecond();
    await admin.subscriptions.create("orders", "workers");
    expect((await target.move(["--dry-run"])).text).not.toContain("job id");
    const mails = defineQueue("mails");
    await command(["apply", host("shop", { mails })]);
    for (const deliverAfterMs of [0, 0, 3_600_000]) await client.send(mails, "job", { deliverAfterMs });
    const { code, text } = await target.move();
    expect([code, text]).toEqual([
      0,
      expect.stringMatching(/stored job id.*concerns persistent:\/\/public\/default\/mails\.$/m),
    ]);
    const workersOf = async (topic) => (await target.admin.topics.stats(topic)).subscriptions.workers;
    expect(await workersOf("mails")).toMatchObject({
      msgBacklog: 2,
      subscriptionProperties: { "pulsewire.queue": "true" },
    });
    expect(await workersOf("mails-workers-DELAYED")).toMatchObject({ msgBacklog: 1 });
  }));
