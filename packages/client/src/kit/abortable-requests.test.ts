import type { ClientRuntime, Logger, ManualClock } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import type { Authentication } from "../auth/authentication.ts";
import { oauth2Authentication } from "../auth/oauth2-authentication.ts";
import { FullClient } from "../client.ts";
import type { PulsarClientOptions } from "../core/client-options.ts";
import { autoClusterFailover } from "../failover/auto-cluster-failover.ts";
import { controlledClusterFailover } from "../failover/controlled-cluster-failover.ts";
import { FakeBroker } from "../testing/fake-broker.ts";
import { memoryRuntime, outcome } from "../testing/fixture.ts";

interface World {
  readonly clock: ManualClock;
  /** The requests that the web service has not answered. */
  readonly unanswered: Request[];
  readonly warnings: string[];
  connect(options: PulsarClientOptions): FullClient;
}

const WEB = "http://web:8080";
const credentials = { client_id: "me", client_secret: "s" };
const ignore = (): void => undefined;

/** Starts a broker, and a web service that stays silent if `answer` returns `undefined`. */
async function start(answer?: (request: Request) => Response | undefined): Promise<World> {
  const { clock, network, runtime } = memoryRuntime();
  const broker = await FakeBroker.start(network);
  const unanswered: Request[] = [];
  const warnings: string[] = [];
  const fetch = async (request: Request): Promise<Response> => {
    const response = answer?.(request);
    if (response === undefined) unanswered.push(request);
    return response ?? Promise.withResolvers<never>().promise;
  };
  await network.listenHttp({ host: "web", port: 8080 }, { fetch });
  await network.listenHttp({ host: "other", port: 8080 }, { fetch });
  const logger: Logger = { debug: ignore, info: ignore, warn: (line) => void warnings.push(line), error: ignore };
  const connect = (options: PulsarClientOptions): FullClient =>
    new FullClient({ ...(!options.serviceUrlProvider && { serviceUrl: broker.url }), logger, ...options }, runtime);
  return { clock, unanswered, warnings, connect };
}

describe("closing a client", () => {
  it.each<[string, () => PulsarClientOptions]>([
    ["lookups and their repetitions", () => ({ serviceUrl: "http://web:8080,other:8080" })],
    ["requests for a token", () => ({ authentication: oauth2Authentication({ issuerUrl: WEB, credentials }) })],
    [
      "probes of other clusters",
      () => ({
        serviceUrlProvider: autoClusterFailover({
          primary: WEB,
          secondaries: ["http://other:8080"],
          checkIntervalMs: 1000,
          failoverDelayMs: 0,
        }),
      }),
    ],
    [
      "requests for a service URL",
      () => ({
        serviceUrlProvider: controlledClusterFailover({
          defaultServiceUrl: WEB,
          urlProvider: WEB,
          checkIntervalMs: 1000,
        }),
      }),
    ],
  ])("aborts %s without a warning", async (_, options) => {
    const { clock, unanswered, warnings, connect } = await start();
    const client = connect(options());
    const calls = [client.subscribe({ topic: "t", subscription: "s" }), client.getPartitionsForTopic("t")].map(outcome);
    await clock.advance(3500);
    const count = unanswered.length;
    expect(count).toBeGreaterThan(0);
    warnings.length = 0;
    await client.close();
    expect(await Promise.all(calls)).toEqual(["AlreadyClosed", "AlreadyClosed"]);
    await clock.settle();
    expect(unanswered.map(({ signal }) => signal.aborted)).toEqual(Array(count).fill(true));
    expect([warnings, clock.pendingTimers]).toEqual([[], 0]);
  });

  it("ends the pause of a lookup after rejected credentials", async () => {
    const { clock, connect } = await start(() => new Response("Authentication required", { status: 401 }));
    const client = connect({ serviceUrl: WEB });
    for (let i = 0; i < 4; i++) expect(await outcome(client.getPartitionsForTopic("t"))).toBe("AuthenticationError");
    const paused = outcome(client.getPartitionsForTopic("t"));
    await clock.settle();
    await client.close();
    expect([await paused, clock.pendingTimers]).toEqual(["AlreadyClosed", 0]);
  });

  it("does not fail another client that waits for the same token", async () => {
    let isSilent = true;
    const { clock, unanswered, warnings, connect } = await start(() =>
      isSilent ? undefined : Response.json({ token_endpoint: `${WEB}/token`, access_token: "t" }),
    );
    const authentication = oauth2Authentication({ issuerUrl: WEB, credentials });
    const first = connect({ authentication });
    await using second = connect({ authentication });
    const calls = [first, second].map((client) => outcome(client.createProducer({ topic: "t" })));
    await clock.settle();
    expect(unanswered).toHaveLength(1);
    isSilent = false;
    await first.close();
    expect([await Promise.all(calls), warnings]).toEqual([["AlreadyClosed", "resolved"], []]);
  });
});

describe("an authentication that keeps its first runtime", () => {
  /** Asks a second web service if the first one fails. */
  function keeping(): Authentication {
    let kept: ClientRuntime | undefined;
    const ask = async (url: string): Promise<string> => (await kept.network.fetch(new Request(url))).text();
    return {
      methodName: "token",
      async authData(_, runtime) {
        kept ??= runtime;
        await undefined;
        return ask(WEB).catch(() => ask("http://other:8080"));
      },
    };
  }

  it("serves later clients after the first one has closed", async () => {
    const { warnings, connect } = await start(() => new Response("token"));
    const authentication = keeping();
    for (let i = 0; i < 3; i++) {
      await using client = connect({ authentication, operationTimeoutMs: 1000 });
      expect(await outcome(client.createProducer({ topic: "t" }))).toBe("resolved");
    }
    expect(warnings).toEqual([]);
  });

  it("leaves no request behind when the first or a later client closes", async () => {
    const { clock, unanswered, connect } = await start();
    const authentication = keeping();
    for (const count of [1, 2]) {
      const client = connect({ authentication });
      const call = outcome(client.createProducer({ topic: "t" }));
      await clock.settle();
      await client.close();
      await clock.settle();
      expect(await call).toBe("AlreadyClosed");
      expect(unanswered.map(({ signal }) => signal.aborted)).toEqual(Array(count).fill(true));
    }
    expect(clock.pendingTimers).toBe(0);
  });
});
