import { defineQueue, jsonSchema, stringSchema } from "@pulsewire/client";
import { startTestCluster } from "@pulsewire/server/testing";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import * as page from "../../../packages/client/src/browser.ts";
import { startSchedules } from "./schedules-fixture.ts";

const job = "clean";

describe("defineQueue", () => {
  it.each([
    [[{ everyMs: 1000, job }], "schedules must be an object such as"],
    [null, "schedules must be an object such as"],
    [{ a: "0 3 * * *" }, 'accepts an object with cron, timeZone, everyMs, job, not "0 3 * * *"'],
    [{ a: undefined }, "accepts an object with cron"],
    [{ everyMs: 1000, job }, 'the schedule "everyMs" of chores is invalid'],
    [{ "a b": { everyMs: 1000, job } }, "a name has up to 100 letters"],
    [{ "": { everyMs: 1000, job } }, "a name has up to 100 letters"],
    [{ a: { job } }, "set either cron or everyMs"],
    [{ a: { cron: "@daily", everyMs: 1000, job } }, "set either cron or everyMs"],
    [{ a: { cron: "@daily", timezone: "UTC", job } }, 'no option "timezone"; did you mean timeZone?'],
    [{ a: { every: 1000, job } }, 'no option "every"; did you mean everyMs?'],
    [{ a: { everyMs: 999, job } }, "everyMs must be a whole number of at least 1000, not 999"],
    [{ a: { everyMs: "1000", job } }, "everyMs must be a whole number"],
    [{ a: { everyMs: 1000, timeZone: "UTC", job } }, "timeZone needs cron"],
    [{ a: { cron: 3, job } }, "cron must be a string, not 3"],
    [{ a: { cron: "@daily", timeZone: null, job } }, "timeZone must be a string, not null"],
    [{ a: { cron: "@daily" } }, "set job to a value"],
    [{ a: { cron: "@daily", job: Promise.resolve(job) } }, "not a promise"],
    [{ a: { cron: "@daily", job: { kind: job } } }, "without a schema, the value must be a Uint8Array"],
  ])("rejects the schedules %j", (schedules, text) => {
    expect(() => defineQueue("chores", { schedules })).toThrow(
      expect.objectContaining({ code: "InvalidConfiguration", message: expect.stringContaining(text) }),
    );
  });

  it("rejects a fixed job that does not fit the schema", () => {
    const schema = jsonSchema(z.object({ kind: z.string() }));
    const schedules = { poll: { everyMs: 1000, job: { kind: "poll" } }, bad: { everyMs: 1000, job: { kind: 1 } } };
    expect(() => defineQueue("chores", { schema, schedules })).toThrow(/the schedule "bad" of chores is invalid.*kind/);
  });
});

describe("a wrong expression or zone", () => {
  const WRONG = [
    ["", "UTC", 'cron "" is no expression such as "0 3 * * *"'],
    ["0 3 * *", "UTC", "five, six, or seven"],
    ["60 3 * * *", "UTC", "minute: 60"],
    ["0 9 * * monday", "UTC", "monday"],
    ["@reboot", "UTC", "@reboot is not supported"],
    ["2031-01-01T03:00:00", "UTC", "is no expression"],
    ["0 0 30 2 *", "UTC", 'cron "0 0 30 2 *" matches no date'],
    ["@daily", "Berlin", 'timeZone "Berlin" is unknown'],
    ["@daily", "UTC+2", 'timeZone "UTC+2" is unknown'],
    ["@daily", "", 'timeZone "" is unknown'],
    ["@daily", "BST", "is an abbreviation"],
    ["@daily", "cest", "is an abbreviation"],
  ];

  it("is an error in subscribe, which opens nothing, and in a test cluster", async () => {
    const { t, define, held } = await startSchedules();
    for (const [cron, timeZone, text] of WRONG) {
      const queue = define({ fine: { cron: "@daily", job }, nightly: { cron, timeZone, job } });
      const error = await t.client.subscribe(queue).catch((thrown) => thrown);
      expect([error.code, error.message]).toEqual(["InvalidConfiguration", expect.stringContaining(text)]);
      expect(error.message).toContain('the schedule "nightly" of jobs is invalid');
      await expect(startTestCluster({ topics: { queue } })).rejects.toThrow(text);
    }
    expect(await held()).toEqual([]);
  });
});

describe("a queue with schedules", () => {
  it("takes jobs from a page, but no worker", async () => {
    const { t, valuesIn } = await startSchedules({ schema: stringSchema() });
    const queue = page.defineQueue("jobs", { schema: stringSchema(), schedules: { a: { cron: "@daily", job } } });
    await using client = new page.PulsarClient(t.clientOptions);
    await client.send(queue, "mail");
    await expect(client.subscribe(queue)).rejects.toThrow(/Unsupported.*cannot run; start its workers in Node/);
    expect(await valuesIn("jobs")).toEqual(["mail"]);
  });

  it("does not affect a definition from a copy of the package that knows none", async () => {
    const { jobs, handle, send, newClient } = await startSchedules();
    const { parts, handlerTimeoutMs, openWorker } = jobs[Symbol.for("pulsewire.queue")];
    const old = { ...jobs, [Symbol.for("pulsewire.queue")]: { parts, handlerTimeoutMs, openWorker } };
    await using _ = await startTestCluster({ topics: [old], network: "memory" });
    const { values } = await handle(undefined, {}, newClient(), old);
    await send("mail");
    expect(values()).toEqual(["mail"]);
  });
});
