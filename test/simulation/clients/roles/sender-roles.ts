import { defineTopic, type MessageId, type PulsarError } from "@pulsewire/client";
import type { Application, Role } from "../application.ts";
import { placeOf } from "../client-history.ts";
import { FLOOD_LIMIT_BYTES, LEASE, type LeaderPlan, MAIN, type SenderPlan } from "../client-plan.ts";
import { drawItem, type Item, packingOf, schemaOf } from "../feed-values.ts";

/** The version of the schema that applications write. They read with the other one. */
const VERSION = 1;
const LEADER_TIMEOUT_MS = 10_000;

interface Sending {
  send(item: Item): Promise<MessageId>;
  sendTimeoutMs: number;
  untilMs?: number;
  /** Whether each burst nearly fills the memory limit. */
  floods?: boolean;
}

/** Sends bursts without waiting for their receipts. Rejects with the first error that needs a new producer. */
async function keepSending(application: Application, sending: Sending): Promise<void> {
  const { world, random, record, name } = application;
  const { send, sendTimeoutMs, untilMs = Number.POSITIVE_INFINITY, floods } = sending;
  const sends: Promise<unknown>[] = [];
  let failure: PulsarError | undefined;
  const onError = (label: string, error: PulsarError): void => {
    application.onRejected(label, error);
    if (!["Timeout", "MemoryBufferIsFull"].includes(error.code)) failure ??= error;
  };
  while (world.isActive && world.nowMs < untilMs && failure === undefined) {
    for (let left = floods ? 4 : 1 + random.integer(3); left > 0; left--) {
      const order = record.calls.length;
      const label = `${name}#${order}`;
      const item = drawItem(random, world.plan, label, VERSION, floods ? FLOOD_LIMIT_BYTES / 5 : 0);
      const sent = application.call("send", label, () => send(item), sendTimeoutMs);
      sends.push(
        sent.then(
          (id) => record.receipts.push({ label, place: placeOf(id), order }),
          (error) => onError(label, error),
        ),
      );
    }
    await application.pause(1_200);
  }
  await Promise.all(sends);
  if (failure !== undefined) throw failure;
}

/** Returns an application that sends to the main topic. */
export function senderRole(application: Application, { way, sendTimeoutMs }: SenderPlan): Role {
  const { plan } = application.world;
  const options = { sendTimeoutMs, ...(way === "flood" ? {} : packingOf(plan)), ...schemaOf(plan, VERSION) };
  return {
    async run() {
      const { client, world } = application;
      if (!world.isActive) return;
      if (way === "send") {
        const topic = defineTopic<unknown>(MAIN, options);
        return keepSending(application, {
          send: ({ value, ...rest }) => client.send(topic, value, rest),
          sendTimeoutMs,
        });
      }
      await using producer = await application.call("open", "a producer", () =>
        client.createProducer<unknown>({ topic: MAIN, lazyStartPartitionedProducers: way === "lazy", ...options }),
      );

      await keepSending(application, { send: (item) => producer.send(item), sendTimeoutMs, floods: way === "flood" });
    },
  };
}

/** Returns an application that acquires exclusive access, sends for a while, and releases the topic. */
export function leaderRole(application: Application, { accessMode }: LeaderPlan): Role {
  const { world, random } = application;
  const options = { topic: LEASE, accessMode, sendTimeoutMs: LEADER_TIMEOUT_MS, ...schemaOf(world.plan, VERSION) };
  return {
    async run() {
      while (world.isActive) {
        await using producer = await application.call("acquire", accessMode, () =>
          application.client.createProducer<unknown>(options),
        );
        const untilMs = world.nowMs + random.integer(15_000);
        await keepSending(application, {
          send: (item) => producer.send(item),
          sendTimeoutMs: LEADER_TIMEOUT_MS,
          untilMs,
        });
      }
    },
  };
}
