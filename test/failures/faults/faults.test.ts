// Puts a proxy between our client and a broker and injects faults at every command of a session.
//   TEST_SERVER=ours|real|URL  the broker (default ours)
//   TEST_SEED=N                chooses the moment and the occurrence at which a command meets each fault (default: new)
//   TEST_ALL=1                 every moment of each command's first occurrence; without it, each command meets only
//                              one of the faults with TEST_SERVER=real
import { MessageId, PulsarClient } from "@pulsewire/client";
import { createSeededRandom } from "@pulsewire/runtime";
import { beforeAll, describe, expect, it } from "vitest";
import { type Direction, type Fault, type FaultPlan, FaultProxy, type Moment } from "../../support/fault-proxy.ts";
import { startOurServer } from "../../support/process.ts";
import { NO_TRANSACTIONS, startRealBroker } from "../../support/real-broker.ts";
import { chosenServer, forSuite, runsAll, wholeNumberIn } from "../../support/suite-options.ts";
import { MESSAGES, playSession } from "./session.ts";

const FAULTS: readonly Fault[] = ["cut", "reset", "stall", "half-open", "slow"];
const MOMENTS: readonly Moment[] = ["before", "inside", "after"];
/** The commands of a session, and who sends them. */
const COMMANDS = [
  "client CONNECT",
  "broker CONNECTED",
  "client PARTITIONED_METADATA",
  "broker PARTITIONED_METADATA_RESPONSE",
  "client LOOKUP",
  "broker LOOKUP_RESPONSE",
  "client SUBSCRIBE",
  "broker SUCCESS",
  "client FLOW",
  "client PRODUCER",
  "broker PRODUCER_SUCCESS",
  "client SEND",
  "broker SEND_RECEIPT",
  "broker MESSAGE",
  "client ACK",
  "broker ACK_RESPONSE",
  "client PING",
  "broker PONG",
  "client GET_LAST_MESSAGE_ID",
  "broker GET_LAST_MESSAGE_ID_RESPONSE",
  "client CLOSE_PRODUCER",
  "client CLOSE_CONSUMER",
];

const server = chosenServer("ours", "real");
const seed = wholeNumberIn("TEST_SEED", Date.now() % 1_000_000);

const target = forSuite<{ serviceUrl: string; stop(): Promise<void> }>(async () => {
  if (server === "real") return startRealBroker(["brokerDeduplicationEnabled=true", NO_TRANSACTIONS]);
  if (server === "ours") return startOurServer(["--set", "brokerDeduplicationEnabled=true"]);
  return { serviceUrl: server, stop: async () => undefined };
});

/** The commands of a session without faults, with their number. */
let seen: ReadonlyMap<string, number>;

beforeAll(async () => {
  const proxy = await FaultProxy.open(target().serviceUrl);
  const { wrong } = await playSession(proxy.url, `faults-${seed}-dry`);
  seen = new Map(proxy.seen);
  await proxy.close();
  expect(wrong, "a session without faults").toEqual([]);
});

/** Reads the topic without the proxy. With deduplication, it must contain each message once, in order. */
async function stored(topic: string): Promise<string | undefined> {
  const client = new PulsarClient({ serviceUrl: target().serviceUrl });
  const reader = await client.createReader({ topic, startMessageId: MessageId.earliest });
  const found: number[] = [];
  while (await reader.hasMessageAvailable()) found.push(Number((await reader.readNext(5000)).text()));
  await client.close();
  const right = found.length === MESSAGES && found.every((n, i) => n === i);
  return right
    ? undefined
    : `the topic contains ${found.length} messages instead of 0 to ${MESSAGES - 1}: ${found.join(" ")}`;
}

/** Plays a session with a fault, and returns the guarantees that the client has broken. */
async function strike(plan: FaultPlan, topic: string): Promise<string[]> {
  const proxy = await FaultProxy.open(target().serviceUrl);
  proxy.arm(plan);
  const { wrong } = await playSession(proxy.url, topic);
  const { struck } = proxy;
  await proxy.close();
  const kept = await stored(topic).catch((e: unknown) => `the topic cannot be read: ${String(e)}`);
  if (kept !== undefined) wrong.push(kept);
  if (!struck) wrong.push("the fault did not occur");
  return wrong;
}

it("a session has no command that the faults leave out", () => {
  expect(COMMANDS).toEqual(expect.arrayContaining([...seen.keys()]));
});

describe(`seed ${seed}`, () => {
  for (const [index, key] of COMMANDS.entries()) {
    const [from, command] = key.split(" ") as [Direction, string];
    for (const fault of server === "real" && !runsAll ? [FAULTS[index % FAULTS.length] as Fault] : FAULTS) {
      const random = createSeededRandom(seed).fork(`${fault} ${key}`);
      for (const moment of runsAll ? MOMENTS : [MOMENTS[random.integer(MOMENTS.length)] as Moment]) {
        it.concurrent(`${key}: ${fault} ${moment}`, async ({ expect }) => {
          // The number varies with timing, but at least half of these commands occur again.
          const often = runsAll || command === "PING" || command === "PONG" ? 1 : (seen.get(key) ?? 0) >> 1;
          const occurrence = 1 + random.integer(Math.max(1, often));
          const topic = `faults-${seed}-${command}-${fault}-${moment}`;
          expect(await strike({ from, command, occurrence, moment, fault }, topic), `occurrence ${occurrence}`).toEqual(
            [],
          );
        });
      }
    }
  }
});
