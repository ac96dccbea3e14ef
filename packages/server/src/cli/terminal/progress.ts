import type { Clock, Timer } from "@pulsewire/runtime";
import { createLogUpdate } from "log-update";
import { printable } from "../printable.ts";
import { isTerminal } from "./colors.ts";

/** Time between two updates on a terminal, and between two lines in a log, in ms. */
const [TERMINAL_MS, LOG_MS] = [200, 10_000];

/** Shows a state on standard error: on a terminal in place of the previous one, and elsewhere when it changes. */
export class StatusLine {
  readonly #stream: NodeJS.WriteStream;
  readonly #redraw: ReturnType<typeof createLogUpdate> | undefined;
  #shown = "";

  constructor(stream: NodeJS.WriteStream = process.stderr) {
    this.#stream = stream;
    // The cursor stays visible, so that nothing has to be restored after a signal.
    this.#redraw = isTerminal(stream) ? createLogUpdate(stream, { showCursor: true }) : undefined;
  }

  show(...lines: readonly string[]): void {
    const text = lines.map(printable).join("\n");
    if (text === "") this.clear();
    else if (this.#redraw !== undefined) this.#redraw(text);
    else if (text !== this.#shown) this.#stream.write(`${text}\n`);
    this.#shown = text;
  }

  /** Removes the state from a terminal. Call it before other output. */
  clear(): void {
    this.#redraw?.clear();
  }
}

/**
 * Shows on standard error how far a command is: on a terminal in one line that disappears at the end, and elsewhere in
 * a line every ten seconds. A quick command shows nothing.
 *
 * @example
 * using progress = new Progress(clock, () => `Sent ${count} messages`);
 */
export class Progress implements Disposable {
  readonly #status: StatusLine;
  #timer: Timer;

  /** @param describe Called for each update, so that the work itself only has to count. An empty text shows nothing. */
  constructor(clock: Clock, describe: () => string, stream: NodeJS.WriteStream = process.stderr) {
    this.#status = new StatusLine(stream);
    const periodMs = isTerminal(stream) ? TERMINAL_MS : LOG_MS;
    const update = (): void => {
      this.#status.show(describe());
      this.#timer = clock.setTimer(periodMs, update);
    };
    this.#timer = clock.setTimer(periodMs, update);
  }

  /** Removes the line until the next update. Call it before other output. */
  clear(): void {
    this.#status.clear();
  }

  [Symbol.dispose](): void {
    this.#timer.cancel();
    this.clear();
  }
}
