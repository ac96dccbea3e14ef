import type { ProducerOptions } from "@pulsewire/client";
import type { TestCluster } from "@pulsewire/server/testing";

export const TOPIC = "topic://public/default/orders";
export const REST = "/admin/v2/scalable/public/default/orders";
const KEYS: readonly string[] = ["a", "b", "k1", "k2", "order-1", "customer-7", "key01"];
/** Splits all segments twice and merges some again. */
const CHANGES = ["split/0", "split/1", "split/2", "merge/3/4", "merge/5/6"];

/**
 * Sends numbered messages with several keys while the layout changes. Resolves with their number. Calls `onChanged` after
 * each change.
 */
export async function sendDuringChanges(
  t: TestCluster,
  options: Partial<ProducerOptions> = {},
  onChanged?: (changes: number) => Promise<void>,
): Promise<number> {
  const producer = await t.client.createProducer({ topic: TOPIC, ...options });
  const sends: Promise<unknown>[] = [];
  for (const [i, change] of CHANGES.entries()) {
    let isChanging = true;
    const changing = t.admin
      .request("POST", `${REST}/${change}`)
      .then(() => onChanged?.(i + 1))
      .finally(() => {
        isChanging = false;
      });
    for (let sent = 0; isChanging || sent < 300; sent++) {
      const n = sends.length;
      sends.push(producer.send({ data: "x", key: KEYS[n % KEYS.length] as string, properties: { n: String(n) } }));
      if (n % 20 === 0) await sends[Math.max(0, n - 100)];
    }
    await changing;
  }
  await producer.flush();
  await Promise.all(sends);
  await producer.close();
  return sends.length;
}

/** The numbers of the received messages, by key. */
export class Received {
  readonly byKey: Map<string, number[]> = new Map(KEYS.map((key) => [key, []]));
  count = 0;

  add({ key = "", properties }: { key?: string | undefined; properties: Readonly<Record<string, string>> }): void {
    this.byKey.get(key)?.push(Number(properties.n));
    this.count++;
  }
}

/** Returns what `Received` contains after all messages have been received once, with those of each key in order. */
export function everyMessage(count: number): Map<string, number[]> {
  const all = Array.from({ length: count }, (_, n) => n);
  return new Map(KEYS.map((key, i) => [key, all.filter((n) => n % KEYS.length === i)]));
}
