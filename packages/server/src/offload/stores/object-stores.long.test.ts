import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { createMemoryDisk, type Disk, ManualClock } from "@pulsewire/runtime";
import { createNodeRuntime, sha256 } from "@pulsewire/runtime/node";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { ObjectStore } from "../object-store.ts";
import { AzureBucket } from "./azure-bucket.ts";
import { BucketStore } from "./bucket-store.ts";
import { type FolderRegistry, FolderStore, type FolderStoreOptions, MARK } from "./folder-store.ts";
import { MemoryObjectStore } from "./memory-store.ts";
import { S3Bucket } from "./s3-bucket.ts";
import { S3Server } from "./s3-server-fixture.ts";

const MIB = 1024 * 1024;
const METADATA = { role: "data", managedledgername: "public/default/persistent/t" };

let server: S3Server;
beforeEach(async () => {
  server = await S3Server.start();
});
afterEach(() => server[Symbol.asyncDispose]());

const credentials = { accessKeyId: "id", secretAccessKey: "secret" };
const openS3 = async (bucket = "cold"): Promise<ObjectStore> => {
  const target = { driver: "S3", bucket, endpoint: server.url, credentials };
  const s3 = await S3Bucket.open(target, sha256);
  return new BucketStore(s3, createNodeRuntime());
};

async function* pieces(...sizes: number[]): AsyncGenerator<Uint8Array> {
  for (const [i, size] of sizes.entries()) yield new Uint8Array(size).fill(i + 1);
}

const folderStore = (disk: Disk, options: Partial<FolderStoreOptions> = {}): FolderStore =>
  new FolderStore({ disk, path: "/cold", clock: new ManualClock(), ...options });

const STORES: [string, () => Promise<ObjectStore>][] = [
  ["memory", async () => new MemoryObjectStore()],
  ["a folder", async () => folderStore(createMemoryDisk())],
  ["S3", () => openS3()],
];

describe.each(STORES)("objects in %s", (_, open) => {
  it("are read in ranges, listed with their metadata, and deleted", async () => {
    const store = await open();
    await store.put("a-1", pieces(3, 4), METADATA);
    await store.put("b-1", pieces(1), {});
    expect([...(await store.read("a-1", 2, 3))]).toEqual([1, 2, 2]);
    expect([...(await store.read("a-1", 5, 100))]).toEqual([2, 2]);
    expect(await store.read("a-1", 7, 100)).toHaveLength(0);
    expect(await store.metadataOf("a-1")).toEqual(METADATA);
    const listed = [];
    for await (const { name, sizeBytes } of store.list("a")) listed.push({ name, sizeBytes });
    expect(listed).toEqual([{ name: "a-1", sizeBytes: 7 }]);
    await store.delete("a-1");
    await store.delete("a-1");
    await expect(store.read("a-1", 0, 1)).rejects.toMatchObject({ code: "ObjectNotFound" });
    await expect(store.metadataOf("a-1")).rejects.toMatchObject({ code: "ObjectNotFound" });
    store.close();
  });

  it("can be deleted while they are listed", async () => {
    const store = await open();
    for (const name of ["a", "b", "c"]) await store.put(name, pieces(1), {});
    const names: string[] = [];
    for await (const { name } of store.list("")) if (names.push(name) === 1) await store.delete("b");
    // A bucket has sent its page before the deletion.
    expect(names.filter((name) => name !== "b")).toEqual(["a", "c"]);
    store.close();
  });
});

describe("the folder store", () => {
  it("ignores the files of other programs", async () => {
    const disk = createMemoryDisk();
    const store = folderStore(disk);
    await store.put("a", pieces(3), {});
    await (await disk.open("README")).close();
    const names: string[] = [];
    for await (const { name } of store.list("")) names.push(name);
    expect(names).toEqual(["a"]);
    expect(await disk.list("")).toContain("README");
  });

  it("keeps no file open while it waits for content that never arrives", async () => {
    const disk = createMemoryDisk();
    let [opened, closed] = [0, 0];
    const counting: Disk = {
      ...disk,
      open: async (name) => {
        const file = await disk.open(name);
        const close = file.close.bind(file);
        opened++;
        return Object.assign(file, {
          close: () => {
            closed++;
            return close();
          },
        });
      },
    };
    const waiting = Promise.withResolvers<void>();
    async function* interrupted(): AsyncGenerator<Uint8Array> {
      yield new Uint8Array(2 * MIB);
      waiting.resolve();
      await new Promise(() => undefined);
    }
    void folderStore(counting).put("a", interrupted(), {});
    await waiting.promise;
    expect([opened > 0, opened - closed]).toEqual([true, 0]);
  });

  it("reads objects without write access", async () => {
    const disk = createMemoryDisk();
    await folderStore(disk).put("a", pieces(3), {});
    const readOnly = { ...disk, open: () => Promise.reject(Object.assign(new Error("no access"), { code: "EACCES" })) };
    const store = folderStore(readOnly, { files: disk });
    expect(await store.read("a", 0, 3)).toHaveLength(3);
  });
});

