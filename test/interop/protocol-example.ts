// The claims of protocol/README.md, made with its example client. They run on our server, and on Pulsar through our gateway.

import { PulsarAdmin } from "@pulsewire/client/admin";
import { expect, it, onTestFinished } from "vitest";
import { open } from "../../protocol/example/client.mjs";

interface Metadata {
  partitionKey: string;
  properties: { key: string; value: string }[];
}

const WAIT = { timeout: 10_000 };
const NUMBERS = Array.from({ length: 40 }, (_, i) => `${i}`);

export function testProtocolExample(server: () => { webSocketUrl: string; adminUrl: string }): void {
  const admin = (): PulsarAdmin => new PulsarAdmin({ serviceUrl: server().adminUrl });
  let topics = 0;
  const newTopic = (): string => `persistent://public/default/example-${Date.now()}-${topics++}`;
  const backlogOf = async (topic: string) => (await admin().topics.stats(topic)).subscriptions.s?.msgBacklog;

  /** Opens a client that records its messages, and fails on those for which `fails` returns true. */
  async function client(topic: string, options: object = {}, fails = (_: string[]): boolean => false) {
    const texts: string[] = [];
    const metadata: Metadata[] = [];
    const handle = (payload: Buffer, fields: Metadata): void => {
      texts.push(`${payload}`);
      metadata.push(fields);
      if (fails(texts)) throw new Error("failed");
    };
    const { send, close } = await open(server().webSocketUrl, topic, "s", handle, options);
    let closing: Promise<unknown> | undefined;
    const closeOnce = (): Promise<unknown> => (closing ??= close());
    onTestFinished(async () => void (await closeOnce()));
    return { texts, metadata, send, close: closeOnce };
  }

  /** Sends all numbers to two consumers, one after the other, and waits until they have arrived. */
  async function share(subType: string, fieldsOf = (_: number): object => ({})) {
    const topic = newTopic();
    const first = await client(topic, { subType });
    const second = await client(topic, { subType });
    for (const text of NUMBERS) await first.send(text, fieldsOf(Number(text)));
    await expect.poll(() => [...first.texts, ...second.texts].sort(), WAIT).toEqual([...NUMBERS].sort());
    return { topic, first, second };
  }

  it("Exclusive rejects a second consumer, and one of another type", async () => {
    const topic = newTopic();
    const only = await client(topic, { subType: "Exclusive" });
    await expect(client(topic, { subType: "Exclusive" })).rejects.toThrow("already connected");
    await expect(client(topic, { subType: "Shared" })).rejects.toThrow(/type/i);
    await Promise.all(NUMBERS.map((text) => only.send(text)));
    await expect.poll(() => only.texts, WAIT).toEqual(NUMBERS);
  });

  it("Shared gives each message to one of its consumers", async () => {
    const { first, second } = await share("Shared");
    expect(Math.min(first.texts.length, second.texts.length)).toBeGreaterThan(0);
  });

  it("Failover continues with the other consumer", async () => {
    const { topic, first, second } = await share("Failover");
    const [active, standby] = first.texts.length > 0 ? [first, second] : [second, first];
    expect(active.texts).toEqual(NUMBERS);
    await expect.poll(() => backlogOf(topic), WAIT).toBe(0);
    await active.close();
    await standby.send("later");
    await expect.poll(() => standby.texts, WAIT).toEqual(["later"]);
  });

  it("Key_Shared keeps the messages of a key together and in order", async () => {
    const { first, second } = await share("Key_Shared", (n) => ({ partitionKey: `k${n % 20}` }));
    for (let key = 0; key < 20; key++) {
      const received = [first, second].map((one) =>
        one.texts.filter((_, i) => one.metadata[i]?.partitionKey === `k${key}`),
      );
      expect(received).toContainEqual([`${key}`, `${key + 20}`]);
    }
  });

  it("Key_Shared prefers the ordering key", async () => {
    const { first, second } = await share("Key_Shared", (n) => ({
      partitionKey: `k${n}`,
      orderingKey: Buffer.from("o"),
    }));
    expect([first.texts, second.texts]).toContainEqual(NUMBERS);
  });

  it("deduplication drops the ids up to the highest one of a name", async () => {
    const namespace = `public/example-${Date.now()}`;
    await admin().request("PUT", `/admin/v2/namespaces/${namespace}`, { body: { deduplicationEnabled: true } });
    const topic = `persistent://${namespace}/t`;
    const before = await client(topic, { producerName: "shop" });
    const dropped = [];
    for (const sequenceId of [5, 5, 3, 7])
      dropped.push((await before.send(`${sequenceId}`, { sequenceId })).isDuplicate);
    expect(dropped).toEqual([false, true, true, false]);
    await expect.poll(() => before.texts, WAIT).toEqual(["5", "7"]);
    await before.close();
    await expect.poll(async () => (await admin().topics.stats(topic)).publishers, WAIT).toEqual([]);
    const { sequenceId, isDuplicate } = await (await client(topic, { producerName: "shop" })).send("next");
    expect([`${sequenceId}`, isDuplicate]).toEqual(["8", false]);
  });

  it.each(["Exclusive", "Shared", "Failover", "Key_Shared"])("%s delivers a failed message again", async (subType) => {
    const topic = newTopic();
    const { send, texts } = await client(topic, { subType, retryMs: 10 }, ({ length }) => length === 1);
    await send("a");
    await expect.poll(() => texts, WAIT).toEqual(["a", "a"]);
    await expect.poll(() => backlogOf(topic), WAIT).toBe(0);
  });

  it("a message that keeps failing becomes a dead letter, which waits for its reader", async () => {
    const topic = newTopic();
    const { send, texts } = await client(topic, { retryMs: 10, maxRedeliverCount: 2 }, () => true);
    const { messageId } = await send("bad", { partitionKey: "k", properties: [{ key: "a", value: "b" }] });
    await expect.poll(() => backlogOf(topic), WAIT).toBe(0);
    expect(texts).toEqual(["bad", "bad", "bad"]);
    const letters = await client(`${topic}-s-DLQ`);
    await expect.poll(() => letters.texts, WAIT).toEqual(["bad"]);
    expect(letters.metadata[0]).toMatchObject({
      partitionKey: "k",
      properties: [
        { key: "a", value: "b" },
        { key: "REAL_TOPIC", value: topic },
        { key: "ORIGIN_MESSAGE_ID", value: `${messageId.ledgerId}:${messageId.entryId}:-1` },
      ],
    });
  });
}
