import { CommandType } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { start } from "../../testing/producer-fixture.ts";

it("puts each field of a message without a batch into the metadata of its entry", async () => {
  const { broker, clock, producer } = await start({ batchingEnabled: false, producerName: "p" });
  const bytes = Uint8Array.of(251, 255);
  /** The ways to give each part of a message, and the metadata that they become. */
  const parts = [
    [[{ data: null }, { nullValue: true }], [{ data: "" }], [{ data: "x" }]],
    [
      [{}],
      [{ key: "k" }, { partitionKey: "k" }],
      [{ key: bytes }, { partitionKey: "+/8=", partitionKeyB64Encoded: true }],
    ],
    [[{}], [{ orderingKey: "a" }, { orderingKey: [97] }], [{ orderingKey: bytes }, { orderingKey: [251, 255] }]],
    [
      [{}],
      [
        { properties: { "": "0", a: "" } },
        {
          properties: [
            { key: "", value: "0" },
            { key: "a", value: "" },
          ],
        },
      ],
    ],
    [[{}], [{ eventTime: 2 ** 32 }, { eventTime: 2 ** 32 }]],
    [
      [{}],
      [{ deliverAt: 1.5 }, { deliverAtTime: 2 }],
      ...[0, 0.5].map((ms) => [{ deliverAfterMs: ms }, { deliverAtTime: clock.now() + 2 * ms }]),
    ],
    [
      [{}],
      [{ disableReplication: false }],
      [{ disableReplication: true }, { replicateTo: ["__local__"] }],
      [{ replicationClusters: ["a", "b"] }, { replicateTo: ["a", "b"] }],
    ],
  ];
  const property = fc.property(fc.tuple(...parts.map((ways) => fc.constantFrom(...ways))), async (ways) => {
    const message = Object.assign({}, ...ways.map(([given]) => given));
    await producer.send(message);
    const { entry, texts } = broker.sent.at(-1);
    const { orderingKey, ...metadata } = entry.metadata;
    const sequenceId = broker.of(CommandType.SEND).length - 1;
    const always = {
      producerName: "p",
      sequenceId,
      publishTime: clock.now(),
      properties: [],
      replicateTo: [],
      encryptionKeys: [],
      compactedBatchIndexes: [],
    };
    expect({ ...metadata, orderingKey: orderingKey && [...orderingKey] }).toEqual(
      Object.assign(always, ...ways.map(([, own]) => own)),
    );
    expect(texts).toEqual([message.data ?? ""]);
  });
  await fc.assert(property, { seed: 1, numRuns: 20 });
});
