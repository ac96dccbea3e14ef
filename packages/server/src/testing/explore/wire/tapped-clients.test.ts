// Lets each disturbance occur at the first of two messages, and lists what the broker and the client then get, and when.
import { CommandType, ProducerAccessMode } from "@pulsewire/protocol";
import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { entryOf } from "../../../broker/connection/protocol-client-fixture.ts";
import { Decisions } from "../decisions.ts";
import { Scene } from "../scene.ts";
import { COLLECTING_MS } from "../skipping-clock.ts";
import { TIMEOUT_MS } from "./frame.ts";
import { TappedConsumer } from "./tapped-consumer.ts";
import { TappedProducer } from "./tapped-producer.ts";

const topic = "persistent://public/default/orders";
const OTHERS_MS = 7;
const TYPE_NAMES = new Map(Object.entries(CommandType).map(([name, type]) => [type, name]));
const frame = (type, body, entry) => ({ command: { type: CommandType[type], body }, entry });

/** A broker that confirms each send. */
function producing(scene, ends, body) {
  const toBroker = (sent) => {
    ends.toBroker(sent);
    if (sent.command.type === CommandType.SEND) answer(sent.command.body);
  };
  const answer = (send) => queueMicrotask(() => tap.fromBroker(frame("SEND_RECEIPT", send)));
  const tap = new TappedProducer(scene, { ...ends, toBroker }, { topic, producerId: 1, ...body });
  for (const [i, text] of [..."ab"].entries()) tap.fromClient(frame("SEND", { sequenceId: i }, entryOf(i, text)));
}

/** One of two consumers, which acknowledges both messages in one request. The broker confirms it. */
function consuming(scene, ends, body) {
  const toBroker = (sent) => {
    ends.toBroker(sent);
    if (sent.command.type === CommandType.ACK && sent.command.body.requestId)
      tap.fromBroker(frame("ACK_RESPONSE", { requestId: 9 }));
  };
  const messageId = [0, 1].map((entryId) => ({ ledgerId: 3, entryId }));
  const toClient = (got) => {
    ends.toClient(got);
    if (got.command.body.messageId === messageId[1])
      scene.after(2, () => tap.fromClient(frame("ACK", { messageId, requestId: 9 })));
  };
  const tap = new TappedConsumer(scene, { ...ends, toBroker, toClient }, { topic, subscription: "s", ...body });
  scene.countConsumers(topic, "s", 1);
  tap.attached();
  for (const [i, text] of [..."ab"].entries())
    tap.fromBroker(frame("MESSAGE", { messageId: messageId[i] }, entryOf(i, text)));
}

async function run(client, plan, { sharesClock = true, ...body } = {}) {
  const clock = new ManualClock();
  const startMs = clock.monotonicMs();
  const events = new Map();
  const note = (event) => events.getOrInsert(clock.monotonicMs() - startMs, []).push(event);
  const noting =
    (side) =>
    ({ command: { type, body } }) => {
      const ids = [body.sequenceId ?? body.messageId ?? []].flat().map((id) => "ab"[id.entryId ?? id]);
      note([side, TYPE_NAMES.get(type), ...ids].join(" "));
    };
  const decisions = new Decisions(plan, []);
  const scene = new Scene({
    ...{ clock, decisions, expect: () => () => undefined, onSend: () => undefined },
    afterWork: (callback) => callback(),
    afterOthers: (callback) => clock.setTimer(OTHERS_MS, callback),
    unload: async (name) => note(`unload ${name}`),
  });
  client(scene, { toBroker: noting(">"), toClient: noting("<"), sharesClock }, body);
  await clock.advance(0);
  await clock.advance(2 * TIMEOUT_MS);
  expect(scene.isMoving).toBe(false);
  return {
    events: Object.fromEntries(events),
    points: decisions.points,
    texts: decisions.occurrences.map((one) => one.describe()),
  };
}

const SENDS = ["> SEND a", "> SEND b"];
const RECEIPTS = ["< SEND_RECEIPT a", "< SEND_RECEIPT b"];
const MESSAGES = ["< MESSAGE a", "< MESSAGE b"];
const ANSWER = "< ACK_RESPONSE";
const ACK = ["> ACK a b", ANSWER];
const closing = (what) => [`> CLOSE_${what}`, `< CLOSE_${what}`];

it.each([
  ["slow-send", producing, 0, { [OTHERS_MS]: [...SENDS, ...RECEIPTS] }, '"a" on orders reached the broker late'],
  ["slow-receipt", producing, 0, { 0: SENDS, [OTHERS_MS]: RECEIPTS }, '"a" on orders was delivered before'],
  [
    "lost-receipt",
    producing,
    0,
    { 0: [...SENDS, ...closing("PRODUCER")] },
    "lost with the connection. So was the next one.",
  ],
  ["timeout", producing, 0, { [TIMEOUT_MS]: closing("PRODUCER") }, '"a" on orders was not stored'],
  ["timeout", producing, 2, { 0: SENDS, [TIMEOUT_MS]: RECEIPTS }, '"a" on orders was stored, but'],
  ["slow-delivery", consuming, 0, { [OTHERS_MS]: MESSAGES, [OTHERS_MS + 2]: ACK }, '"a" on orders reached "s" late'],
  ["takeover", consuming, 0, { [1 + COLLECTING_MS]: closing("CONSUMER") }, 'disconnected before it got "a"'],
  ["reconnection", consuming, 0, { 0: [...MESSAGES, ...closing("CONSUMER")], 2: [ANSWER] }, 'just after it got "a"'],
  [
    "topic-move",
    consuming,
    0,
    { 0: [...MESSAGES, `unload ${topic}`], 2: ACK },
    'orders moved to another broker just after "s" got "a"',
  ],
  [
    "lost-acknowledgement",
    consuming,
    0,
    { 0: MESSAGES, 2: [ANSWER, ...closing("CONSUMER")] },
    "So was the next one. Other consumers",
  ],
  [
    "lost-acknowledgement",
    consuming,
    1,
    { 0: MESSAGES, 2: ["> ACK a", ANSWER, ...closing("CONSUMER")] },
    "connection. Other consumers",
  ],
  [
    "timeout",
    consuming,
    0,
    { 0: MESSAGES, 2: [ACK[0]], [2 + TIMEOUT_MS]: [ANSWER] },
    '"a" on orders was acknowledged for "s", but',
  ],
])("%s has only its own effect: %#", async (behaviour, client, index, events, text) => {
  const undisturbed = await run(client, []);
  expect(undisturbed.events).toEqual(client === producing ? { 0: [...SENDS, ...RECEIPTS] } : { 0: MESSAGES, 2: ACK });
  const { id } = undisturbed.points.filter((point) => point.behaviour === behaviour)[index];
  const disturbed = await run(client, [id]);
  expect([disturbed.events, disturbed.texts]).toEqual([events, [expect.stringContaining(text)]]);
});

it.each([
  [{ sharesClock: false }, producing, ["slow-send", "lost-receipt", "slow-receipt"]],
  [{ producerAccessMode: ProducerAccessMode.Exclusive }, producing, ["slow-send", "slow-receipt", "timeout"]],
  [{ sharesClock: false, durable: false }, consuming, ["slow-delivery", "takeover", "reconnection", "topic-move"]],
])("a client with %j meets only the disturbances that it can survive", async (options, client, behaviours) => {
  const { points } = await run(client, [], options);
  expect([...new Set(points.map(({ behaviour }) => behaviour))]).toEqual(behaviours);
});
