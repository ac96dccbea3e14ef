import { Timeout } from "@pulsewire/runtime";
import { AVAILABLE_BOOKIES_KEY } from "../../bookkeeper/wire/bookie-registration.ts";
import type { Incident, ServerLog } from "../../log/server-log.ts";
import { MetadataError } from "../../metadata/index.ts";
import { SLOW_MS } from "../../metadata/metadata-statistics.ts";
import type { BrokerNode } from "../nodes/broker-node.ts";
import { METADATA_UNAVAILABLE } from "./reported-errors.ts";

/** Asks a question through each broker, and logs the incidents that at least one of them finds. */
export class LinkWatch {
  readonly #log: ServerLog;
  readonly #kind: string;
  readonly #brokers: () => readonly BrokerNode[];
  readonly #ask: (node: BrokerNode) => Promise<readonly Incident[]>;
  readonly #asking = new WeakSet<BrokerNode>();
  readonly #found = new WeakMap<BrokerNode, readonly Incident[]>();

  constructor(
    log: ServerLog,
    kind: string,
    brokers: () => readonly BrokerNode[],
    ask: (node: BrokerNode) => Promise<readonly Incident[]>,
  ) {
    this.#log = log;
    this.#kind = kind;
    this.#brokers = brokers;
    this.#ask = ask;
  }

  /** Asks through the brokers that have answered the previous question. A paused broker delays only its own answer. */
  look(): void {
    for (const node of this.#brokers()) {
      if (this.#asking.has(node)) continue;
      this.#asking.add(node);
      void this.#ask(node).then((incidents) => {
        this.#asking.delete(node);
        this.#found.set(node, incidents);
        const brokers = this.#brokers();
        if (brokers.includes(node))
          this.#log.update(
            this.#kind,
            brokers.flatMap((one) => this.#found.get(one) ?? []),
          );
      });
    }
  }
}

/** Reads from the metadata store, and returns what is wrong with the answer. */
export async function askMetadata(node: BrokerNode): Promise<readonly Incident[]> {
  const failing = node.metadata.exists(AVAILABLE_BOOKIES_KEY).then(
    () => false,
    (error: unknown) => error instanceof MetadataError && error.code === "Unavailable",
  );
  if (await isLate(node, failing)) return [["The metadata store is slow", waitOf(node)]];
  const effect = `Broker ${node.nodeId} cannot load topics, create ledgers or take over bundles`;
  return (await failing) ? [[METADATA_UNAVAILABLE, effect]] : [];
}

/** Returns the bookies that are late with a ping, or with a request that was sent before it. */
export async function askBookies(node: BrokerNode, bookies: readonly string[]): Promise<readonly Incident[]> {
  const silent = new Set(bookies);
  const pings = bookies.map((id) =>
    node.bookkeeper.pool
      .link(id)
      .ping()
      .then(() => silent.delete(id)),
  );
  await isLate(node, Promise.all(pings));
  return [...silent].map((id) => [`Bookie ${id} is slow or does not answer`, waitOf(node)]);
}

function waitOf({ nodeId }: BrokerNode): string {
  return `Broker ${nodeId} waited more than ${SLOW_MS} ms for an answer`;
}

/** Returns whether an answer takes too long. Time in which the broker itself stalls does not count. */
function isLate({ broker }: BrokerNode, answer: Promise<unknown>): Promise<boolean> {
  const timeout = new Timeout(broker.clock, SLOW_MS, () => true, { skipsStalls: true, recurring: true });
  return timeout.run(() => answer.then(() => false));
}
