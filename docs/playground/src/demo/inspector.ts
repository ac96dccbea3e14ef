import { defineTopic, type Message, MessageId, type Reader, type Schema } from "@pulsewire/client";
import type { InternalStats, TopicStats } from "@pulsewire/client/admin";
import { type Cluster, opennessIn, stretchesOf } from "web-console-letters";
import type { ClusterLink } from "../cluster-link.ts";
import { shop } from "../shop.ts";
import type { Order } from "./contract.ts";
import type { Journeys } from "./journeys.ts";
import { pause } from "./pause.ts";
import { type Placement, placementIn } from "./placement.ts";
import type { Position, Progress, Tally } from "./tally.ts";

const TOPIC_PATH = "/admin/v2/persistent/public/default/orders";
const RETRY_TOPIC = "persistent://public/default/orders-billing-RETRY";
const INTERVAL_MS = 500;
const ANSWER_MS_MAX = 1500;

const deadLetters = defineTopic("orders-billing-DLQ", { schema: shop.topics.orders.schema as Schema<Order> });

/** Keeps asking the cluster where the topic and the orders are, and tells the tally and the journeys. */
export class Inspector {
  readonly #cluster: Cluster;
  readonly #link: ClusterLink;
  readonly #tally: Tally;
  readonly #journeys: Journeys;
  #reader: Reader<Order> | undefined;
  /** The dead letters that were open at the last look. */
  #openLetters: { messageId: MessageId; orderId: number | undefined }[] = [];
  #placement: Placement | undefined;
  /** Whether the answer that is on its way was requested before `forgetPlacement`. */
  #isReadOutdated = false;

  constructor(cluster: Cluster, link: ClusterLink, tally: Tally, journeys: Journeys) {
    this.#cluster = cluster;
    this.#link = link;
    this.#tally = tally;
    this.#journeys = journeys;
  }

  /** Undefined while no broker answers for the topic. */
  get placement(): Placement | undefined {
    return this.#placement;
  }

  /** Discards the placement until the cluster has answered a new request. */
  forgetPlacement(): void {
    this.#placement = undefined;
    this.#isReadOutdated = true;
  }

  /** Starts two loops, so that the placement stays current while the dead letters cannot be read. */
  start(): void {
    void repeat(async () => {
      // A request waits for as long as a new owner cannot load the topic. The former placement is then no longer true.
      const expiry = setTimeout(() => {
        this.#placement = undefined;
      }, ANSWER_MS_MAX);
      this.#isReadOutdated = false;
      const placement = await this.#journeys.locate(() => this.#readPlacement()).catch(() => undefined);
      if (!this.#isReadOutdated) this.#placement = placement;
      clearTimeout(expiry);
    });
    // A cluster that does not answer proves nothing, so the last counts stay.
    void repeat(() => this.#tally.check(() => this.#readProgress()).catch(() => undefined));
  }

  async #readPlacement(): Promise<Placement> {
    return placementIn(await this.#get<TopicStats>("stats"), await this.#get("internalStats?metadata=true"));
  }

  async #readProgress(): Promise<Progress> {
    const { lastConfirmedEntry, cursors } = await this.#get<InternalStats>("internalStats");
    // A worker stores a dead letter before it acknowledges the order. If the letters were read before the cursor, an
    // order that moves in between would seem lost.
    await this.#readLetters();
    return {
      lastEntry: positionIn(lastConfirmedEntry),
      finishedUpTo: cursors.billing && positionIn(cursors.billing.markDeletePosition),
    };
  }

  async #get<T>(resource: string): Promise<T> {
    const response = await this.#link.fetch(`${TOPIC_PATH}/${resource}`);
    if (!response.ok) throw new Error(`The request for ${resource} has failed with status ${response.status}`);
    return response.json();
  }

  async #readLetters(): Promise<void> {
    this.#reader ??= await (await this.#cluster.client()).createReader({
      topic: deadLetters,
      readerName: "counters",
      startMessageId: MessageId.earliest,
    });
    while (await this.#reader.hasMessageAvailable()) {
      const letter = await this.#reader.readNext();
      const orderId = orderIdOf(letter);
      this.#openLetters.push({ messageId: letter.messageId, orderId });
      this.#tally.deadLettered(orderId);
      if (orderId !== undefined) this.#journeys.deadLettered(orderId);
    }
    if (this.#openLetters.length === 0 && this.#tally.letters.returned === 0) return;
    const [stretch] = await stretchesOf(this.#cluster, [this.#reader.topic]);
    const returned = await this.#countReturned();
    const isOpen = opennessIn(stretch);
    this.#openLetters = this.#openLetters.filter(({ messageId }) => isOpen(messageId));
    this.#tally.letters = { open: this.#openLetters.map(({ orderId }) => orderId), returned };
  }

  /** Returned letters reach the workers through the subscription's retry topic. */
  async #countReturned(): Promise<number> {
    const [stretch] = await stretchesOf(this.#cluster, [RETRY_TOPIC], "billing");
    return stretch?.entries ?? 0;
  }
}

async function repeat(read: () => Promise<void>): Promise<never> {
  for (;;) {
    await read();
    await pause(INTERVAL_MS);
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
