// Joins an application with a style, a backend and a way to wait.
import { setTimeout as sleep } from "node:timers/promises";
import type { ExploredTest } from "@pulsewire/server/testing";
import type { Application } from "./applications.ts";
import { type Backend, MEMORY } from "./backends.ts";
import { FLUSH_MS, type Host, STYLES, type Style } from "./styles.ts";

export interface Variant {
  readonly style: Style;
  readonly backend: Backend;
  readonly waiting: "settle" | "polling";
}

/** Uses no real time, so that its runs repeat exactly. */
export const PLAIN: Variant = { style: STYLES.listener, backend: MEMORY, waiting: "settle" };

const POLL_MS = 5;
/** Number of attempts after which a polling test fails. */
const POLLS_MAX = 300;

export function fits({ needsOwnApi }: Application, style: Style): boolean {
  return needsOwnApi !== true || style !== STYLES["receive loop"];
}

export function usesRealTime({ style, backend }: Variant): boolean {
  return backend.isReal || style === STYLES["timer batch"] || style === STYLES.bufferTime;
}

async function poll(check: () => unknown): Promise<void> {
  for (let polls = 1; ; polls++) {
    try {
      await check();
      return;
    } catch (error) {
      if (polls === POLLS_MAX) throw error;
    }
    await sleep(POLL_MS);
  }
}

export function testOf(application: Application, isRight: boolean, variant: Variant = PLAIN): ExploredTest {
  const { style, backend, waiting } = variant;
  return async (t, { launch, onEnd }) => {
    const journal = backend.table();
    const own: Host = { client: t.client, clientOptions: t.clientOptions, onExit: onEnd };
    const check = await application.start({
      t,
      isRight,
      launch,
      table: () => backend.table(),
      consume: (subscription, handle, host = own) =>
        style(host, subscription, async (message) => {
          if (backend.isReal) await journal.put(message.text);
          await handle(message);
        }),
      pause: async () => (usesRealTime(variant) ? sleep(3 * FLUSH_MS) : undefined),
    });
    if (waiting === "polling") return poll(check);
    await t.settle();
    await check();
  };
}
