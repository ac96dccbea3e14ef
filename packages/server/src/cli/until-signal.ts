import { createNodeRuntime } from "@pulsewire/runtime/node";
import { awaitSignal } from "@pulsewire/tools/terminal/await-signal";
import type { Foreground } from "./command.ts";
import { awaitEndOfNpx } from "./npx.ts";

/** Prints a greeting, and waits until the process receives a signal. */
export function untilSignal(greeting: string): Foreground {
  const interruption = awaitSignal();
  const npx = awaitEndOfNpx(createNodeRuntime().clock);
  console.log(greeting);
  return {
    ended: Promise.race([interruption.received, npx.ended]).then(() => 0),
    [Symbol.dispose]() {
      interruption.ignore();
      npx.ignore();
    },
  };
}
