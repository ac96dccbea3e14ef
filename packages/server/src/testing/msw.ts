/**
 * MSW handlers that serve an application's own URLs from a cluster in the test. Install `msw` to use this module.
 *
 * @module @pulsewire/server/msw
 */

import { mockSockets } from "@pulsewire/runtime";
import { isWebSocketIntercepted } from "@pulsewire/runtime/node";
import { createWebRuntime } from "@pulsewire/runtime/web";
import { type HttpHandler, matchRequestUrl, type WebSocketHandler } from "msw";
import { WebSocket as NodeWebSocket } from "ws";
import { urlsIn } from "../cluster/url-list.ts";
import {
  pulsarHandlers as handlersOf,
  type PulsarHandlersOptions,
  RELAY_HEADER,
  socketSpellings,
} from "./msw-handlers.ts";
import type { TestCluster } from "./test-cluster.ts";

export type { PulsarHandlersOptions } from "./msw-handlers.ts";
export { pageRuntime } from "./page-runtime.ts";
export { startTestCluster } from "./start-test-cluster.ts";
export type { TestCluster, TestClusterOptions } from "./test-cluster.ts";

/**
 * Returns msw handlers that serve an application's WebSocket and REST URLs from a cluster. With `network: "memory"`,
 * the cluster opens no ports.
 *
 * While msw listens, clients in Node reach these URLs through the global `WebSocket`, which msw intercepts. Node 20 does
 * not have one, so this function defines it.
 *
 * @example
 * const t = await startTestCluster({ network: "memory" });
 * const server = setupServer(...pulsarHandlers(t, { webSocketUrl: "wss://pulsar.example.com/ws/binary" }));
 */
export function pulsarHandlers(
  cluster: TestCluster,
  options: PulsarHandlersOptions = {},
): (HttpHandler | WebSocketHandler)[] {
  globalThis.WebSocket ??= NodeWebSocket as unknown as typeof globalThis.WebSocket;
  const handlers = handlersOf(cluster, options);
  for (const url of urlsIn(options.webSocketUrl ?? cluster.webSocketUrl).flatMap(socketSpellings)) leadToMsw(url);
  return handlers;
}

/** Applies to each connection, because an application can create its client before the test has created handlers. */
function leadToMsw(url: string): void {
  mockSockets(url, (address, options) => {
    if (!isWebSocketIntercepted() || address.headers?.[RELAY_HEADER] !== undefined) return undefined;
    if (!matchRequestUrl(new URL(address.url), url).matches) return undefined;
    return createWebRuntime().network.connect(address, options);
  });
}
