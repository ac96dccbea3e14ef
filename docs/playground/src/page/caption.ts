import type { Demo } from "../demo/demo.ts";
import { obstacleOf, type Story } from "../demo/stories.ts";
import { byId, fill } from "./elements.ts";

/** The title of each guide, and its path below `guides`. */
const GUIDES = {
  Faults: "faults",
  "Failing brokers": "faults#brokers",
  "Failing bookies": "faults#bookies",
  "Several workers": "consuming#several-workers",
  "Subscription types": "consuming#subscription-types",
  "Dead letters": "services#dead-letters-dlq",
  Deduplication: "sending#deduplication",
  "The web console": "console#messages",
} as const;

export type Guide = keyof typeof GUIDES;

const NO_BROKER = "No broker is left to own the topic, so no order moves.";

/** The text below the diagram: what the latest action has caused, and what keeps the orders waiting. */
export class Caption {
  readonly #demo: Demo;
  #story: Story = () =>
    "A broker routes the orders, and bookies store them. Click a broker, a bookie or a worker to kill it.";

  constructor(demo: Demo) {
    this.#demo = demo;
  }

  /** Runs an action, and tells its story until the next action begins. */
  async tell(guide: Guide, act: () => Story | Promise<Story>): Promise<void> {
    const waiting: Story = () => "Waiting for the cluster …";
    this.#story = waiting;
    fill("guide", guide);
    byId("guide").setAttribute("href", `../guides/${GUIDES[guide]}`);
    const story = await (async () => act())().catch((error: Error) => () => error.message);
    if (this.#story === waiting) this.#story = story;
  }

  /** Call this together with the diagram's `refresh`, so that both show the same moment. */
  refresh(): void {
    fill("problem", obstacleOf(this.#demo));
    // Every story relies on what a broker reports.
    fill("story", this.#demo.brokers.living === 0 ? NO_BROKER : this.#story());
  }
}
