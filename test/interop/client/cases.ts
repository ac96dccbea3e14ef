import { PulsarClient } from "@pulsewire/client";
import { it } from "vitest";
import type { ServerAddress } from "../../support/process.ts";
import { sampleOf } from "../../support/suite-options.ts";
import { CASE_SECONDS } from "../set-up.ts";
import { ACKNOWLEDGING } from "./acknowledging-cases.ts";
import { ADMIN } from "./admin-cases.ts";
import { limitsOf } from "./broker-limits.ts";
import { COMPAT } from "./compat-cases.ts";
import { COMPLETENESS } from "./completeness-cases.ts";
import { CONNECTING } from "./connecting-cases.ts";
import { CONSUMING } from "./consuming-cases.ts";
import { DEDUPLICATION } from "./deduplication-cases.ts";
import { DELIVERY } from "./delivery-cases.ts";
import { INTERCEPTORS } from "./interceptor-cases.ts";
import { type Case, type Context, until } from "./kit.ts";
import { LETTER_SCHEMAS } from "./letter-schema-cases.ts";
import { MOVING } from "./moving-cases.ts";
import { PATTERNS } from "./pattern-cases.ts";
import { PAYLOADS } from "./payload-cases.ts";
import { PROCESSING } from "./processing-cases.ts";
import { PRODUCING } from "./producing-cases.ts";
import { READING } from "./reading-cases.ts";
import { RETRYING } from "./retry-cases.ts";
import { RXJS } from "./rxjs-cases.ts";
import { SCHEMAS } from "./schema-cases.ts";
import { SERVICES } from "./service-cases.ts";
import { TABLE_VIEWS } from "./table-view-cases.ts";
import { TRANSACTIONS } from "./transaction-cases.ts";

const CASES: readonly Case[] = [
  ...PRODUCING,
  ...DEDUPLICATION,
  ...PAYLOADS,
  ...CONSUMING,
  ...PROCESSING,
  ...ACKNOWLEDGING,
  ...READING,
  ...MOVING,
  ...RXJS,
  ...ADMIN,
  ...COMPAT,
  ...RETRYING,
  ...PATTERNS,
  ...TABLE_VIEWS,
  ...DELIVERY,
  ...INTERCEPTORS,
  ...SCHEMAS,
  ...LETTER_SCHEMAS,
  ...TRANSACTIONS,
  ...SERVICES,
  ...COMPLETENESS,
  ...CONNECTING,
];

/** Parts of the names of the cases that run over WebSocket by default. All cases already run over TCP. */
export const WEB_SOCKET_SAMPLE: readonly string[] = ["transaction", "chunk", "reader", "seek"];

/** Time limit for closing the client of a case, in ms. */
const CLOSING_MS = 5000;

function adminOf(adminUrl: string): Context["admin"] {
  return async (method, path, body) => {
    const init: RequestInit = { method, headers: { "content-type": "application/json", accept: "application/json" } };
    if (body !== undefined) init.body = JSON.stringify(body);
    const response = await fetch(adminUrl.replace(/\/$/, "") + path, init);
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: HTTP ${response.status} ${text.slice(0, 200)}`);
    return text === "" ? undefined : JSON.parse(text);
  };
}

async function createNamespace(admin: Context["admin"], namespace: string): Promise<string> {
  const clusters = (await admin("GET", "/admin/v2/clusters")) as string[];
  await admin("PUT", `/admin/v2/namespaces/${namespace}`, { replication_clusters: clusters.slice(0, 1) });
  return namespace;
}

async function createWithDeduplication(admin: Context["admin"], namespace: string): Promise<string> {
  const path = `/admin/v2/namespaces/${await createNamespace(admin, namespace)}`;
  await admin("POST", `${path}/deduplication`, true);
  await until("deduplication", 10_000, async () => (await admin("GET", `${path}/deduplication`)) === true);
  return namespace;
}

/**
 * Declares the cases of our client as tests on a server. With `CASE_LOG` set, the client logs everything.
 * @param sample Parts of the names of the cases that run without `TEST_ALL=1`. Default: all cases run.
 */
export function testClient(server: () => ServerAddress, sample?: readonly string[]): void {
  const timeout = CASE_SECONDS * 1000;
  let runId: string | undefined;
  let own: Promise<string> | undefined;
  let deduplicated: Promise<string> | undefined;
  for (const { name, run } of sample === undefined ? CASES : sampleOf(CASES, sample, (one) => one.name)) {
    it.concurrent(name, { timeout }, async ({ onTestFinished }) => {
      runId ??= `${Date.now() % 1_000_000_000}`;
      const { serviceUrl, adminUrl, isApache = false, version, isProxied = false } = server();
      const admin = adminOf(adminUrl);
      // A real broker reads the transaction snapshots of a whole namespace with one reader, which other groups would share.
      own ??= createNamespace(admin, `public/ts-${runId}`);
      const ownNamespace = await own;
      const logger = process.env.CASE_LOG === undefined ? {} : { logger: console };
      const client = new PulsarClient({ serviceUrl, operationTimeoutMs: timeout, ...logger });
      onTestFinished(async () => void (await client.close()), CLOSING_MS);
      await run({
        client,
        serviceUrl,
        adminUrl,
        runId,
        isApache,
        limits: limitsOf(version, isProxied),
        topic: (local, namespace = ownNamespace) => `persistent://${namespace}/ts-${local}-${runId}`,
        admin,
        namespace: () => (deduplicated ??= createWithDeduplication(admin, `public/ts-dedup-${runId}`)),
      });
    });
  }
}
