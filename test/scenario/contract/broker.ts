import { randomUUID } from "node:crypto";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { startTestCluster, type TestClusterOptions } from "@pulsewire/server/testing";
import { sleep } from "../../interop/client/kit.ts";
import type { Version } from "../../support/real-broker.ts";

/** What decides the expected results. A real broker and its profile have the same set-up. */
export interface SetUp {
  /** `undefined` for our server without a profile. */
  readonly version: Version | undefined;
  readonly hasTransactions: boolean;
}

/** A running broker. */
export interface Broker {
  readonly serviceUrl: string;
  readonly adminUrl: string;
  /** Lets time pass between two checks of a condition. */
  pause(): Promise<unknown>;
  stop(): Promise<void>;
}

/** Returns the settings that can differ from the defaults of the version. */
export function settingsOf({ hasTransactions }: SetUp): Record<string, boolean | number> {
  return {
    transactionCoordinatorEnabled: hasTransactions,
    systemTopicEnabled: true,
    webSocketServiceEnabled: true,
  };
}

export type Namespace = "default" | "deduplicated" | "manual";

/** Creates the namespaces that scenes share. */
export async function createNamespaces(adminUrl: string): Promise<void> {
  const { namespaces } = new PulsarAdmin({ serviceUrl: adminUrl });
  await namespaces.create("public/deduplicated");
  await namespaces.setPolicy("public/deduplicated", "deduplication", true);
}

/**
 * Returns the namespace for a scene. Each "manual" scene gets a new one without automatic topics, because Pulsar 2.10
 * briefly ignores that policy in the whole namespace when a partitioned topic is deleted.
 */
export async function namespaceFor({ adminUrl }: Broker, kind: Namespace = "default"): Promise<string> {
  if (kind !== "manual") return `public/${kind}`;
  const name = `public/manual-${randomUUID().slice(0, 8)}`;
  const { namespaces } = new PulsarAdmin({ serviceUrl: adminUrl });
  await namespaces.create(name);
  await namespaces.setPolicy(name, "autoTopicCreation", { allowAutoTopicCreation: false });
  return name;
}

export async function startOurBroker(setUp: SetUp, clock: TestClusterOptions["clock"] = "real"): Promise<Broker> {
  const t = await startTestCluster({ clock, pulsarVersion: setUp.version ?? "none", settings: settingsOf(setUp) });
  await createNamespaces(t.adminUrl);
  return {
    serviceUrl: t.serviceUrl,
    adminUrl: t.adminUrl,
    pause: () => (clock === "virtual" ? t.time.advance(10_000) : sleep(50)),
    stop: () => t.close(),
  };
}
