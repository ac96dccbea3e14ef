import type { Random } from "@pulsewire/runtime";
import type { Simulation } from "@pulsewire/simulator";
import { NEVER } from "../workers/worker-history.ts";
import type { ClientHistory, Incident } from "./client-history.ts";
import type { ClientPlan } from "./client-plan.ts";
import { TokenIssuer } from "./token-issuer.ts";

/** The wall clock at the start of a run. */
export const EPOCH_MS = 1_700_000_000_000;

type Scope = Pick<Incident, "application" | "cluster" | "topic">;

/** What the applications, the clusters and the faults of a run share. */
export class ClientWorld {
  readonly simulation: Simulation;
  readonly plan: ClientPlan;
  readonly history: ClientHistory;
  readonly issuer: TokenIssuer = new TokenIssuer();
  /** No fault starts after `faults`, and nothing is sent after `recovery`. */
  phase: "faults" | "recovery" | "quiet" = "faults";

  constructor(simulation: Simulation, plan: ClientPlan) {
    this.simulation = simulation;
    this.plan = plan;
    this.history = { plan, applications: [], lives: [], incidents: [], notes: [] };
  }

  get nowMs(): number {
    return this.simulation.elapsedMs;
  }

  get isActive(): boolean {
    return this.phase !== "quiet";
  }

  /** Returns a random pause. Pauses are longer during the recovery, which can take minutes. */
  pauseMs(random: Random, averageMs: number): number {
    return random.float() * 2 * averageMs * (this.phase === "faults" ? 1 : 4);
  }

  /** Records an incident that starts now. */
  note(what: string, effect: Incident["effect"], scope: Scope, durationMs = 0): Incident {
    const incident = { what, effect, ...scope, fromMs: this.nowMs, untilMs: this.nowMs + durationMs };
    this.history.incidents.push(incident);
    this.simulation.trace.note("workload", `* ${Object.values(scope).join(" ")} ${what}`);
    return incident;
  }

  /** Records an incident that lasts as long as `work`. */
  async during(what: string, effect: Incident["effect"], scope: Scope, work: () => Promise<unknown>): Promise<void> {
    const incident = this.note(what, effect, scope, NEVER);
    try {
      await work();
    } finally {
      incident.untilMs = this.nowMs;
    }
  }
}
