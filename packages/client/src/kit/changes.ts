/** Wakes the code that waits for a condition. A change costs nothing while no code waits. */
export class Changes {
  #next: PromiseWithResolvers<void> | undefined;

  notify(): void {
    if (this.#next === undefined) return;
    this.#next.resolve();
    this.#next = undefined;
  }

  /** Resolves after the next change. */
  next(): Promise<void> {
    this.#next ??= Promise.withResolvers();
    return this.#next.promise;
  }

  /** Resolves once a condition holds. Checks it once for all changes that happen together. */
  async until(condition: () => boolean): Promise<void> {
    while (!condition()) await this.next();
  }
}
