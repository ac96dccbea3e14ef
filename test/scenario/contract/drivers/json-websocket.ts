import { once } from "node:events";
import { WebSocket } from "ws";
import { type Driver, SUBSCRIPTION } from "./driver.ts";

/** On a real broker, this uses Pulsar's own WebSocket service, and so compares it with ours. */
export const jsonWebSocket: Driver = async ({ broker, topic, type, retryMs, maxRedeliverCount, handle, report }) => {
  const query = new URLSearchParams({
    ...(type && { subscriptionType: type }),
    negativeAckRedeliveryDelay: `${retryMs}`,
    ...(maxRedeliverCount !== undefined && { maxRedeliverCount: `${maxRedeliverCount}` }),
  });
  const path = `/ws/v2/consumer/${topic.name.replace("://", "/")}/${SUBSCRIPTION}`;
  const socket = new WebSocket(`${broker.adminUrl.replace("http", "ws")}${path}?${query}`);
  const closed = new Promise((resolve) => socket.on("close", (_code, reason) => resolve(report(reason))));
  let working = Promise.resolve();
  socket.on("message", (data) => {
    const { messageId, payload, key, properties } = JSON.parse(String(data));
    working = working
      .then(async () => {
        if (socket.readyState === WebSocket.OPEN) await handle({ text: atob(payload), key, properties });
      })
      .then(
        () => socket.send(JSON.stringify({ messageId })),
        () => socket.send(JSON.stringify({ type: "negativeAcknowledge", messageId })),
      );
  });
  await once(socket, "open");
  return {
    stop() {
      socket.close();
      return closed;
    },
  };
};
