import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";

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
  const near = new Set<Socket>();
  const far = new Set<Socket>();
  let current: Outage | undefined;
  const keep = (sockets: Set<Socket>, socket: Socket): Socket => {
    sockets.add(socket);
    return socket
      .setNoDelay()
      .on("error", () => socket.destroy())
      .on("close", () => sockets.delete(socket));
  };
  const relay = (from: Socket, to: Socket): Socket =>
    from.on("data", (bytes) => (delayMs > 0 ? setTimeout(() => to.write(bytes), delayMs) : to.write(bytes)));
  const server = createServer((client) => {
    keep(near, client).resume();
    if (current === "reset") client.resetAndDestroy();
    if (current !== undefined) return;
    const broker = keep(far, connect(Number(new URL(serviceUrl).port), "127.0.0.1"));
    relay(client, broker).on("close", () => broker.destroy());
    relay(broker, client);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const fail = (outage: Outage): void => {
    current = outage;
    for (const socket of outage === "silent" ? far : [...near, ...far]) socket.destroy();
    if (outage === "refused") server.close();
  };
  return {
    url: `pulsar://127.0.0.1:${port}`,
    fail,
    heal() {
      if (current === "refused") server.listen(port, "127.0.0.1");
      current = undefined;
    },
    [Symbol.dispose]: () => fail("refused"),
  };
}
