import { type MessageId, PulsarClient } from "@pulsewire/client";
import { expect, it } from "vitest";
import { runServer } from "./run-server.ts";

it.each([[[]], [["--clusters", "east,west"]]])(
  "accepts no client before its seed is stored, with %j",
  async (flags) => {
    const statusAt = async ({ adminUrl }) => (await fetch(`${adminUrl}/admin/v2/clusters`)).status;
    const seen = [];
    let client: PulsarClient;
    let sent: Promise<MessageId>;
    const code = await runServer({
      args: ["--port", "0", "--http-port", "0", ...flags],
      env: {},
      async seed(cluster) {
        client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
        sent = client.send("orders", "early");
        seen.push(await statusAt(cluster));
        const socket = new WebSocket(cluster.webSocketUrl);
        await new Promise((resolve) => socket.addEventListener("close", resolve));
        await cluster.seed([{ topic: "orders", partitions: 3 }], { skipExisting: true });
      },
      async afterSeed(cluster) {
        seen.push(await statusAt(cluster), (await sent).partition >= 0);
        await client.close();
      },
      foreground: () => ({ ended: Promise.resolve(0), [Symbol.dispose]: () => undefined }),
    });
    expect([code, ...seen]).toEqual([0, 503, 200, true]);
  },
);