describe("a folder whose drive is not mounted", () => {
  const missing = Object.assign(new Error("no such file"), { code: "ENOENT" });
  /** Returns a store that notices missing files, as on a real disk. */
  const mounted = (disk: Disk, registry: FolderRegistry): FolderStore => {
    const open: Disk["open"] = async (name) => {
      if (!(await disk.list("")).includes(name)) throw missing;
      return disk.open(name);
    };
    return folderStore(disk, { files: { ...disk, open }, registry });
  };

  it("is not used", async () => {
    let known = false;
    const registry: FolderRegistry = {
      isKnown: async () => known,
      remember: async () => {
        known = true;
      },
    };
    const [drive, mountPoint] = [createMemoryDisk(), createMemoryDisk()];
    await mounted(drive, registry).delete("a");
    await mounted(drive, registry).put("a", pieces(3), {});
    expect(await drive.list("")).toContain(MARK);

    const unmounted = mounted(mountPoint, registry);
    const error = { code: "StorageUnavailable", message: expect.stringContaining(`/cold does not contain ${MARK}`) };
    await expect(unmounted.put("b", pieces(3), {})).rejects.toMatchObject(error);
    await expect(unmounted.read("a", 0, 3)).rejects.toMatchObject(error);
    await expect(unmounted.delete("a")).rejects.toMatchObject(error);
    await expect(unmounted.list("").next()).rejects.toMatchObject(error);
    expect(await mountPoint.list("")).toEqual([]);

    const again = mounted(drive, registry);
    expect(await again.read("a", 0, 3)).toHaveLength(3);
    await expect(again.read("b", 0, 3)).rejects.toMatchObject({ code: "ObjectNotFound" });
  });
});

