import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

interface FixtureChange {
  readonly releases: readonly string[];
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

/** Without these changes, tests would fail before they reach their subject. */
const CHANGES: readonly FixtureChange[] = [
  // This fake broker has a feature that it does not announce. The client would ask it as it asks an older broker.
  {
    releases: ["0.1.0", "0.1.0+380a327"],
    file: "packages/client/src/testing/fake-broker.ts",
    from: 'serverVersion: "fake",',
    to: "$& featureFlags: { supportsGetPartitionedMetadataWithoutAutoCreation: true },",
  },
  // A close waits for the calls of `acknowledging`, as it does for handlers. Some tests leave one unfinished, on a stopped clock.
  {
    releases: ["0.1.0", "0.1.0+380a327", "0.1.0+05adf8c", "0.1.0+ef05bc8", "0.2.0", "0.3.0"],
    file: "packages/client/src/testing/rxjs-fixture.ts",
    from: "await fixture.client.close();",
    to: "await Promise.all([fixture.client.close(), fixture.clock.advance(30_000)]);",
  },
  // Unlike any broker, this fake one never names its last message. It also takes a temporary subscription for the consumer.
  ...[
    {
      from: "      case CommandType.SUBSCRIBE:",
      to: `case CommandType.GET_LAST_MESSAGE_ID:
        return connection.send({ type: CommandType.GET_LAST_MESSAGE_ID_RESPONSE, body: { ...command.body, lastMessageId: { ledgerId: -1, entryId: -1 } } });
        $&`,
    },
    {
      from: "this.#received.push(command);",
      to: `this.checks ??= new Set();
        if (command.body.subscription?.includes("-check-")) this.checks.add(command.body.consumerId);
        if (this.checks.has(command.body.consumerId)) return this.#answer(connection, command);
        $&`,
    },
  ].map((change) => ({
    releases: ["0.1.0", "0.1.0+380a327", "0.1.0+05adf8c", "0.1.0+ef05bc8"],
    file: "packages/client/src/testing/fake-broker.ts",
    ...change,
  })),
  // The client first tries to read missing chunks from the topic, which this fake broker would never deliver.
  {
    releases: ["0.1.0+380a327"],
    file: "packages/client/src/testing/chunk-fixture.ts",
    from: "  await settle();",
    to: `$&
      const { consumerId } = broker.of(CommandType.SUBSCRIBE)[0];
      const deliver = broker.deliver.bind(broker);
      broker.deliver = (entry) => deliver({ consumerId, ...entry });
      broker.on(CommandType.SUBSCRIBE, ({ requestId, durable }, connection) => {
        if (durable === false) connection.send({ type: CommandType.ERROR, body: { requestId, error: 4, message: "" } });
        return durable === false;
      });`,
  },
  // This fake broker would deliver to its latest consumer, which is the one that looks for missing chunks.
  {
    releases: ["0.1.0"],
    file: "packages/client/src/consuming/chunked-messages.test.ts",
    from: "texts: [text], metadata, redeliveryCount",
    to: "$&, consumerId: broker.of(CommandType.SUBSCRIBE)[0].consumerId",
  },
  // This test can take the consumer with which the old cluster prepares a subscription for its own reader.
  ...[
    { from: "const reader = await blue.client.createReader({", to: '$& readerName: "own",' },
    {
      from: "subscription.consumers).length",
      to: 'subscription.consumers).filter((c) => c.consumerName === "own").length',
    },
  ].map((change) => ({
    releases: ["0.1.0+380a327", "0.1.0+05adf8c", "0.1.0+ef05bc8"],
    file: "test/scenario/moved-subscriptions.long.test.ts",
    ...change,
  })),
  // On a busy machine, auto-recovery ends the limbo before this test has seen it.
  ...[
    { releases: ["0.1.0", "0.1.0+380a327", "0.1.0+05adf8c"], file: "test/scenario/wiped-bookie.test.ts" },
    { releases: ["0.1.0+ef05bc8"], file: "test/scenario/wiped-bookie.long.test.ts" },
    { releases: ["0.2.0", "0.3.0"], file: "test/scenario/storage/wiped-bookie.long.test.ts" },
  ].flatMap((where) => [
    { ...where, from: "await cluster.faults.bookie(0).restart(", to: "await cluster.recovery.setEnabled(false); $&" },
    { ...where, from: "while ((await inDoubt()) > 0)", to: "await cluster.recovery.setEnabled(true); $&" },
  ]),
  // These tests need a producer that rests for long. With 0, it stays registered, as in the releases before.
  {
    releases: ["0.4.0"],
    file: "test/scenario/producing/idle-producers.long.test.ts",
    from: "producerIdleTimeoutMs: 0",
    to: "producerIdleTimeoutMs: 3_600_000",
  },
  // The pitfalls come from a spy on a private class.
  ...[
    { releases: ["0.1.0+ef05bc8"], file: "test/scenario/documented-tests.long.test.ts" },
    { releases: ["0.2.0", "0.3.0"], file: "test/manual/documented-tests.long.test.ts" },
    { releases: ["0.4.0"], file: "test/docs/documented-tests.long.test.ts" },
  ].map((where) => ({ ...where, from: "expect(pitfalls).toMatchObject", to: "// $&" })),
];

/** Makes `toThrow` accept any text. The errors of the first release were reworded, and no release promises a text. */
const ANY_TEXT = `import { chai } from "vitest";
chai.Assertion.overwriteMethod("toThrow", (original) => function (expected) {
  return original.call(this, typeof expected === "string" || expected instanceof RegExp ? undefined : expected);
});`;

/** Changes the fixtures in the folder of a release, and writes its `setup.ts`. Throws if a change does not apply. */
export function changeFixtures(release: string, folder: string): void {
  writeFileSync(join(folder, "setup.ts"), release === "0.1.0" ? ANY_TEXT : "");
  for (const { file, from, to } of CHANGES.filter(({ releases }) => releases.includes(release))) {
    const text = readFileSync(join(folder, file), "utf8");
    if (!text.includes(from)) throw new Error(`${file} of release ${release} does not contain ${from}`);
    writeFileSync(join(folder, file), text.replace(from, to));
  }
}
