// One contract for all drivers with buckets, on servers that others wrote. Each SDK gets an endpoint and credentials.
import { mkdtemp, rm } from "node:fs/promises";
import type { IncomingMessage } from "node:http";
import { join } from "node:path";
import { ListMultipartUploadsCommand, S3Client } from "@aws-sdk/client-s3";
import { ContainerClient, StorageSharedKeyCredential } from "@azure/storage-blob";
import { MessageId, PulsarClient } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { createSeededRandom, ManualClock } from "@pulsewire/runtime";
import { createNodeRuntime } from "@pulsewire/runtime/node";
import { startCluster } from "@pulsewire/server";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { offloadTargetOf } from "../../packages/server/src/broker/policies/offload-policies.ts";
import type { OffloadSettings } from "../../packages/server/src/broker/settings/offload-settings.ts";
import { openBucket } from "../../packages/server/src/cluster/tiered-storage/offload-bucket.ts";
import type { ObjectStore } from "../../packages/server/src/offload/object-store.ts";
import type { OffloadTarget } from "../../packages/server/src/offload/offload-target.ts";
import type { BucketStoreOptions } from "../../packages/server/src/offload/stores/bucket-store.ts";
import { writeServiceAccountKey } from "../../packages/server/src/offload/stores/service-account-fixture.ts";
import { forSuite, runsAll } from "../support/suite-options.ts";
import { DOCUMENTED_ERRORS, type DocumentedErrors } from "./object-stores/documented-errors.ts";
import { FaultyProxy } from "./object-stores/faulty-proxy.ts";
import { AZURE_ACCOUNT, BUCKET, CREDENTIALS, type ServerName, startObjectStore } from "./object-stores/servers.ts";
import { cache } from "./programs.ts";

const MIB = 1024 * 1024;
const METADATA = { role: "data", managedledgername: "public/default/persistent/a%20b" };
const PATIENT = { timeout: 60_000 };
const SERVERS: ServerName[] = [
  "minio",
  "azurite",
  "gcp-storage-emulator",
  ...(runsAll ? ["fakestorage" as const] : []),
];

/** Returns bytes that differ in each part, so that a lost or repeated part is noticed. */
function bytesOf(length: number): Buffer {
  return Buffer.alloc(
    length,
    Uint8Array.from({ length: 251 }, (_, i) => i),
  );
}

async function* pieces(bytes: Buffer): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += 999_999) yield bytes.subarray(at, at + 999_999);
}

async function namesIn(store: ObjectStore, prefix = ""): Promise<string[]> {
  const names: string[] = [];
  for await (const { name } of store.list(prefix)) names.push(name);
  return names.sort();
}

async function isStored(store: ObjectStore, name: string, bytes: Buffer): Promise<boolean> {
  return bytes.equals(await store.read(name, 0, bytes.length + 1));
}

/** Returns options with which a store repeats a request at once, and never reaches its time limit. */
function withoutDelays(): Partial<BucketStoreOptions> {
  const { clock } = createNodeRuntime();
  const never = new ManualClock();
  const setTimer: typeof clock.setTimer = (delayMs, run) => (delayMs < 30_000 ? clock : never).setTimer(0, run);
  return { clock: Object.assign(new ManualClock(), { setTimer }) };
}

const carriesPart = ({ headers }: IncomingMessage): boolean => Number(headers["content-length"]) > MIB;

