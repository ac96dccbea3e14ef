// biome-ignore lint/suspicious/noExplicitAny: The methods that receive the values check them.
export type Fields = Record<string, any>;

/** The `type` of a fault in the control API. */
export type FaultName =
  | "failNextSend"
  | "holdReceipt"
  | "drop"
  | "delay"
  | "reorder"
  | "hold"
  | "partition"
  | `${"pause" | "kill" | "restart"}${"Broker" | "Bookie"}`
  | "disconnectClients"
  | "slowBookie"
  | "fillBookie"
  | "slowMetadata"
  | "metadataUnavailable"
  | "expireSession";

/** The start of a fault or the addition of a node. Only a fault that lasts has an `id`. */
interface Start {
  readonly type: FaultName | "addBroker" | "addBookie";
  readonly fields: Fields;
  readonly id?: number;
}

/** Something that was done to a cluster over the control API. */
export type FaultStep = Start | { readonly type: "end"; readonly id: number };

/** Maximum number of steps in a test. */
export const STEPS_MAX = 1000;

/** The ensemble size of a test cluster. Two of these bookies confirm an entry. */
const ENSEMBLE_SIZE = 3;

/** The sum of delays with which a takeover and a send stay within their time limits, in ms. */
const DELAY_MS_MAX = 1000;

/** Returns the arguments of a call as source code. Omits empty options. */
const listed = (...values: unknown[]): string =>
  values
    .map((value) => JSON.stringify(value))
    .filter((text) => text !== "{}")
    .join(", ");

const brokerOf = ({ broker }: Fields): number =>
  typeof broker === "string" ? Number(broker.replace("broker-", "")) : (broker ?? 0);
const bookieOf = ({ bookie }: Fields): number => bookie ?? 0;

const CALLS: Readonly<Record<Start["type"], (fields: Fields) => string>> = {
  addBroker: () => "await t.cluster.addBroker()",
  addBookie: (f) => `await t.cluster.addBookie(${listed(f)})`,
  failNextSend: (f) => `faults.failNextSend(${listed(f)})`,
  holdReceipt: (f) => `faults.holdReceipt(${listed(f)})`,
  drop: ({ command, ...filter }) => `faults.commands.drop(${listed(command, filter)})`,
  delay: ({ command, delayMs, ...filter }) => `faults.commands.delay(${listed(command, delayMs, filter)})`,
  reorder: ({ command, count, ...filter }) => `faults.commands.reorder(${listed(command, count, filter)})`,
  hold: ({ command, ...filter }) => `faults.commands.hold(${listed(command, filter)})`,
  partition: ({ a, b }) => `faults.partition(${listed(a, b)})`,
  pauseBroker: (f) => `faults.broker(${brokerOf(f)}).pause()`,
  killBroker: (f) => `await faults.broker(${brokerOf(f)}).kill()`,
  restartBroker: (f) => `await faults.broker(${brokerOf(f)}).restart()`,
  disconnectClients: (f) => `faults.broker(${brokerOf(f)}).disconnectClients()`,
  pauseBookie: (f) => `faults.bookie(${bookieOf(f)}).pause()`,
  slowBookie: (f) => `faults.bookie(${bookieOf(f)}).slow(${f.delayMs})`,
  fillBookie: (f) => `await faults.bookie(${bookieOf(f)}).fill()`,
  killBookie: (f) => `faults.bookie(${bookieOf(f)}).kill()`,
  restartBookie: (f) => `await faults.bookie(${bookieOf(f)}).restart(${listed({ wipe: f.wipe })})`,
  slowMetadata: (f) => `faults.metadata.slow(${f.delayMs})`,
  metadataUnavailable: () => "faults.metadata.unavailable()",
  expireSession: (f) => `faults.metadata.expireSession(${listed(f.node)})`,
};

/** The numbers of nodes in a cluster. */
interface Size {
  readonly brokers: number;
  readonly bookies: number;
}

/**
 * Returns a test for vitest that repeats the steps, and then expects the cluster to store a message. If the remaining
 * faults can prevent that, the test ends them first.
 * @param brokerCount Includes the added brokers.
 * @param bookieIds Includes the added bookies.
 */
