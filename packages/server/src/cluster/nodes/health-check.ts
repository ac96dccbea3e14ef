import type { Clock, Timer } from "@pulsewire/runtime";
import type { BookKeeperClient } from "../../bookkeeper/index.ts";
import type { BrokerSettings } from "../../broker/settings/broker-settings.ts";
import { StorageProbe } from "../../managed-ledger/storage-probe.ts";

const LIMIT_MS = 5000;
/** Time after which a probe counts as late, in ms. */
const LATE_MS = 200;
/** The limits are counted in such steps. A stopped virtual clock still runs them, and a jump or a stall uses only one. */
const STEP_MS = 100;

interface Attempt {
  readonly problem: Promise<string | undefined>;
  readonly late: Promise<void>;
}

/** Tries whether a broker can store and read a message. */
export class HealthCheck {
  readonly #clock: Clock;
  readonly #bookkeeper: BookKeeperClient;
  readonly #settings: BrokerSettings;
  /** The attempt that checks share. They do not join a late one, whose requests a past failure may have lost. */
  #shared: Attempt | undefined;
  #attempts = 0;
  #latest: { readonly number: number; readonly problem: string | undefined } = { number: 0, problem: undefined };

  constructor(clock: Clock, bookkeeper: BookKeeperClient, settings: BrokerSettings) {
    this.#clock = clock;
    this.#bookkeeper = bookkeeper;
    this.#settings = settings;
  }

  /** Returns why the broker cannot store and read a message, or `undefined` if it can. */
  problem(): Promise<string | undefined> {
    this.#shared ??= this.#attempt();
    return this.#shared.problem;
  }

  /** Checks as `problem` does, but returns the previous result if the probe is late. Metrics must arrive in an outage. */
  async recentProblem(): Promise<string | undefined> {
    this.#shared ??= this.#attempt();
    await Promise.race([this.#shared.problem, this.#shared.late]);
    return this.#latest.problem;
  }

  #attempt(): Attempt {
    const number = ++this.#attempts;
    const probe = new StorageProbe(this.#bookkeeper);
    const late = Promise.withResolvers<void>();
    const expired = Promise.withResolvers<string>();
    let timer: Timer | undefined;
    const wait = (waitedMs: number): void => {
      if (waitedMs === LATE_MS) {
        this.#shared = undefined;
        late.resolve();
      }
      if (waitedMs === LIMIT_MS) expired.resolve(`${probe.obstacle} within ${LIMIT_MS / 1000} s`);
      else timer = this.#clock.setTimer(STEP_MS, () => wait(waitedMs + STEP_MS), { recurring: true });
    };
    wait(0);
    const problem = Promise.race([this.#run(probe), expired.promise]).then((found) => {
      timer?.cancel();
      probe.abandon();
      if (number === this.#attempts) this.#shared = undefined;
      if (number > this.#latest.number) this.#latest = { number, problem: found };
      return found;
    });
    return { problem, late: late.promise };
  }

  async #run(probe: StorageProbe): Promise<string | undefined> {
    try {
      await probe.run({
        ensembleSize: this.#settings.managedLedgerDefaultEnsembleSize,
        writeQuorum: this.#settings.managedLedgerDefaultWriteQuorum,
        ackQuorum: this.#settings.managedLedgerDefaultAckQuorum,
      });
      return undefined;
    } catch (error) {
      return `cannot store and read a message: ${(error as Error).message}`;
    }
  }
}
