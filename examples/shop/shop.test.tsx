// MSW serves the page's URL from a cluster in this process, to which the worker connects too.
import { pulsarHandlers, startTestCluster } from "@pulsewire/server/msw";
import { cleanup, configure, fireEvent, render, screen } from "@testing-library/react";
import { setupServer } from "msw/node";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { startBilling } from "./src/billing.ts";
import { Shop } from "./src/shop.tsx";
import { client } from "./src/streams.ts";
import * as topics from "./src/topics.ts";

vi.setConfig({ testTimeout: 60_000 });
configure({ asyncUtilTimeout: 20_000 });

const t = await startTestCluster({ topics, clock: "virtual", network: "memory" });
const server = setupServer(...pulsarHandlers(t, { webSocketUrl: import.meta.env.PULSEWIRE_WEBSOCKET_URL }));
server.listen({ onUnhandledFrame: "error" });
await startBilling(t.client);

afterEach(cleanup);
afterAll(async () => {
  await client.close();
  server.close();
  await t.close();
});

test("shows the receipt of an order", async () => {
  render(<Shop />);
  fireEvent.click(screen.getByText("Order apples"));
  expect((await screen.findByText("paid 3 €")).textContent).toBe("apples paid 3 €");
});

test("gives up on an order after three attempts", async () => {
  render(<Shop />);
  fireEvent.click(screen.getByText("Order durians"));
  await screen.findByText("durians");
  await t.time.advance(10_000); // Skips the delays of the retries.
  await screen.findByText("failed: durians have no price");
  expect(await t.messages(topics.failedOrders)).toMatchObject([{ properties: { DEAD_LETTER_ATTEMPTS: "3" } }]);
});