export function faultTest(recorded: readonly FaultStep[], brokerCount: number, bookieIds: readonly string[]): string {
  const steps = recorded.map((step): FaultStep => {
    if (step.type === "end" || typeof step.fields.bookie !== "string") return step;
    return { ...step, fields: { ...step.fields, bookie: bookieIds.indexOf(step.fields.bookie) } };
  });
  const added = (type: string): number => steps.filter((step) => step.type === type).length;
  const brokers = brokerCount - added("addBroker");
  const bookies = bookieIds.length - added("addBookie");
  const remaining = remainingFaults(steps);
  const repairs = canStore(remaining, { brokers, bookies: bookieIds.length }) ? [] : repairsOf(remaining);
  const lineOf = (step: FaultStep): string => {
    const start = steps.find(({ id }) => id === step.id);
    const isAsync = start?.type === "fillBookie";
    if (step.type === "end") {
      return isAsync ? `await fault${step.id}[Symbol.asyncDispose]();` : `fault${step.id}[Symbol.dispose]();`;
    }
    const call = CALLS[step.type](step.fields);
    return step.id === undefined ? `${call};` : `${isAsync ? "await " : ""}using fault${step.id} = ${call};`;
  };
  const body = [
    `await using t = await startTestCluster({ brokers: ${brokers}, bookies: ${bookies}, clock: "virtual" });`,
    "const { faults } = t.cluster;",
    'const producer = await t.client.createProducer({ topic: "orders" });',
    ...steps.map(lineOf),
    ...(steps.length < STEPS_MAX ? [] : [`// The server has recorded only these first ${STEPS_MAX} steps.`]),
    ...(repairs.length === 0 ? [] : ["// End the remaining faults, because they can prevent a send."]),
    ...repairs.map(lineOf),
    "// Let the sessions of silent nodes expire, and the client reconnect.",
    "await t.time.advance(120_000);",
    'expect(await producer.send("still stored")).toBeDefined();',
  ];
  return [
    'import { startTestCluster } from "@pulsewire/server/testing";',
    'import { expect, it } from "vitest";',
    "",
    'it("survives these faults", { timeout: 60_000 }, async () => {',
    ...body.map((line) => `  ${line}`),
    "});",
    "",
  ].join("\n");
}

/** Returns the faults that have not ended, and the kills that no restart has followed. */
function remainingFaults(steps: readonly FaultStep[]): Start[] {
  const remaining = new Map<number | string, Start>();
  for (const step of steps) {
    if (step.type === "end") remaining.delete(step.id);
    else if (step.id !== undefined) remaining.set(step.id, step);
    else if (step.type === "killBroker") remaining.set(`broker ${brokerOf(step.fields)}`, step);
    else if (step.type === "killBookie") remaining.set(`bookie ${bookieOf(step.fields)}`, step);
    else if (step.type === "restartBroker") remaining.delete(`broker ${brokerOf(step.fields)}`);
    else if (step.type === "restartBookie") remaining.delete(`bookie ${bookieOf(step.fields)}`);
  }
  return [...remaining.values()];
}

/**
 * Returns whether a cluster with these faults certainly stores a message, whichever nodes serve its topic.
 * @param size Excludes added brokers, because the client's service URL lacks them.
 */
function canStore(faults: readonly Start[], size: Size): boolean {
  const brokersOut = new Set<number>();
  const bookiesOut = new Set<number>();
  let delayMs = 0;
  for (const { type, fields } of faults) {
    if (type === "killBroker" || type === "pauseBroker") brokersOut.add(brokerOf(fields));
    else if (type === "slowBookie" || type === "slowMetadata") delayMs += fields.delayMs;
    else if (type.endsWith("Bookie")) bookiesOut.add(bookieOf(fields));
    else return false;
  }
  // A new owner needs two bookies of the old ledger to recover it, and a whole ensemble for the next ledger.
  const spareBookies = size.bookies > ENSEMBLE_SIZE ? 1 : 0;
  const hasBroker = [...brokersOut].filter((index) => index < size.brokers).length < size.brokers;
  return hasBroker && bookiesOut.size <= spareBookies && delayMs <= DELAY_MS_MAX;
}

/** Returns the steps that end the faults. Those that wait come last, because another fault could block them. */
function repairsOf(faults: readonly Start[]): FaultStep[] {
  const restarts = (kill: FaultName, type: FaultName): Start[] =>
    faults.filter((fault) => fault.type === kill).map(({ fields }) => ({ type, fields }));
  const endOf = ({ id }: Start): FaultStep[] => (id === undefined ? [] : [{ type: "end", id }]);
  return [
    ...faults.filter(({ type }) => type !== "fillBookie").flatMap(endOf),
    ...faults.filter(({ type }) => type === "fillBookie").flatMap(endOf),
    ...restarts("killBookie", "restartBookie"),
    ...restarts("killBroker", "restartBroker"),
  ];
}
