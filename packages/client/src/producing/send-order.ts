/** Keeps messages in order while some of them wait for a request, such as the registration of a schema. */
export class SendOrder {
  /** Resolves when the last waiting message has been sent. */
  #turn: Promise<void> | undefined;

  /**
   * Resolves once all waiting messages have been sent or rejected. `undefined` if no message is waiting. Never rejects.
   */
  get waiting(): Promise<void> | undefined {
    return this.#turn;
  }

  /**
   * Waits for earlier messages and then for `prepare`, and sends the message. Rejects with the error of `prepare` or
   * `send`. A failure does not affect later messages.
   */
  async send<R>(prepare: () => Promise<void> | undefined, send: () => Promise<R>): Promise<R> {
    const started = this.#inTurn(prepare, send);
    const done = (): void => {
      if (this.#turn === turn) this.#turn = undefined;
    };
    const turn: Promise<void> = started.then(done, done);
    this.#turn = turn;
    return (await started).sent;
  }

  /** Returns the promise of `send` inside an object, so that later messages do not wait until this one is stored. */
  async #inTurn<R>(
    prepare: () => Promise<void> | undefined,
    send: () => Promise<R>,
  ): Promise<{ readonly sent: Promise<R> }> {
    if (this.#turn !== undefined) await this.#turn;
    const prepared = prepare();
    if (prepared !== undefined) await prepared;
    return { sent: send() };
  }
}
