import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { type AuthenticatedConnection, AuthenticationRound } from "./authentication-round.ts";
import type { AuthenticationOutcome } from "./authenticator.ts";

it.each<[string, AuthenticationOutcome]>([
  ["credentials that expire", { role: "app", expiresAtMs: 1000 }],
  ["a challenge", { challenge: new Uint8Array(1) }],
])("starts no timer if the connection closed before the authenticator answered with %s", async (_, answer) => {
  const events: string[] = [];
  const connection = {
    channel: {},
    client: undefined,
    send: () => events.push("send"),
    reject: () => events.push("fail"),
  } as unknown as AuthenticatedConnection;
  const clock = new ManualClock();
  const outcome = Promise.withResolvers<AuthenticationOutcome>();
  const round = new AuthenticationRound(connection, { authenticate: () => outcome.promise }, clock, 1000);
  const judged = round.judge({ method: "token", data: new Uint8Array(0) });
  round.stop();
  outcome.resolve(answer);
  await expect(judged).rejects.toThrow("the connection closed during authentication");
  await clock.advance(100_000);
  expect(events).toEqual([]);
});

it("rejects refreshed credentials that list other roles", async () => {
  const lists = [["a", "b"], ["b", "a"], ["a"]];
  const authenticator = { authenticate: async () => ({ role: "app", roles: lists.shift() }) };
  const round = new AuthenticationRound(
    { channel: {} } as AuthenticatedConnection,
    authenticator,
    new ManualClock(),
    1000,
  );
  const judge = (): Promise<unknown> => round.judge({ method: "token", data: new Uint8Array(0) });
  expect([await judge(), await judge()]).toEqual(["app", "app"]);
  await expect(judge()).rejects.toThrow("different role");
});
