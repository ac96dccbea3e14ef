import type { Connection } from "../../../connection/connection.ts";
import { retrying } from "../../../context/retry.ts";
import { connectionLost, InvalidConfigurationError, toPulsarError } from "../../../errors/errors.ts";
import type { InitialPosition } from "../../options/consumer-options.ts";
import type { AckTracker } from "../acknowledging/ack-tracker.ts";
import type { PartitionScope } from "../wire/partition-scope.ts";
import { findWitness, isRefusal } from "./position-check.ts";
import type { ReadingPlace } from "./reading-place.ts";
import { AT_EARLIEST, type StartPosition, type Witness } from "./start-position.ts";

export interface DurablePlaceParts {
  readonly place: ReadingPlace;
  readonly acks: AckTracker;
  restart(start: StartPosition): void;
}

/** Notices that the consumer of a durable subscription returns to a new topic of the same name. */
export class DurablePlace {
  readonly #scope: PartitionScope;
  readonly #parts: DurablePlaceParts;
  /** The latest attachment. */
  #previous: { readonly connection: Connection; readonly life: number; readonly atMs: number } | undefined;

  constructor(scope: PartitionScope, parts: DurablePlaceParts) {
    this.#scope = scope;
    this.#parts = parts;
  }

  /** Resolves with where the subscription starts if it is missing. */
  async initialPosition(connection: Connection): Promise<InitialPosition> {
    const { options, consumer } = this.#scope;
    const previous = this.#previous;
    if (previous === undefined || options.initialPosition === "Earliest") return options.initialPosition;
    if (previous.life !== consumer.life) return "Earliest";
    if (previous.connection.open) return "Latest";
    return (await this.#isForeign(connection, this.#parts.place.current.witness)) ? "Earliest" : "Latest";
  }

  /**
   * Calls `begin` once acknowledgements are safe. A cluster never repeats an id, but a new connection can lead to another
   * cluster. Rejects with a `PulsarError` if the consumer has to subscribe again.
   */
  async onSubscribed(connection: Connection, begin: () => void): Promise<void> {
    const { context, consumer, topic } = this.#scope;
    const isInDoubt =
      this.#previous?.connection.open === false && (this.#parts.acks.pending || consumer.messages.unsettled > 0);
    // Without an answer, the broker delivers the messages again. That is safer than acknowledging others.
    const ifSilent = (error: unknown): true => {
      if (toPulsarError(error).code === "Timeout") return true;
      throw error;
    };
    if (isInDoubt && (await this.#isForeign(connection, this.#parts.place.current.witness).catch(ifSilent))) {
      this.#parts.restart(AT_EARLIEST);
      throw connectionLost(`${topic}: the topic may have been replaced`);
    }
    this.#previous = { connection, life: consumer.life, atMs: context.runtime.clock.now() };
    begin();
  }

  /** Rejects with `InvalidConfigurationError` for the id of a message that was received from another cluster. */
  async checkSeek({ witness }: StartPosition): Promise<void> {
    const { context, consumer, topic } = this.#scope;
    if (witness === undefined || (consumer.life === 0 && context.pool.losses === 0)) return;
    const isForeign = await retrying(context, async () => {
      await consumer.whenAttached();
      return this.#previous !== undefined && this.#isForeign(this.#previous.connection, witness);
    });
    if (isForeign)
      throw new InvalidConfigurationError(`${topic}: the id belongs to another cluster; seek to a time instead`);
  }

  /** Resolves with whether an entry is known to belong to another topic. Rejects with a `PulsarError`. */
  async #isForeign(connection: Connection, witness: Witness | undefined): Promise<boolean> {
    try {
      return witness !== undefined && (await findWitness(this.#scope, connection, witness)).kind === "replaced";
    } catch (error) {
      if (isRefusal(error)) return false;
      throw error;
    }
  }
}
