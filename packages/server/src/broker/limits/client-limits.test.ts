import { CommandSubscribeSubType, FRAME_PADDING, ServerError, TopicName } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { optional } from "../../edges-fixture.ts";
import { checkConsumerRoom, checkEncryption, checkSubscriptionType } from "./client-limits.ts";
import { messageRuleOf, oversizeOf } from "./message-rules.ts";

const { ConsumerBusy, MetadataError, NotAllowedError } = ServerError;
const TOPIC = TopicName.parse("t");
const TYPES = Object.keys(CommandSubscribeSubType);

const described = (error) => error && [error.code, error.message];
/** Returns the code and the text of the first rule that is broken. */
const firstOf = (...rules) => rules.find(([isBroken]) => isBroken)?.slice(1);

function thrownBy(check) {
  try {
    return check();
  } catch (error) {
    return described(error);
  }
}

it("rejects exactly the clients that exceed a limit, and 0 is no limit", async () => {
  const host = fc.constantFrom("10.0.0.1", "10.0.0.11", "[::1]", "[::2]");
  const limit = fc.constantFrom(0, 0, 1, 2, 3);
  const cases = fc.record({
    own: host,
    others: fc.array(fc.tuple(host, fc.boolean()), { maxLength: 3 }),
    perAddressMax: limit,
    type: fc.constantFrom(...TYPES),
    encrypted: fc.boolean(),
    policies: fc.record({
      maxConsumers: limit,
      maxConsumersPerSubscription: limit,
      subscriptionTypes: fc.subarray(TYPES),
      encryptionRequired: fc.boolean(),
    }),
  });
  const property = fc.property(cases, async ({ own, others, perAddressMax, type, encrypted, policies }) => {
    const peers = others.filter(([, isPeer]) => isPeer);
    const [ofTopic, ofSubscription] = [others, peers].map((some) => () => some.map(([one], i) => `${one}:${5000 + i}`));
    const isFull = (some, max) => max !== 0 && some.length + 1 > max;
    expect(
      [
        () => checkConsumerRoom({ remoteAddress: `${own}:80`, ofTopic, ofSubscription, policies, perAddressMax }),
        () => checkSubscriptionType(TOPIC, CommandSubscribeSubType[type], policies),
        () => checkEncryption(TOPIC, encrypted, policies),
      ].map(thrownBy),
    ).toEqual([
      firstOf(
        [isFull(peers, policies.maxConsumersPerSubscription), ConsumerBusy, "Subscription reached max consumers limit"],
        [isFull(others, policies.maxConsumers), ConsumerBusy, "Topic reached max consumers limit"],
        [
          isFull(
            others.filter(([one]) => one === own),
            perAddressMax,
          ),
          ConsumerBusy,
          "Topic reached max same address consumers limit",
        ],
      ),
      firstOf([
        !policies.subscriptionTypes.includes(type),
        NotAllowedError,
        `Topic[{${TOPIC}}] doesn't support ${type} sub type!`,
      ]),
      firstOf([policies.encryptionRequired && !encrypted, MetadataError, `Encryption is required in ${TOPIC}`]),
    ]);
  });
  await fc.assert(property, { seed: 1, numRuns: 80 });
});

it("rejects exactly the messages that break a policy", async () => {
  const cases = fc.record({
    maxMessageSize: fc.constantFrom(99, 100),
    delayMaxMs: fc.constantFrom(0, 50),
    encryptionRequired: fc.boolean(),
    sizeBytes: fc.constantFrom(99, 100, 101),
    delayMs: optional(fc.constantFrom(50, 51)),
    chunkId: optional(fc.constant(0)),
    encryptionKeys: optional(fc.constantFrom([], [{}])),
  });
  const property = fc.property(
    cases,
    async ({ delayMaxMs, delayMs, sizeBytes, chunkId, encryptionKeys, ...policies }) => {
      const delayedDelivery = { maxDeliveryDelayInMillis: delayMaxMs };
      const rule = messageRuleOf({ ...policies, delayedDelivery }, { maxMessageSize: 100 });
      const metadata = { chunkId, encryptionKeys, publishTime: 1000, deliverAtTime: delayMs && 1000 + delayMs };
      expect(described(rule?.(metadata, sizeBytes))).toEqual(
        firstOf(
          [
            policies.maxMessageSize === 99 && sizeBytes !== 99 && chunkId !== 0,
            NotAllowedError,
            "Exceed maximum message size",
          ],
          [
            delayMaxMs === 50 && delayMs === 51,
            NotAllowedError,
            "Exceeds max allowed delivery delay of 50 milliseconds",
          ],
          [policies.encryptionRequired && !encryptionKeys?.length, MetadataError, "Messages must be encrypted"],
        ),
      );
    },
  );
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

it("rejects an entry that no client could receive", () => {
  const largest = 100 + FRAME_PADDING - 128;
  const cases = [[largest], [largest, 100], [largest + 1], [110, 101]];
  const found = cases.map(([bytes, payload]) => oversizeOf(bytes, 100, payload && new Uint8Array(payload))?.code);
  expect(found).toEqual([undefined, undefined, NotAllowedError, NotAllowedError]);
});
