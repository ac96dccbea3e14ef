import type { Namespace, SetUp } from "../broker.ts";
import type { Trait } from "../differences.ts";
import type { Scene } from "../scene.ts";

/** What a scenario knows of the way to consume and of the broker. It cannot tell a real broker from its profile. */
export interface Circumstances extends SetUp {
  has(trait: Trait): boolean;
}

/** One promise. The scene's topic exists when it starts, and `Scene.finish` follows it. */
export interface Scenario<Given = Circumstances> {
  readonly name: string;
  readonly partitions?: number;
  readonly namespace?: Namespace;
  /** The ways in that wait for a periodic check or a long delay. On our server, they get a virtual clock. */
  readonly slowWays?: readonly string[];
  /** Whether it also runs through the ways that only add an order to another one. */
  readonly dependsOnOrder?: boolean;
  /** Why Pulsar's own WebSocket service breaks this promise. It runs none of our code, so the case is left out there. */
  readonly faultOfPulsarsWebSocket?: string;
  /** Default: always. */
  applies?(given: Given): boolean;
  play(scene: Scene, given: Given): Promise<void>;
}

export const FAILURE = "the database is down";

export function failIf(condition: boolean): void {
  if (condition) throw new Error(FAILURE);
}
