import { ServerError } from "@pulsewire/protocol";
import { BrokerError } from "../broker-error.ts";

/** Limits the number of concurrent requests. */
export class RequestLimit {
  readonly #max: () => number;
  #underWay = 0;

  /** @param max Returns the current limit. */
  constructor(max: () => number) {
    this.#max = max;
  }

  get underWay(): number {
    return this.#underWay;
  }

  /** Rejects with `TooManyRequests` at the limit. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.#underWay >= this.#max()) {
      throw new BrokerError(
        ServerError.TooManyRequests,
        `The broker already serves ${this.#underWay} requests of this kind. Try again later`,
      );
    }
    this.#underWay++;
    try {
      return await work();
    } finally {
      this.#underWay--;
    }
  }
}