describe.each(SERVERS)("objects in %s", (name) => {
  const server = forSuite(() => startObjectStore(name, cache));
  const proxy = forSuite(() => FaultyProxy.start(server().endpoint));
  const settings = (more = {}): Record<string, string> => ({
    ...server().settings,
    managedLedgerOffloadServiceEndpoint: proxy().endpoint,
    ...more,
  });
  const errors = (): DocumentedErrors =>
    DOCUMENTED_ERRORS[settings().managedLedgerOffloadDriver as string] as DocumentedErrors;
  const opened: ObjectStore[] = [];
  let store: ObjectStore;

  async function open(more = {}, options: Partial<BucketStoreOptions> = {}): Promise<ObjectStore> {
    const target = offloadTargetOf(settings(more) as unknown as OffloadSettings) as OffloadTarget;
    opened.push(await openBucket(target, { ...createNodeRuntime(), ...options }));
    return opened.at(-1) as ObjectStore;
  }

  /** Returns the number of unfinished uploads. Google cannot list them. */
  async function countUploads(): Promise<number | undefined> {
    const { endpoint } = server();
    if (name === "minio") {
      const s3 = new S3Client({ endpoint, region: "us-east-1", forcePathStyle: true, credentials: { ...CREDENTIALS } });
      return (await s3.send(new ListMultipartUploadsCommand({ Bucket: BUCKET, Prefix: "a" }))).Uploads?.length ?? 0;
    }
    if (name !== "azurite") return undefined;
    const key = new StorageSharedKeyCredential(
      AZURE_ACCOUNT.AZURE_STORAGE_ACCOUNT,
      AZURE_ACCOUNT.AZURE_STORAGE_ACCESS_KEY,
    );
    let count = 0;
    for await (const _ of new ContainerClient(`${endpoint}/${BUCKET}`, key).listBlobsFlat({
      includeUncommitedBlobs: true,
    }))
      count++;
    return count;
  }

  beforeEach(async () => {
    for (const [variable, value] of Object.entries(AZURE_ACCOUNT)) vi.stubEnv(variable, value);
    store = await open();
  });
  afterEach(async () => {
    proxy().faultOf = () => undefined;
    for (const left of await namesIn(store)) await store.delete(left);
    for (const one of opened.splice(0)) one.close();
    vi.unstubAllEnvs();
  });

  it("are read in ranges, listed with their metadata, and deleted", async () => {
    await store.put("a-1", pieces(bytesOf(7)), METADATA);
    await store.put("b-1", pieces(bytesOf(1)), {});
    expect([...(await store.read("a-1", 2, 3))]).toEqual([2, 3, 4]);
    expect([...(await store.read("a-1", 5, 100))]).toEqual([5, 6]);
    expect(await store.read("a-1", 8, 100)).toHaveLength(0);
    expect(await store.metadataOf("a-1")).toEqual(METADATA);
    const listed = [];
    for await (const object of store.list("a")) listed.push(object);
    expect(listed).toEqual([{ name: "a-1", sizeBytes: 7, modifiedMs: expect.closeTo(Date.now(), -6) }]);
    await store.delete("a-1");
    expect(await namesIn(store)).toEqual(["b-1"]);
  });

  it.each([256 * 1024, 8 * MIB, 16 * MIB + 5])("can have %d bytes", async (length) => {
    const bytes = bytesOf(length);
    await store.put("a", pieces(bytes), METADATA);
    expect(await isStored(store, "a", bytes)).toBe(true);
    expect(await store.metadataOf("a")).toEqual(METADATA);
  });

  it("are reported as missing, but can be deleted twice", async () => {
    await store.delete("a");
    await expect(store.read("a", 0, 1)).rejects.toMatchObject({ code: "ObjectNotFound" });
    await expect(store.metadataOf("a")).rejects.toMatchObject({ code: "ObjectNotFound" });
  });

  it("are listed in pages", async () => {
    const names = ["a", "b", "c", "d", "e"];
    for (const one of names) await store.put(one, pieces(bytesOf(1)), {});
    const requests: string[] = [];
    proxy().faultOf = ({ url = "" }) => {
      // This emulator has no pages. Google can also return an empty one that is not the last.
      const isEmpty = requests.push(url) === 1 && name === "gcp-storage-emulator";
      return isEmpty
        ? { status: 200, headers: { "content-type": "application/json" }, body: '{"nextPageToken":"p2"}' }
        : undefined;
    };
    expect(await namesIn(await open({}, { pageObjectsMax: 2 }))).toEqual(names);
    if (name === "gcp-storage-emulator")
      expect(requests).toEqual([expect.any(String), expect.stringContaining("pageToken=p2")]);
    else expect(requests).toHaveLength(3);
  });

  it("are complete although the connection breaks during a part", async () => {
    const bytes = bytesOf(18 * MIB);
    let parts = 0;
    const cuts = proxy().failNext(1, "cut", (request) => carriesPart(request) && ++parts === 2);
    await store.put("a", pieces(bytes), {});
    expect([cuts(), await isStored(store, "a", bytes)]).toEqual([1, true]);
  });

  it("leave nothing behind if their upload is interrupted", async () => {
    async function* interrupted(): AsyncGenerator<Uint8Array> {
      yield bytesOf(9 * MIB);
      throw new Error("interrupted");
    }
    const cancellations = proxy().failNext(
      1,
      { status: 499 },
      ({ method, url }) => method === "DELETE" && /upload_id/.test(url ?? ""),
    );
    await expect(store.put("a", interrupted(), {})).rejects.toThrow("interrupted");
    expect(await namesIn(store)).toEqual([]);
    expect((await countUploads()) ?? cancellations()).toBe(1);
    // Another broker knows only the name.
    await (await open()).delete("a");
    expect((await countUploads()) ?? 0).toBe(0);
  });

  it.each(["throttled", "timedOut"] as const)("are available after a request is %s", async (kind) => {
    const bytes = bytesOf(3);
    const steps = [
      () => store.put("a", pieces(bytes), METADATA),
      async () => expect(await isStored(store, "a", bytes)).toBe(true),
      async () => expect(await namesIn(store)).toEqual(["a"]),
      () => store.delete("a"),
    ];
    for (const step of steps) {
      const failures = proxy().failNext(1, errors()[kind]);
      await step();
      expect(failures()).toBe(1);
    }
    expect(await namesIn(store)).toEqual([]);
  });

  it("are unavailable after three throttled attempts", async () => {
    const failures = proxy().failNext(10, errors().throttled);
    const message = `StorageUnavailable: ${proxy().endpoint}/${BUCKET}/a: too many requests`;
    await expect(store.put("a", pieces(bytesOf(1)), {})).rejects.toMatchObject({ message, retryable: true });
    expect(failures()).toBe(3);
  });

  it("are requested again from a storage that stays silent", async () => {
    await store.put("a", pieces(bytesOf(1)), METADATA);
    const clock = new ManualClock();
    const patient = await open({}, { clock, random: createSeededRandom(1) });
    const silences = proxy().failNext(1, "silence");
    const metadata = patient.metadataOf("a");
    await expect.poll(silences, PATIENT).toBe(1);
    await clock.advance(30_000);
    await clock.advance(1000);
    expect(await metadata).toEqual(METADATA);
  });

  it("are requested again without the time limit if the connection closes during a response", async () => {
    const bytes = bytesOf(1000);
    await store.put("a", pieces(bytes), {});
    const impatient = await open({}, withoutDelays());
    const cutReads = proxy().failNext(1, "cutBody");
    expect([await isStored(impatient, "a", bytes), cutReads()]).toEqual([true, 1]);
    const cutLists = proxy().failNext(1, "cutBody");
    expect([await namesIn(impatient), cutLists()]).toEqual([["a"], 1]);
  });

  it.each([
    ["text/html", "<h1>no route</h1>"],
    ["text/html", "<html><hr>no route</html>"],
    ["text/plain", "404 page not found"],
    ["application/json", '{"message":"no route"}'],
    ["text/plain", ""],
  ])("are not missing because a gateway answers 404 with %s %j", async (type, body) => {
    await store.put("a", pieces(bytesOf(1)), {});
    const impatient = await open({}, withoutDelays());
    const answer = { status: 404, headers: { "content-type": type }, body };
    proxy().faultOf = () => answer;
    // This is how an emulator of Google Cloud Storage reports a missing bucket.
    const isBare = body === "" && settings().managedLedgerOffloadDriver === "google-cloud-storage";
    const error = { code: isBare ? "BucketNotFound" : "StorageUnavailable" };
    await expect(impatient.delete("a")).rejects.toMatchObject(error);
    await expect(impatient.read("a", 0, 1)).rejects.toMatchObject(error);
    await expect(impatient.metadataOf("a")).rejects.toMatchObject(error);
    proxy().failNext(1, answer);
    await impatient.delete("a");
    expect(await namesIn(store)).toEqual([]);
  });

  it.each(["<h1>hi</h1>", "<html><body><p>hi</p></body></html>"])("are not listed from the page %s", async (body) => {
    proxy().faultOf = () => ({ status: 200, headers: { "content-type": "text/html" }, body });
    await expect(namesIn(await open({}, withoutDelays()))).rejects.toThrow(/^StorageUnavailable.*Check the endpoint/);
  });

  it("are not taken for deleted because a gateway answers with a page", async () => {
    proxy().faultOf = () => ({ status: 200, headers: { "content-type": "text/html" }, body: "<h1>hi</h1>" });
    await expect((await open({}, withoutDelays())).delete("a")).rejects.toMatchObject({ code: "StorageUnavailable" });
  });

  it("leave no connection open if the storage is closed during a silent request", async () => {
    const requests: IncomingMessage[] = [];
    proxy().failNext(3, "silence", (request) => requests.push(request) > 0);
    const closing = await open();
    const results = Promise.allSettled([closing.delete("a"), closing.metadataOf("a"), namesIn(closing)]);
    await expect.poll(() => requests.length, PATIENT).toBe(3);
    closing.close();
    await results;
    await expect.poll(() => requests.map(({ socket }) => socket.destroyed), PATIENT).toEqual([true, true, true]);
  });

  it("are not accessible with expired credentials", async () => {
    proxy().faultOf = () => errors().expired;
    const denied = { code: "AccessDenied", retryable: false, message: expect.stringMatching(/: has expired$/) };
    await expect(store.put("a", pieces(bytesOf(1)), {})).rejects.toMatchObject(denied);
    await expect(store.read("a", 0, 1)).rejects.toMatchObject(denied);
    await expect(store.delete("a")).rejects.toMatchObject(denied);
    await expect(namesIn(store)).rejects.toMatchObject(denied);
  });

  // The emulators of Google Cloud Storage check no credentials.
  it.runIf(name === "minio" || name === "azurite")("are not accessible with a wrong key", async () => {
    vi.stubEnv("AZURE_STORAGE_ACCESS_KEY", "d3Jvbmc=");
    const wrong = await open({ s3ManagedLedgerOffloadCredentialSecret: "wrong" });
    await expect(wrong.put("a", pieces(bytesOf(1)), {})).rejects.toMatchObject({ code: "AccessDenied" });
  });

  it.runIf(name === "gcp-storage-emulator")("are accessible again once a rejected key file is replaced", async () => {
    const keyFile = settings().gcsManagedLedgerOffloadServiceAccountKeyFile as string;
    proxy().faultOf = ({ headers }) => {
      const claims = Buffer.from(headers.authorization?.split(".")[1] ?? "", "base64url").toString();
      return claims.includes('"iss":"successor@') ? undefined : errors().expired;
    };
    await expect(store.put("a", pieces(bytesOf(1)), {})).rejects.toMatchObject({ code: "AccessDenied" });
    await writeServiceAccountKey(keyFile, "successor");
    await store.put("a", pieces(bytesOf(1)), {});
    expect(await namesIn(store)).toEqual(["a"]);
  });

  it("cannot be stored in a missing bucket", async () => {
    const missing = await open({ managedLedgerOffloadBucket: "missing" });
    await expect(namesIn(missing)).rejects.toMatchObject({ code: "BucketNotFound" });
    // This emulator creates the bucket.
    if (name === "fakestorage") return;
    await expect(missing.delete("a")).rejects.toMatchObject({ code: "BucketNotFound" });
    await expect(missing.put("a", pieces(bytesOf(1)), {})).rejects.toMatchObject({ code: "BucketNotFound" });
  });

  describe("of a topic", () => {
    const TEXTS = Array.from({ length: 25 }, (_, i) => `message ${i}`);
    const LEDGERS = { managedLedgerMaxEntriesPerLedger: 10, managedLedgerMinLedgerRolloverTimeMinutes: 0 };

    async function start(dataDir: string, more = {}) {
      const reported: unknown[] = [];
      const cluster = await startCluster({
        ...{ port: 0, httpPort: 0, dataDir, onError: (error) => void reported.push(error) },
        settings: { ...settings(more), ...LEDGERS, managedLedgerOffloadDeletionLagMs: 0 },
      });
      const client = new PulsarClient({ serviceUrl: cluster.serviceUrl });
      const admin = new PulsarAdmin({ serviceUrl: cluster.adminUrl });
      return {
        admin,
        reported,
        async offload(): Promise<unknown> {
          await admin.topics.create("t");
          await admin.subscriptions.create("t", "keeps-the-messages", "earliest");
          const producer = await client.createProducer({ topic: "t", batchingEnabled: false });
          for (const text of TEXTS) await producer.send(text);
          await admin.topics.offload("t", await admin.topics.lastMessageId("t"));
          await expect.poll(async () => (await admin.topics.offloadStatus("t")).status, PATIENT).not.toBe("RUNNING");
          return admin.topics.offloadStatus("t");
        },
        async read(): Promise<string[]> {
          await using reader = await client.createReader({ topic: "t", startMessageId: MessageId.earliest });
          const texts = [];
          while (texts.length < TEXTS.length) texts.push((await reader.readNext(30_000)).text());
          return texts;
        },
        async [Symbol.asyncDispose](): Promise<void> {
          await client.close();
          await cluster.close();
        },
      };
    }

    async function newFolder(): Promise<string> {
      const folder = await mkdtemp(join(cache, "offloading-"));
      onTestFinished(() => rm(folder, { recursive: true }));
      return folder;
    }

    it("are read after a restart, and deleted with it although the first deletions fail", async () => {
      const dataDir = await newFolder();
      {
        await using first = await start(dataDir);
        expect(await first.offload()).toMatchObject({ status: "SUCCESS" });
        // Wait until the bookies have only the open ledger.
        const path = "/admin/v2/persistent/public/default/t/internalStats?metadata=true";
        const onBookies = async (): Promise<boolean[]> => {
          const { ledgers } = (await first.admin.request("GET", path)) as { ledgers: { metadata?: string }[] };
          return ledgers.map(({ metadata }) => Boolean(metadata));
        };
        await expect.poll(onBookies, PATIENT).toEqual([false, false, true]);
        expect(first.reported).toEqual([]);
      }
      const suffixes = (await namesIn(store)).map((object) => object.replace(/^[\da-f-]{36}-ledger-\d+/, ""));
      expect(suffixes.sort()).toEqual(["", "", "-index", "-index"]);
      await using second = await start(dataDir);
      expect(await second.read()).toEqual(TEXTS);
      proxy().faultOf = () => errors().expired;
      await second.admin.topics.delete("t", { force: true });
      await expect
        .poll(() => String(second.reported[0]), PATIENT)
        .toMatch(/AccessDenied: cannot delete .* has expired/);
      proxy().faultOf = () => undefined;
      await expect.poll(() => namesIn(store), PATIENT).toEqual([]);
    });

    it.skipIf(name === "fakestorage")("stay on the bookies if the bucket is missing", async () => {
      await using cluster = await start(await newFolder(), { managedLedgerOffloadBucket: "missing" });
      expect(await cluster.offload()).toMatchObject({
        status: "ERROR",
        lastError: expect.stringMatching(/^BucketNotFound/),
      });
      expect(await cluster.read()).toEqual(TEXTS);
    });
  });
});
