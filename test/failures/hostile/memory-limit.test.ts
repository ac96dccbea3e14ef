import { PulsarClient } from "@pulsewire/client";
import { expect, it } from "vitest";
import { AttackedServer } from "./attacked-server.ts";
import { isFull } from "./full-size.ts";

const MIB = 1024 * 1024;
/** With `TEST_FULL_SIZE=1`, 10 GB are sent to a server with the default limit. */
const LIMIT_BYTES = isFull ? 1024 * MIB : 64 * MIB;
const PUBLISHED_BYTES = isFull ? 10e9 : 250e6;
const MESSAGE_BYTES = 10_000;
/** Memory for code, buffers and uncollected garbage. */
const PROGRAM_BYTES = 250 * MIB;

it(
  "a server without consumers stays within its memory limit and keeps every message",
  async () => {
    await using server = await AttackedServer.start({ memoryLimitBytes: LIMIT_BYTES });
    await using client = new PulsarClient({ serviceUrl: server.serviceUrl });
    const topic = "backlog";
    await (await client.subscribe({ topic, subscription: "later" })).close();
    const producer = await client.createProducer({ topic, blockIfQueueFull: true, sendTimeoutMs: 0 });
    const count = Math.ceil(PUBLISHED_BYTES / MESSAGE_BYTES);
    const harm = await server.during(async () => {
      let sent: Promise<unknown> = Promise.resolve();
      for (let i = 0; i < count; i++) {
        const data = new Uint8Array(MESSAGE_BYTES);
        new DataView(data.buffer).setUint32(0, i);
        sent = producer.send({ data });
        if (i % 100 === 0) await sent;
      }
      await sent;
    });
    expect(harm.memoryBytes).toBeLessThan(LIMIT_BYTES + PROGRAM_BYTES);

    const consumer = await client.subscribe({ topic, subscription: "later" });
    for (let i = 0; i < count; i++) {
      const message = await consumer.receive();
      const number = new DataView(message.data.buffer, message.data.byteOffset).getUint32(0);
      if (number !== i) throw new Error(`received message ${number} instead of ${i}`);
      if (i % 1000 === 0 || i === count - 1) await consumer.acknowledgeCumulative(message);
    }
  },
  isFull ? 1_800_000 : 60_000,
);
