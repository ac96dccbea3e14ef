import type { Random } from "../random.ts";
import type { ClientRuntime } from "../runtime.ts";
import { webClock } from "./web-clock.ts";
import { createWebCodec } from "./web-codec.ts";
import { webNetwork } from "./web-network.ts";
import { webPage } from "./web-page.ts";

export { createWebEncryption } from "./web-encryption.ts";

const webRandom: Random = {
  float: () => Math.random(),
  integer: (below: number) => Math.floor(Math.random() * below),
  bytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
  fork: () => webRandom,
};

/** Creates the runtime for browser pages and workers. Only workerd can connect without WebSocket. */
export function createWebRuntime(): ClientRuntime {
  return {
    clock: { ...webClock },
    consumers: new Set(),
    random: webRandom,
    network: webNetwork,
    codec: createWebCodec(),
    page: webPage(),
  };
}
