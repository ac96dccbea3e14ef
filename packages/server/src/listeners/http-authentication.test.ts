import { expect, it } from "vitest";
import { createTestRuntime } from "../broker/connection/protocol-client-fixture.ts";
import { parseSettings } from "../broker/settings/broker-settings.ts";
import { authenticatedClient } from "./http-authentication.ts";

it.each([
  [{}, "Authentication required: unknown client"],
  [{ authorization: "Bearer x" }, "unknown client"],
])("says that authentication is required only if the headers %o lack credentials", async (headers, reason) => {
  const authenticator = { authenticate: () => Promise.reject(new Error("unknown client")) };
  const broker = { authenticator, settings: parseSettings(), clock: createTestRuntime().clock };
  const peer = { remoteAddress: "127.0.0.1:1", peerCertificate: undefined };
  const response = (await authenticatedClient(broker, new Headers(headers), peer)) as Response;
  expect([response.status, await response.json()]).toEqual([401, { reason }]);
});
