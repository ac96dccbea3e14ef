import * as fc from "fast-check";
import { expect, it } from "vitest";
import { startAdminFixture } from "../../../../packages/server/src/admin/admin-fixture.ts";
import { runAdmin } from "../../../../packages/tools/src/admin/run-admin.ts";
import { TABLE } from "../../../../packages/tools/src/admin/table.ts";

/** Returns the options of `set-NAME`, and the value that `get-NAME` then prints. `a`, `b` and `c` are numbers. */
function optionsOf(name, options, { a, b, c, isOn }) {
  const onOrOff = isOn ? "--enable" : "--disable";
  const dispatchRate = (isRelative) => [
    `--msg-dispatch-rate ${a} --byte-dispatch-rate ${b} --dispatch-rate-period ${c}${isRelative ? " -rp" : ""}`,
    {
      ...{ dispatchThrottlingRateInMsg: a, dispatchThrottlingRateInByte: b },
      ...{ ratePeriodInSecond: c, relativeToPublishRate: isRelative },
    },
  ];
  const mode = isOn ? "delete_when_no_subscriptions" : "delete_when_subscriptions_caught_up";
  const types = isOn ? ["Shared", "Key_Shared"] : ["Exclusive"];
  const composite = {
    retention: [
      `--time ${a > 0 ? `${a}h` : a} --size ${a > 0 ? `${b}G` : a}`,
      { retentionTimeInMinutes: a > 0 ? a * 60 : a, retentionSizeInMB: a > 0 ? b * 1024 : a },
    ],
    persistence: [
      `-e 3 -w 2 -a 1 -r ${a}`,
      { bookkeeperEnsemble: 3, bookkeeperWriteQuorum: 2, bookkeeperAckQuorum: 1, managedLedgerMaxMarkDeleteRate: a },
    ],
    "publish-rate": [`-m ${a} -b ${b}`, { publishThrottlingRateInMsg: a, publishThrottlingRateInByte: b }],
    "subscribe-rate": [`-sr ${a} -st ${c}`, { subscribeThrottlingRatePerConsumer: a, ratePeriodInSecond: c }],
    "dispatch-rate": dispatchRate(isOn),
    "subscription-dispatch-rate": dispatchRate(isOn),
    "replicator-dispatch-rate": dispatchRate(false),
    "delayed-delivery": [
      `${onOrOff} --time ${c}s --maxDelay ${c}m`,
      { active: isOn, tickTime: c * 1000, maxDeliveryDelayInMillis: c * 60_000 },
    ],
    "inactive-topic-policies": [
      `${onOrOff}-delete-while-inactive -t ${c}m -m ${mode}`,
      { deleteWhileInactive: isOn, maxInactiveDurationSeconds: c * 60, inactiveTopicDeleteMode: mode },
    ],
    "subscription-types-enabled": [`--types ${types}`, types],
    "auto-subscription-creation": [`--enable=${isOn}`, { allowAutoSubscriptionCreation: isOn }],
    "auto-topic-creation": [
      `${onOrOff} --type partitioned -n ${c}`,
      { allowAutoTopicCreation: isOn, topicType: "partitioned", defaultNumPartitions: c },
    ],
  };
  if (name in composite) return composite[name];
  if ("disable" in options) return [onOrOff, isOn];
  const { label, names } = options.value;
  const [flag] = names.split(" ");
  const [unit, factor] = { number: ["", 1], time: ["m", 60], size: ["M", 2 ** 20] }[label];
  return [`${flag} ${c}${unit}`, c * factor];
}

/** These have no numbers or switches, or are not printed as JSON. The recorded runs of pulsar-admin cover them. */
const OTHERS = /^(offload-|schema-(compat|auto)|subscription-auth|backlog-quota|(allowed-)?clusters|propert)/;

const limit = fc.constantFrom(0, -1);
const positive = fc.noBias(fc.integer({ min: 2, max: 200 }));
const OFF = fc.record({ a: limit, b: limit, c: fc.constant(0), isOn: fc.constant(false) });
const ON = fc.record({ a: positive, b: positive, c: positive, isOn: fc.constant(true) });

it("prints each policy of a namespace as it was set, also with 0, -1 and false", async () => {
  await using fixture = await startAdminFixture();
  const run = async (command) => {
    const lines = [];
    const print = (text) => lines.push(text);
    const args = ["--admin-url", fixture.cluster.adminUrl, "namespaces", ...command.split(" ")];
    const code = await runAdmin(args, { runtime: fixture.runtime, env: {}, out: print, err: print });
    expect(code, `${command}: ${lines}`).toBe(0);
    return lines.join("\n");
  };
  const { rows } = TABLE.namespaces;
  const names = Object.keys(rows)
    .flatMap((command) => /^set-(.*)/.exec(command)?.[1] ?? [])
    .filter((name) => `get-${name}` in rows && !OTHERS.test(name));
  // The recorded runs have mostly positive values.
  const parts = fc.noBias(fc.oneof({ arbitrary: OFF, weight: 3 }, ON));
  const property = fc.property(fc.tuple(...names.map(() => parts)), async (given) => {
    for (const [i, name] of names.entries()) {
      const [options, value] = optionsOf(name, rows[`set-${name}`].options, given[i]);
      await run(`set-${name} public/default ${options}`);
      expect(JSON.parse(await run(`get-${name} public/default`)), name).toEqual(value);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 1, endOnFailure: true });
});
