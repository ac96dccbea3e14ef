// Runs storage servers that others wrote on loopback. Installs each outside the checkout when it is first needed.

import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { writeServiceAccountKey } from "../../../packages/server/src/offload/stores/service-account-fixture.ts";
import { must } from "../../support/process.ts";
import { type Program, startProgram } from "../../support/program.ts";
import { freePort } from "../../support/real-broker.ts";

const HOME = join(homedir(), ".cache", "pulsewire", "object-stores");
const READY_MS = 60_000;

export const BUCKET = "cold";
/** The key of MinIO. */
export const CREDENTIALS = { accessKeyId: "test", secretAccessKey: "testtest" } as const;
/** The account of Azurite. The driver reads it from the environment. */
export const AZURE_ACCOUNT = { AZURE_STORAGE_ACCOUNT: "test", AZURE_STORAGE_ACCESS_KEY: "dGVzdHRlc3Q=" } as const;

export type ServerName = "minio" | "azurite" | "gcp-storage-emulator" | "fakestorage";

/** A server with an empty bucket. */
export interface ObjectStoreServer extends AsyncDisposable {
  readonly endpoint: string;
  readonly pid: number;
  /** The settings with which our broker offloads to the bucket. */
  readonly settings: Readonly<Record<string, string>>;
}

interface Kind {
  args(port: number, folder: string): string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The path of the endpoint. */
  readonly path?: string;
  /** Creates the bucket if necessary, and returns the driver and its credentials. Rejects until the server is ready. */
  prepare(endpoint: string, folder: string): Promise<Record<string, string>>;
}

async function prepareGoogle(endpoint: string, folder: string): Promise<Record<string, string>> {
  await mustAnswer(`${endpoint}/storage/v1/b/${BUCKET}`);
  const keyFile = join(folder, "key.json");
  await writeServiceAccountKey(keyFile);
  return { managedLedgerOffloadDriver: "google-cloud-storage", gcsManagedLedgerOffloadServiceAccountKeyFile: keyFile };
}

const { AZURE_STORAGE_ACCOUNT: account, AZURE_STORAGE_ACCESS_KEY: accountKey } = AZURE_ACCOUNT;

const KINDS: Readonly<Record<ServerName, Kind>> = {
  minio: {
    args: (port, folder) => ["server", "--quiet", "--address", `127.0.0.1:${port}`, folder],
    env: {
      MINIO_ROOT_USER: CREDENTIALS.accessKeyId,
      MINIO_ROOT_PASSWORD: CREDENTIALS.secretAccessKey,
      MINIO_BROWSER: "off",
      MINIO_UPDATE: "off",
    },
    async prepare(endpoint) {
      await mustAnswer(`${endpoint}/minio/health/cluster`);
      return {
        managedLedgerOffloadDriver: "S3",
        s3ManagedLedgerOffloadCredentialId: CREDENTIALS.accessKeyId,
        s3ManagedLedgerOffloadCredentialSecret: CREDENTIALS.secretAccessKey,
      };
    },
  },
  azurite: {
    args: (port, folder) => [
      ...["--blobHost", "127.0.0.1", "--blobPort", `${port}`, "--location", folder],
      ...["--silent", "--disableTelemetry", "--skipApiVersionCheck"],
    ],
    env: { AZURITE_ACCOUNTS: `${account}:${accountKey}` },
    path: `/${account}`,
    async prepare(endpoint) {
      const { ContainerClient, StorageSharedKeyCredential } = await import("@azure/storage-blob");
      const credential = new StorageSharedKeyCredential(account, accountKey);
      await new ContainerClient(`${endpoint}/${BUCKET}`, credential, { retryOptions: { maxTries: 1 } }).create();
      return { managedLedgerOffloadDriver: "azureblob" };
    },
  },
  "gcp-storage-emulator": {
    args: (port) => [
      "start",
      "--host",
      "127.0.0.1",
      "--port",
      `${port}`,
      "--default-bucket",
      BUCKET,
      "--in-memory",
      "-q",
    ],
    prepare: prepareGoogle,
  },
  // Takes minutes to compile, but also handles large objects and pages.
  fakestorage: { args: (port, folder) => [`${port}`, folder, BUCKET], prepare: prepareGoogle },
};

/** Starts a server with a new folder in `parent`, which is deleted when the server ends. */
export async function startObjectStore(name: ServerName, parent: string): Promise<ObjectStoreServer> {
  const kind = KINDS[name];
  const home = join(HOME, name);
  await mkdir(HOME, { recursive: true });
  await must("flock", [`${home}.lock`, "bash", join(import.meta.dirname, "install.sh"), name, home]);
  await mkdir(parent, { recursive: true });
  const folder = await mkdtemp(join(parent, "objects-"));
  const data = join(folder, "data");
  // MinIO uses each folder as a bucket.
  await mkdir(name === "minio" ? join(data, BUCKET) : data, { recursive: true });
  const port = await freePort();
  const child = startProgram(join(home, "server"), kind.args(port, data), {
    cwd: data,
    env: kind.env,
    output: "ignore",
  });
  const stop = async (): Promise<void> => {
    await child.stop("SIGKILL");
    await rm(folder, { recursive: true });
  };
  const endpoint = `http://127.0.0.1:${port}${kind.path ?? ""}`;
  try {
    const own = await whenReady(child, () => kind.prepare(endpoint, folder));
    const settings = { ...own, managedLedgerOffloadBucket: BUCKET, managedLedgerOffloadServiceEndpoint: endpoint };
    return { endpoint, pid: child.pid, settings, [Symbol.asyncDispose]: stop };
  } catch (cause) {
    await stop();
    throw new Error(`${name} is not ready at ${endpoint}`, { cause });
  }
}

async function whenReady<T>(child: Program, prepare: () => Promise<T>): Promise<T> {
  for (const endMs = Date.now() + READY_MS; ; await setTimeout(100)) {
    try {
      return await prepare();
    } catch (error) {
      if (child.hasEnded || Date.now() > endMs) throw error;
    }
  }
}

async function mustAnswer(url: string): Promise<void> {
  const response = await fetch(url);
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${url} has status ${response.status}`);
}
