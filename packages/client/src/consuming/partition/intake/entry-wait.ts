import { Backoff, pause } from "@pulsewire/runtime";
import { outageOf } from "../../../errors/outage.ts";
import { codeMissing } from "../../../kit/loaded.ts";
import { LASTING_MS } from "../../../observability/stalls.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";

/** The number of failed downloads after which a stream gives up. */
const CODE_TRIES = 3;

const NEEDS = {
  decryption: {
    what: "its cryptoKeyReader, which should throw a FinalError if the key does not exist",
    initialMs: 100,
    maxMs: 10_000,
  },
  schema: { what: "the schema registry", initialMs: 100, maxMs: 10_000 },
  codec: { what: "the code for a compression type", initialMs: 2000, maxMs: 2000 },
} as const;

/** Something that an entry needs before it can be opened. */
interface Need<T> {
  readonly kind: keyof typeof NEEDS;
  readonly first: Promise<T>;
  again(): T | Promise<T>;
  mayRecover(error: unknown, tries: number): boolean | Promise<boolean>;
}

/**
 * Waits for what the next entry of a partition needs, and says so. Later entries wait too. Otherwise, they would pass a
 * message of their key, and a reader or a cumulative acknowledgement would skip it.
 */
export class EntryWait {
  readonly #scope: PartitionScope;
  #need: object | undefined;

  constructor(scope: PartitionScope) {
    this.#scope = scope;
  }

  /** Resolves with the first success. Rejects with the latest error if that cannot recover, or after `clear`. */
  async until<T>(need: Need<T>): Promise<T> {
    const { context, topic, options } = this.#scope;
    const { stalls, runtime } = context;
    const { kind } = need;
    const { subscription } = options;
    const about = {
      kind,
      topic,
      subscription,
      reason: `the consumer of ${subscription} waits for ${NEEDS[kind].what}`,
    };
    const backoff = new Backoff(runtime.random, NEEDS[kind]);
    stalls.after(LASTING_MS, need, () => stalls.report(need, { ...about, ageMs: LASTING_MS }));
    this.#need = need;
    try {
      for (let tries = 1; ; tries++) {
        try {
          return await (tries === 1 ? need.first : need.again());
        } catch (error) {
          if (!(await need.mayRecover(error, tries)) || this.#need !== need) throw error;
          stalls.report(need, { ...about, error });
          if (kind === "codec" && tries >= CODE_TRIES) this.#scope.sink.onCodeMissing(codeMissing(error));
          await pause(runtime.clock, outageOf(error)?.retryAfterMs ?? backoff.nextMs());
          if (this.#need !== need) throw error;
        }
      }
    } finally {
      stalls.resolve(need);
      if (this.#need === need) this.#need = undefined;
    }
  }

  clear(): void {
    if (this.#need !== undefined) this.#scope.context.stalls.forget(this.#need);
    this.#need = undefined;
  }
}
