import type { Socket } from "node:net";
import { TcpRelay } from "../support/tcp-relay.ts";

/** A `silent` link accepts connections, and passes nothing. They stay dead afterwards, as behind a NAT that has restarted. */
export type Outage = "refused" | "reset" | "silent";

/** The network between a client and a server on this machine. */
export interface Link extends Disposable {
  readonly url: string;
  fail(outage: Outage): void;
  heal(): void;
}

/** @param delayMs The delay in each direction. */
export async function openLink(serviceUrl: string, delayMs = 0): Promise<Link> {
  const pass = (from: Socket, to: Socket): Socket =>
    from.on("data", (bytes) => (delayMs > 0 ? setTimeout(() => to.write(bytes), delayMs) : to.write(bytes)));
  const relay = await TcpRelay.open(serviceUrl, {
    join(client, broker) {
      pass(client, broker).on("close", () => broker.destroy());
      pass(broker, client);
    },
  });
  return {
    url: relay.url,
    fail(outage) {
      if (outage === "refused") return relay.close();
      relay.intercept = (client) => (outage === "reset" ? client.resetAndDestroy() : client.resume());
      if (outage === "reset") relay.cut();
      else for (const broker of relay.far) broker.destroy();
    },
    heal() {
      if (relay.intercept === undefined) void relay.listen();
      relay.intercept = undefined;
    },
    [Symbol.dispose]: () => relay.close(),
  };
}
