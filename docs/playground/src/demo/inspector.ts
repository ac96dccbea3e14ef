import { defineTopic, type Message, MessageId, type PulsarClient, type Reader } from "@pulsewire/client";
import type { InternalStats, TopicStats } from "@pulsewire/client/admin";
import type { ClusterLink } from "../cluster-link.ts";
import { type Order, schema } from "../shop.ts";
import { pause } from "./pause.ts";
import type { Position, Progress, Tally } from "./tally.ts";

const TOPIC_PATH = "/admin/v2/persistent/public/default/orders";
const INTERVAL_MS = 500;

const deadLetters = defineTopic("orders-billing-DLQ", { schema });

interface Report extends Progress {
  /** The ids of the broker that owns the topic, and of the bookies that store its new entries. */
  readonly busyNodes: readonly string[];
}

/** Keeps asking the cluster where the orders are, and tells the tally. */
export class Inspector {
  /** The nodes that served the topic when the cluster last answered. */
  busyNodes: readonly string[] = [];
  readonly #client: PulsarClient;
  readonly #link: ClusterLink;
  readonly #tally: Tally;
  #letters: Reader<Order> | undefined;

  constructor(client: PulsarClient, link: ClusterLink, tally: Tally) {
    this.#client = client;
    this.#link = link;
    this.#tally = tally;
  }

  async run(): Promise<never> {
    for (;;) {
      // A cluster that does not answer proves nothing, so the last findings stay.
      const report = await this.#tally.check(() => this.#read()).catch(() => undefined);
      this.busyNodes = report?.busyNodes ?? this.busyNodes;
      await pause(INTERVAL_MS);
    }
  }

  async #read(): Promise<Report> {
    const { ownerBroker = "" } = await this.#get<TopicStats>("stats");
    const { lastConfirmedEntry, cursors, ledgers } = await this.#get<InternalStats>("internalStats?metadata=true");
    // A worker stores a dead letter before it acknowledges the order. If the letters were read before the cursor, an
    // order that moves in between would seem lost.
    await this.#readLetters();
    const [, ensemble = ""] = /ensembles=\{.*?\[([^\]]*)\]\}/.exec(String(ledgers.at(-1)?.metadata)) ?? [];
    return {
      lastEntry: positionIn(lastConfirmedEntry),
      finishedUpTo: cursors.billing && positionIn(cursors.billing.markDeletePosition),
      busyNodes: [ownerBroker, ...ensemble.split(", ")],
    };
  }

  async #get<T>(resource: string): Promise<T> {
    const response = await this.#link.fetch(`${TOPIC_PATH}/${resource}`);
    if (!response.ok) throw new Error(`The request for ${resource} has failed with status ${response.status}`);
    return response.json();
  }

  async #readLetters(): Promise<void> {
    this.#letters ??= await this.#client.createReader({
      topic: deadLetters,
      readerName: "counters",
      startMessageId: MessageId.earliest,
    });
    while (await this.#letters.hasMessageAvailable()) {
      const id = orderIdOf(await this.#letters.readNext());
      if (id !== undefined) this.#tally.deadLettered(id);
    }
  }
}

function positionIn(text: string): Position {
  const [ledgerId, entryId] = text.split(":");
  return { ledgerId: Number(ledgerId), entryId: Number(entryId) };
}

function orderIdOf(letter: Message<Order>): number | undefined {
  try {
    return letter.value.id;
  } catch {
    // A visitor has sent something that is not an order.
    return undefined;
  }
}
