import { PulsarAdmin } from "@pulsewire/client/admin";

interface Layout {
  segments: Record<string, { segmentId: number; state: string; hashRange: { start: number } }>;
}

interface Stats {
  /** `host:port` of the broker's web service. */
  controllerBroker?: string;
  subscriptions: Record<string, { consumers?: { consumerName: string; connected: boolean; segmentIds: number[] }[] }>;
}

/** A scalable topic, whose segments only the test changes. */
export class ScalableTopic {
  readonly name: string;
  readonly #path: string;
  #admin: PulsarAdmin;

  private constructor(admin: PulsarAdmin, path: string) {
    this.name = `topic://${path}`;
    this.#path = path;
    this.#admin = admin;
  }

  static async create(adminUrl: string, path: string): Promise<ScalableTopic> {
    const topic = new ScalableTopic(new PulsarAdmin({ serviceUrl: adminUrl }), path);
    // Readers hold no messages. Without retention, a ledger that closes is deleted before a slow reader has finished it.
    const namespace = path.slice(0, path.lastIndexOf("/"));
    const body = { retentionTimeInMinutes: -1, retentionSizeInMB: -1 };
    await topic.#admin.request("POST", `/admin/v2/namespaces/${namespace}/retention`, { body });
    await topic.#request("PUT", "", {});
    await topic.#request("POST", "/autoScalePolicy", { enabled: false });
    return topic;
  }

  /** Returns the ids of the active segments, sorted by their hashes. */
  async active(): Promise<number[]> {
    const { segments } = (await this.#request("GET", "")) as Layout;
    return Object.values(segments)
      .filter(({ state }) => state === "ACTIVE")
      .sort((a, b) => a.hashRange.start - b.hashRange.start)
      .map(({ segmentId }) => segmentId);
  }

  /** Splits the segment in the middle. */
  async split(): Promise<void> {
    const ids = await this.active();
    await this.#request("POST", `/split/${ids[ids.length >> 1]}`);
  }

  /** Merges the first two segments. */
  async merge(): Promise<void> {
    const [first, second] = await this.active();
    await this.#request("POST", `/merge/${first}/${second}`);
  }

  async stats(): Promise<Stats> {
    return (await this.#request("GET", "/stats")) as Stats;
  }

  /** Shuts down the broker that controls the topic. Later requests go to another broker. Resolves with its address. */
  async shutDownController(): Promise<string> {
    const { controllerBroker = "" } = await this.stats();
    const brokers = (await this.#admin.request("GET", "/admin/v2/brokers")) as string[];
    const other = brokers.find((broker) => broker !== controllerBroker);
    if (!brokers.includes(controllerBroker) || other === undefined) {
      throw new Error(`${controllerBroker} is not one of several brokers: ${brokers.join(", ")}`);
    }
    await new PulsarAdmin({ serviceUrl: `http://${controllerBroker}` }).request("POST", "/admin/v2/brokers/shutdown");
    this.#admin = new PulsarAdmin({ serviceUrl: `http://${other}` });
    return controllerBroker;
  }

  #request(method: "GET" | "POST" | "PUT", path: string, body?: unknown): Promise<unknown> {
    return this.#admin.request(method, `/admin/v2/scalable/${this.#path}${path}`, { body });
  }
}
