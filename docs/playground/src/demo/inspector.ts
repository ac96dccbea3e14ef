import { defineTopic, MessageId, type Reader, type Schema } from "@pulsewire/client";
import type { InternalStats, TopicStats } from "@pulsewire/client/admin";
import type { TestCluster } from "@pulsewire/server/msw";
import { type Cluster, opennessIn, stretchesOf } from "web-console-letters";
import type { ClusterLink } from "../cluster-link.ts";
import { shop } from "../shop.ts";
import type { Order } from "./contract.ts";
import type { Journeys } from "./journeys.ts";
import { pause } from "./pause.ts";
import { type Placement, placementIn } from "./placement.ts";
import type { OrderMessage, Position, Progress, Tally, Way } from "./tally.ts";

const TOPICS: Readonly<Record<Way, string>> = { orders: "orders", retries: "orders-billing-RETRY" };
const INTERVAL_MS = 500;
const ANSWER_MS_MAX = 1500;

const schema = shop.topics.orders.schema as Schema<Order>;
const deadLetters = defineTopic("orders-billing-DLQ", { schema });

type InspectedCluster = Cluster & Pick<TestCluster, "messages">;

interface Letter {
  readonly messageId: MessageId;
  readonly publishTime: number;
  /** Undefined for a letter that is not an order. */
  readonly orderId: number | undefined;
}

/** Keeps asking the cluster where the topic and the orders are, and tells the tally and the journeys. */
export class Inspector {
  /** Called when the visitor has returned or corrected the letter of an order. */
  onReturn: (orderId: number) => void = () => undefined;
  readonly #cluster: InspectedCluster;
  readonly #link: ClusterLink;
  readonly #tally: Tally;
  readonly #journeys: Journeys;
  #reader: Reader<Order> | undefined;
  /** The dead letters that were open at the last look. */
  #openLetters: Letter[] = [];
  #placement: Placement | undefined;
  /** Whether the answer that is on its way was requested before `forgetPlacement`. */
  #isReadOutdated = false;

  constructor(cluster: InspectedCluster, link: ClusterLink, tally: Tally, journeys: Journeys) {
    this.#cluster = cluster;
    this.#link = link;
    this.#tally = tally;
    this.#journeys = journeys;
  }

  /** Undefined while no broker answers for the topic. */
  get placement(): Placement | undefined {
    return this.#placement;
  }

  /** The number of dead letters that are neither returned nor dismissed, including those that the shop has not sent. */
  get openLetters(): number {
    return this.#openLetters.length;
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
    const check = (): Promise<void> =>
      this.#tally.check(
        (way) => this.#readProgress(way),
        () => this.#readLetters(),
      );
    void repeat(() => check().catch(() => undefined));
  }

  async #readPlacement(): Promise<Placement> {
    const stats = await this.#get<TopicStats>("orders/stats");
    return placementIn(stats, await this.#get("orders/internalStats?metadata=true"));
  }

  async #readProgress(way: Way): Promise<Progress> {
    // A visitor can delete the topic, and with it the orders.
    const deleted = { lastConfirmedEntry: "-1:-1", cursors: {} };
    const path = `${TOPICS[way]}/internalStats`;
    const { lastConfirmedEntry, cursors } = await this.#get<Pick<InternalStats, "lastConfirmedEntry" | "cursors">>(
      path,
      deleted,
    );
    return {
      lastEntry: positionIn(lastConfirmedEntry),
      finishedUpTo: cursors.billing && positionIn(cursors.billing.markDeletePosition),
    };
  }

  async #get<T>(resource: string, ifMissing?: T): Promise<T> {
    const response = await this.#link.fetch(`/admin/v2/persistent/public/default/${resource}`);
    if (response.status === 404 && ifMissing !== undefined) return ifMissing;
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
      const orderId = this.#orderIdOf(letter);
      this.#openLetters.push({ messageId: letter.messageId, publishTime: letter.publishTime, orderId });
      if (orderId === undefined) continue;
      this.#tally.deadLettered(letter);
      this.#journeys.deadLettered(orderId);
    }
    if (this.#openLetters.length === 0) return;
    const [stretch] = await stretchesOf(this.#cluster, [this.#reader.topic]);
    const isOpen = opennessIn(stretch);
    const closed = this.#openLetters.filter(({ messageId }) => !isOpen(messageId));
    if (closed.length > 0) await this.#close(closed);
  }

  /** The console stores the copy of a returned letter before it closes the letter. A dismissed letter has no copy. */
  async #close(letters: readonly Letter[]): Promise<void> {
    const stored = [...(await this.#storedIn("orders")), ...(await this.#storedIn("retries"))];
    this.#openLetters = this.#openLetters.filter((letter) => !letters.includes(letter));
    for (const { orderId, publishTime } of letters) {
      if (orderId === undefined || this.#openLetters.some((open) => open.orderId === orderId)) continue;
      const copy = stored.findLast((one) => one.orderId === orderId && one.publishTime >= publishTime);
      this.#tally.closed(orderId, copy && { way: copy.way, position: copy.messageId });
      if (copy !== undefined && orderId >= 1 && orderId <= this.#tally.counts.sent) this.onReturn(orderId);
    }
  }

  async #storedIn(way: Way): Promise<(Letter & { way: Way })[]> {
    const messages = await this.#cluster.messages(defineTopic(TOPICS[way], { schema }));
    return messages.map((one) => ({
      way,
      messageId: one.messageId,
      publishTime: one.publishTime,
      orderId: this.#orderIdOf(one),
    }));
  }

  #orderIdOf(message: OrderMessage): number | undefined {
    try {
      return this.#tally.idOf(message);
    } catch {
      // A visitor has sent something that is not an order.
      return undefined;
    }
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
