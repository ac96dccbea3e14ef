// What the tests with generated validators share.
//   TEST_SERVER=ours|real|URL  the broker (default ours); with a URL, PULSAR_ADMIN_URL names its admin API
//   TEST_SEED=N                the first seed (default 1)
//   TEST_ALL=1                 twenty times as many seeds
import { deepStrictEqual } from "node:assert";
import { randomUUID } from "node:crypto";
import type { StandardValidator } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { expect } from "vitest";
import { NO_TRANSACTIONS, startRealBroker } from "../../support/real-broker.ts";
import { chosenServer, runsAll, wholeNumberIn } from "../../support/suite-options.ts";
import { ADDED, type Version } from "./edits.ts";
import { outputOf } from "./libraries.ts";
import { type Model, textOf } from "./model.ts";

export function seeds(count: number): number[] {
  return Array.from({ length: runsAll ? 20 * count : count }, (_, i) => wholeNumberIn("TEST_SEED", 1) + i);
}

export async function startBroker(): Promise<{ serviceUrl: string; adminUrl: string; stop(): Promise<void> }> {
  const server = chosenServer("ours", "real");
  if (server === "real") return startRealBroker([NO_TRANSACTIONS], { hasDefaults: true });
  if (server !== "ours")
    return { serviceUrl: server, adminUrl: process.env.PULSAR_ADMIN_URL ?? "", stop: async () => undefined };
  const cluster = await startCluster();
  return { serviceUrl: cluster.serviceUrl, adminUrl: cluster.adminUrl, stop: () => cluster.close() };
}

export function newTopic(): string {
  return `validators-${randomUUID()}`;
}

/** Prints the versions, which vitest only shows if the test fails. */
export function print(versions: readonly Version[]): void {
  console.log(versions.map(({ edit, model }) => `${edit}: ${textOf(model)}`).join("\n"));
}

/** Checks that a reader gets what its validator makes of the writer's value, or an error if the validator rejects that. */
export function expectRead(
  reader: { model: Model; validator: StandardValidator },
  message: { readonly value: unknown },
  sent: unknown,
): void {
  // Arktype keeps the fields that it does not know, in their JSON form.
  const isKnown = (key: string): boolean => !key.startsWith(ADDED) || textOf(reader.model).includes(`${key}?`);
  const known = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(known);
    if (value?.constructor !== Object) return value;
    return Object.fromEntries(
      Object.entries(value).flatMap(([key, part]) => (isKnown(key) ? [[key, known(part)]] : [])),
    );
  };
  const expected = outputOf(reader.validator, sent);
  if (expected === undefined) expect(() => message.value).toThrow(expect.objectContaining({ code: "SchemaDecoding" }));
  else deepStrictEqual(known(message.value), known(expected.value));
}
