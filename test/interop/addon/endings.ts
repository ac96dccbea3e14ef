// Programs that leave something open. Each runs in a process of its own, to show whether that process ends.
import type { Scene } from "./scene.ts";

export interface Ending {
  /** Whether the process ends by itself. */
  readonly exits: boolean;
  run(s: Scene): Promise<unknown>;
}

const data = Buffer.from("x");
const listener = (): void => undefined;

export const ENDINGS: Readonly<Record<string, Ending>> = {
  "an open producer and consumer": {
    exits: true,
    async run(s) {
      const consumer = await s.consumer();
      await (await s.producer()).send({ data });
      await consumer.acknowledge(await consumer.receive());
    },
  },
  "a closed listener": { exits: true, run: async (s) => (await s.consumer({ listener })).close() },
  "an open listener": { exits: false, run: (s) => s.consumer({ listener }) },
  "an open listener of a reader": { exits: false, run: (s) => s.reader({ listener }) },
  "a pending receive": { exits: false, run: async (s) => void (await s.consumer()).receive() },
  "a pending send": {
    exits: false,
    run: async (s) =>
      void (await s.producer({ batchingEnabled: true, batchingMaxPublishDelayMs: 60_000 })).send({ data }),
  },
};
