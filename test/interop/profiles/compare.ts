import { COMMAND_NAMES } from "@pulsewire/protocol";
import { startCluster } from "@pulsewire/server";
import { startClusters } from "@pulsewire/server/regions";
import { describe, expect, it } from "vitest";
import { OPERATIONS } from "../../../packages/server/src/admin/operation-table.ts";
import { COMMANDS } from "../../../packages/server/src/broker/connection/command-table.ts";
import { hasRoute, profileOf } from "../../../packages/server/src/broker/settings/profiles.ts";
import { resolveOptions } from "../../../packages/server/src/cluster/options/resolved-options.ts";
import { type ServerAddress, startOurServer } from "../../support/process.ts";
import type { Version } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { testClient } from "../client/cases.ts";
import { startVersion } from "../versions/start-version.ts";
import { APPLICATION_OBSERVATIONS } from "./application-observations.ts";
import { BATCH_OBSERVATIONS } from "./batch-observations.ts";
import { factsOf } from "./facts.ts";
import { OBSERVATIONS, Subject } from "./observations.ts";
import { OVERLAP_OBSERVATIONS } from "./overlap-observations.ts";
import type { StrictSuite } from "./strict-observations.ts";

/** The settings whose default stays ours with a profile. */
const OWN_DEFAULTS = new Set([
  // These protect the machine.
  "brokerMaxConnections",
  "maxActiveTransactionsPerCoordinator",
  "maxMessagePublishBufferSizeInMB",
  "managedLedgerCacheSizeMB",
  // These have the same effect with another value.
  "brokerDeleteInactiveTopicsMaxInactiveDurationSeconds",
  "loadBalancerEnabled",
  "loadBalancerOverrideBrokerNicSpeedGbps",
  "internalListenerName",
]);

/** Returns a value of a setting in a form that does not depend on Java's or JavaScript's way to print it. */
function plain(value: unknown): string {
  const items = String(value).split(",");
  return String(items.map((item) => (item === "" || Number.isNaN(Number(item)) ? item : Number(item))).sort());
}

const withoutNames = (route: string): string => route.replaceAll(/\{[^}]*\}|:\w+/g, "*");

/** Declares the tests that compare a profile with the real broker of its version, both with their default settings. */
export function compareProfile(version: Version): void {
  const real = forSuite(() => {
    // The tests' brokers have transactions and topic policies in every version.
    const off = version === "2.10.2" ? ["systemTopicEnabled=false", "topicLevelPoliciesEnabled=false"] : [];
    return startVersion({ version, settings: ["transactionCoordinatorEnabled=false", ...off] });
  });
  const ours = forSuite(() => startCluster({ pulsarVersion: version }));

  it("has the default settings, commands and admin routes of the version", async () => {
    const facts = await factsOf(version);
    const { settings, storage } = resolveOptions({ pulsarVersion: version });
    const shared = Object.entries({ ...settings, ...storage.client }).filter(
      ([name]) => name in facts.settings && !OWN_DEFAULTS.has(name),
    );
    expect(shared.length).toBeGreaterThan(100);
    expect
      .soft(Object.fromEntries(shared.map(([name, value]) => [name, plain(value)])))
      .toEqual(Object.fromEntries(shared.map(([name]) => [name, plain(facts.settings[name])])));

    const profile = profileOf(settings);
    const unknown = Object.keys(COMMANDS).filter((type) => !facts.commands.includes(COMMAND_NAMES[type]));
    expect.soft(profile.missingCommands.map(String).sort()).toEqual(unknown.sort());

    const routes = new Set(facts.routes.map(withoutNames));
    const wrong = OPERATIONS.filter(({ action }) => typeof action !== "string")
      .filter((one) => hasRoute(profile, one) !== routes.has(withoutNames(`${one.method} ${one.path}`)))
      .map(({ method, path }) => `${method} ${path}`);
    expect.soft(wrong).toEqual([]);
  });

  compareObservations({ ...OBSERVATIONS, ...APPLICATION_OBSERVATIONS }, ours, real);
}

/** Declares the tests that compare a profile with the real broker of its version, both with transactions. */
export function compareTransactions(version: Version, real: () => ServerAddress): void {
  const settings = { transactionCoordinatorEnabled: true, systemTopicEnabled: true };
  const ours = forSuite(() => startCluster({ pulsarVersion: version, settings }));
  // Later versions have batch indexes by default.
  compareObservations({ ...(version < "4.1" ? BATCH_OBSERVATIONS : {}), ...OVERLAP_OBSERVATIONS }, ours, real);
}

/** Declares the tests that compare a profile with the real broker where our server is otherwise more forgiving. */
export function compareStrictness(version: Version, { settings, observations }: StrictSuite): void {
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}`);
  const real = forSuite(() => startVersion({ version, settings: lines }));
  const ours = forSuite(() => startClusters({ regions: ["standalone"], pulsarVersion: version, settings }));
  // These observations mostly wait.
  describe.concurrent("the profile", () => compareObservations(observations, () => ours().cluster("standalone"), real));
}

function compareObservations(observations: typeof OBSERVATIONS, ...servers: (() => ServerAddress)[]): void {
  it.each(Object.keys(observations).map((name, i) => [name, i] as const))("agrees on %s", async (name, i) => {
    const observe = async (server: () => ServerAddress): Promise<unknown> => {
      using subject = new Subject(server(), `observed-${i}`);
      return await observations[name]?.(subject);
    };
    const [here, there] = await Promise.all(servers.map(observe));
    expect(here).toEqual(there);
  });
}

/** Declares the cases of our client on a profile. They expect the same limits as on the real broker of its version. */
export function testClientOnProfile(version: Version, sample?: readonly string[]): void {
  describe("our client's cases", () => {
    const settings = ["transactionCoordinator", "topicLevelPolicies", "systemTopic"].flatMap((name) => [
      "--set",
      `${name}Enabled=true`,
    ]);
    const server = forSuite(() => startOurServer(["--pulsar-version", version, ...settings]));
    testClient(() => ({ ...server(), version }), sample);
  });
}
