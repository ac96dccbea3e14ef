import type { Clock, Timer } from "@pulsewire/runtime";
import { createLogUpdate } from "log-update";
import { printable } from "../printable.ts";
import { isTerminal } from "./colors.ts";

/** Time between two updates on a terminal, and between two lines in a log, in ms. */
const [TERMINAL_MS, LOG_MS] = [200, 10_000];

/**
 * Shows on standard error how far a command is: on a terminal in one line that disappears at the end, and elsewhere in
 * a line every ten seconds. A quick command shows nothing.
 *
 * @example
 * using progress = new Progress(clock, () => `Sent ${count} messages`);
 */
export class Progress implements Disposable {
  readonly #redraw: ReturnType<typeof createLogUpdate> | undefined;
  #timer: Timer;

  /** @param describe Called for each update, so that the work itself only has to count. An empty text shows nothing. */
  constructor(clock: Clock, describe: () => string, stream: NodeJS.WriteStream = process.stderr) {
    // The cursor stays visible, so that nothing has to be restored after a signal.
    this.#redraw = isTerminal(stream) ? createLogUpdate(stream, { showCursor: true }) : undefined;
    const periodMs = this.#redraw === undefined ? LOG_MS : TERMINAL_MS;
    const update = (): void => {
      const text = printable(describe());
      if (text === "") this.clear();
      else if (this.#redraw === undefined) stream.write(`${text}\n`);
      else this.#redraw(text);
      this.#timer = clock.setTimer(periodMs, update);
    };
    this.#timer = clock.setTimer(periodMs, update);
  }

  /** Removes the line until the next update. Call it before other output. */
  clear(): void {
    this.#redraw?.clear();
  }

  [Symbol.dispose](): void {
    this.#timer.cancel();
    this.clear();
  }
}
