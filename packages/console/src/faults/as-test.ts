/** A fault as the control API accepts it. */
export interface FaultRequest {
  readonly type: string;
  readonly [field: string]: unknown;
}

const node = (kind: string, field: string) => (method: string) => (fault: FaultRequest) =>
  `t.cluster.faults.${kind}(${JSON.stringify(fault[field] ?? 0)}).${method}`;
const broker = node("broker", "broker");
const bookie = node("bookie", "bookie");

/** How a test causes each fault. Lasting ones end with the test. */
const CALLS: Readonly<Record<string, (fault: FaultRequest) => string>> = {
  addBroker: () => "t.cluster.addBroker()",
  addBookie: () => "t.cluster.addBookie()",
  pauseBroker: broker("pause()"),
  killBroker: broker("kill()"),
  restartBroker: broker("restart()"),
  disconnectClients: broker("disconnectClients()"),
  pauseBookie: bookie("pause()"),
  killBookie: bookie("kill()"),
  restartBookie: bookie("restart()"),
  fillBookie: bookie("fill()"),
  slowBookie: (fault) => `${bookie("slow")(fault)}(${Number(fault.delayMs)})`,
  slowMetadata: ({ delayMs }) => `t.cluster.faults.metadata.slow(${Number(delayMs)})`,
  metadataUnavailable: () => "t.cluster.faults.metadata.unavailable()",
  expireSession: (fault) => `t.cluster.faults.metadata.expireSession(${JSON.stringify(fault.node)})`,
  partition: ({ a, b }) => `t.cluster.faults.partition(${JSON.stringify(a)}, ${JSON.stringify(b)})`,
};

const LASTING = /^(pause|slow|metadataUnavailable|partition)/;
const RETURNS_PROMISE = /^(add|kill|restart)B(roker|ookie)$/;

/** Returns a test in which the same faults happen in the same order. The numbers of nodes include added ones. */
export function asTest(faults: readonly FaultRequest[], brokers: number, bookies: number): string {
  const added = (type: string): number => faults.filter((fault) => fault.type === type).length;
  const lines = faults.map((fault, index) => {
    const call = CALLS[fault.type]?.(fault) ?? `// ${fault.type}`;
    if (fault.type === "fillBookie") return `await using fault${index + 1} = await ${call};`;
    if (LASTING.test(fault.type)) return `using fault${index + 1} = ${call};`;
    return `${RETURNS_PROMISE.test(fault.type) ? "await " : ""}${call};`;
  });
  return [
    'import { startTestCluster } from "@pulsewire/server/testing";',
    'import { expect, it } from "vitest";',
    "",
    'it("survives these faults", async () => {',
    `  await using t = await startTestCluster({ brokers: ${brokers - added("addBroker")}, bookies: ${bookies - added("addBookie")} });`,
    '  const producer = await t.client.createProducer({ topic: "orders" });',
    ...lines.map((line) => `  ${line}`),
    '  expect(await producer.send("still stored")).toBeDefined();',
    "});",
    "",
  ].join("\n");
}