describe("the S3 store", () => {
  it("uploads a large object in parts of 8 MiB", async () => {
    const store = await openS3();
    await store.put("a", pieces(...new Array<number>(20).fill(MIB)), METADATA);
    expect(server.bodies.slice(0, 3).sort((a, b) => b - a)).toEqual([8 * MIB, 8 * MIB, 4 * MIB]);
    expect([...(await store.read("a", 10 * MIB - 1, 2))]).toEqual([10, 11]);
    expect(await store.metadataOf("a")).toEqual(METADATA);
  });

  it.each([false, true])("reads a range with one request (in chunks: %s)", async (isChunked) => {
    const store = await openS3();
    await store.put("a", pieces(3), {});
    server.isChunked = isChunked;
    expect([...(await store.read("a", 0, 3))]).toEqual([1, 1, 1]);
    expect(server.reads).toBe(1);
    store.close();
  });

  it("has 60 reads under way at once", async () => {
    const store = await openS3();
    const waiting = [];
    server.onRead = (response) => {
      if (waiting.push(response) === 60) for (const one of waiting) one.writeHead(206).end("x");
    };
    const parts = await Promise.all(Array.from({ length: 60 }, (_, offset) => store.read("a", offset, 1)));
    expect(Buffer.concat(parts).toString()).toBe("x".repeat(60));
  });

  it("repeats a read whose body is cut, or is a foreign page", async () => {
    const store = await openS3();
    const answers = [
      (response) => response.writeHead(206, { "content-length": 8 }).write("cut", () => response.destroy()),
      (response) => response.end("<html>"),
      (response) => response.writeHead(206).end("complete"),
    ];
    server.onRead = (response) => answers.shift()(response);
    expect(Buffer.from(await store.read("a", 1000, 8)).toString()).toBe("complete");
  });

  it("signs the hash of each part", async () => {
    const store = await openS3();
    await store.put("a", pieces(8 * MIB, 2), {});
    const expected = [new Uint8Array(8 * MIB).fill(1), new Uint8Array(2).fill(2)];
    const hashes = expected.map((part) => createHash("sha256").update(part).digest("hex"));
    expect(server.hashes.slice(0, 2).sort()).toEqual(hashes.sort());
  });

  it("reports a failed part, and reads no further ones", async () => {
    const store = await openS3();
    let read = 0;
    const content = async function* (): AsyncGenerator<Uint8Array> {
      for await (const piece of pieces(...new Array<number>(80).fill(MIB))) {
        if (++read === 9) server.failure = { status: 403, code: "AccessDenied" };
        yield piece;
      }
    };
    await expect(store.put("a", content(), {})).rejects.toMatchObject({ code: "AccessDenied" });
    // Four parts are under way, and the fifth is ready.
    expect(read).toBeLessThanOrEqual(5 * 8);
  });

  it("deletes the parts of an interrupted upload", async () => {
    const store = await openS3();
    const interrupted = async function* (): AsyncGenerator<Uint8Array> {
      yield* pieces(8 * MIB);
      throw new Error("interrupted");
    };
    await expect(store.put("a", interrupted(), {})).rejects.toThrow("interrupted");
    expect(server.uploads.size).toBe(1);
    await store.delete("a");
    expect(server.uploads.size).toBe(0);
  });

  it.each([
    [403, "InvalidAccessKeyId", "AccessDenied", false],
    [403, "AccessDenied", "AccessDenied", false],
    [400, "InvalidBucketName", "InvalidConfiguration", false],
    [501, "NotImplemented", "InvalidConfiguration", false],
    [400, "RequestTimeout", "StorageUnavailable", true],
  ])("reports status %d %s as %s", async (status, code, expected, retryable) => {
    const store = await openS3();
    server.failure = { status, code };
    const error = { code: expected, retryable, message: `${expected}: ${server.url}/cold/a: ${code} for the test` };
    await expect(store.put("a", pieces(1), {})).rejects.toMatchObject(error);
  });

  it("deletes objects in a storage that rejects missing keys and cannot list uploads", async () => {
    const store = await openS3();
    await store.put("a", pieces(3), {});
    server.isMinimal = true;
    await store.delete("a-index");
    await store.delete("a");
    expect(server.objects.size).toBe(0);
  });

  it("ends a list at an empty token", async () => {
    const store = await openS3();
    await store.put("a", pieces(3), {});
    server.isMinimal = true;
    const names: string[] = [];
    for await (const { name } of store.list("")) names.push(name);
    expect(names).toEqual(["a"]);
  });

  it("reports a missing bucket", async () => {
    await expect((await openS3("warm")).put("a", pieces(1), {})).rejects.toMatchObject({ code: "BucketNotFound" });
  });

  it("reports a storage that does not run", async () => {
    const store = await openS3();
    await server[Symbol.asyncDispose]();
    await expect(store.put("a", pieces(1), {})).rejects.toMatchObject({ code: "StorageUnavailable", retryable: true });
    server = await S3Server.start();
  });
});

it.each(["BlobArchived", "BlobBeingRehydrated"])("Azure's %s is reported as ObjectArchived", async (code) => {
  const variables = { AZURE_STORAGE_ACCOUNT: "cold", AZURE_STORAGE_ACCESS_KEY: "a2V5" };
  const target = { driver: "azureblob", bucket: "ledgers", endpoint: `${server.url}/cold` };
  const store = new BucketStore(await AzureBucket.open(target, (name) => variables[name]), createNodeRuntime());
  server.onRead = (response) => response.writeHead(409, { "x-ms-error-code": code }).end();
  const error = { code: "ObjectArchived", retryable: false, message: expect.stringContaining("Restore both objects") };
  await expect(store.read("a", 0, 1)).rejects.toMatchObject(error);
});

it("asks Azure for a list in XML, and rejects one that is cut", async () => {
  const formats = [];
  await using azure = createServer(({ headers }, response) => {
    formats.push(headers.accept);
    response.writeHead(200, { "content-type": "application/xml" });
    response.write('<EnumerationResults ContainerName="ledgers"><Blobs>', () => response.destroy());
  });
  await once(azure.listen(0, "127.0.0.1"), "listening");
  const variables = { AZURE_STORAGE_ACCOUNT: "cold", AZURE_STORAGE_ACCESS_KEY: "a2V5" };
  const target = { driver: "azureblob", bucket: "ledgers", endpoint: `http://127.0.0.1:${azure.address().port}/cold` };
  const bucket = await AzureBucket.open(target, (name) => variables[name]);
  await expect(bucket.list({ prefix: "", objectsMax: 2 }, {})).rejects.toThrow();
  expect(formats).toEqual(["application/xml"]);
});
