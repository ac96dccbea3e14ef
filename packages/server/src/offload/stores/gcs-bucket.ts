import type { Storage } from "@google-cloud/storage";
import type { ObjectMetadata } from "../object-store.ts";
import type { BucketTarget } from "../offload-target.ts";
import {
  type Attempt,
  type Bucket,
  bytesOf,
  type Failure,
  type Page,
  type PageRequest,
  type Upload,
} from "./bucket.ts";
import { SILENCE_MAX_MS } from "./bucket-store.ts";
import { ResumableUpload, type Transfer, type Transferred } from "./gcs-upload.ts";
import { loadSdk } from "./load-sdk.ts";
import { type ReadFile, readServiceAccountKey } from "./service-account-key.ts";

type Sdk = typeof import("@google-cloud/storage");

const ANONYMOUS = "anonymous";

interface Client {
  readonly storage: Storage;
  /** Sends requests with the credentials of `storage`. */
  readonly http: Pick<Storage["authClient"], "request">;
}

/** The fields of the SDK's errors. Requests for bytes have `response`, and the others `code` and `errors`. */
interface SdkError extends Error {
  readonly code?: unknown;
  readonly errors?: readonly { reason?: string }[];
  readonly response?: { status?: number; data?: { error?: string | SdkError; error_description?: string } };
}

/**
 * A bucket of Google Cloud Storage. Transfers bytes with the SDK's HTTP client instead of its streams, which cannot be
 * aborted.
 */
export class GcsBucket implements Bucket {
  readonly uri: string;
  readonly #bucket: string;
  readonly #connect: () => Promise<Client>;
  #client: Client;

  private constructor({ bucket, endpoint }: BucketTarget, client: Client, connect: () => Promise<Client>) {
    this.uri = endpoint === undefined ? `gs://${bucket}` : `${endpoint.replace(/\/$/, "")}/${bucket}`;
    this.#bucket = bucket;
    this.#client = client;
    this.#connect = connect;
  }

  /** Rejects with `InvalidConfiguration` if the SDK is not installed, or if the key file is not valid. */
  static async open(target: BucketTarget, readFile: ReadFile): Promise<GcsBucket> {
    const sdk = await loadSdk<Sdk>(target.driver, "@google-cloud/storage", "@7");
    const connect = (): Promise<Client> => clientFor(sdk, target, readFile);
    return new GcsBucket(target, await connect(), connect);
  }

  async put(name: string, bytes: Uint8Array, metadata: ObjectMetadata, attempt: Attempt): Promise<void> {
    const upload = await this.startUpload(name, metadata, attempt);
    await upload.add({ bytes, index: 0, offset: 0 }, attempt);
    await upload.complete(bytes.length, attempt);
  }

  async startUpload(name: string, metadata: ObjectMetadata, { signal }: Attempt): Promise<Upload> {
    const url = `${this.#url("/upload")}?uploadType=resumable&name=${encodeURIComponent(name)}`;
    const data = { name, metadata, contentType: "application/octet-stream" };
    const { headers } = await this.#transfer({ method: "POST", url, data, signal });
    const session = headers.get("location");
    if (session === null) throw new Error("the storage has not started an upload");
    return new ResumableUpload(session, (transfer) => this.#transfer(transfer));
  }

  async read(name: string, offset: number, length: number, attempt: Attempt): Promise<Uint8Array> {
    const url = `${this.#url("")}/${encodeURIComponent(name)}?alt=media`;
    const headers = { range: `bytes=${offset}-${offset + length - 1}` };
    const { data } = await this.#transfer({ method: "GET", url, headers, signal: attempt.signal }, "stream");
    return bytesOf(data, length, attempt);
  }

  async delete(name: string): Promise<void> {
    await this.#client.storage.bucket(this.#bucket).file(name).delete();
  }

  async list({ prefix, objectsMax, token }: PageRequest): Promise<Page> {
    const query = { prefix, autoPaginate: false, maxResults: objectsMax, ...(token ? { pageToken: token } : {}) };
    const [files, next] = await this.#client.storage.bucket(this.#bucket).getFiles(query);
    const objects = files.map(({ name, metadata: { size, updated } }) => ({
      name,
      sizeBytes: Number(size ?? 0),
      modifiedMs: updated === undefined ? 0 : Date.parse(updated),
    }));
    return { objects, next: (next as { pageToken?: string } | null)?.pageToken };
  }

  async metadataOf(name: string): Promise<ObjectMetadata> {
    const [{ metadata = {} }] = await this.#client.storage.bucket(this.#bucket).file(name).getMetadata();
    return metadata as ObjectMetadata;
  }

  failureOf(thrown: Error): Failure {
    const { code, response, message: own } = thrown as SdkError;
    const status = response?.status ?? (typeof code === "number" && code >= 100 ? code : undefined);
    const { error = thrown as SdkError, error_description: description } = response?.data ?? {};
    // The server that issues tokens has the errors of OAuth 2.0.
    if (typeof error === "string") return { status, name: error, message: description ?? error };
    // The URL of an upload is a secret, because it needs no other credentials.
    const message = (error.message || own || `status ${status}`).replace(/upload_id=[^&\s]+/g, "upload_id=...");
    if (/bucket does not exist/i.test(message)) return { status, name: "NoSuchBucket", message };
    if (/default credentials/i.test(message)) return { status: 401, name: undefined, message };
    return { status, name: error.errors?.[0]?.reason, message };
  }

  /** Forgets the access token, and reads the key file again, because it may have been replaced. */
  async renewCredentials(): Promise<void> {
    this.#client = await this.#connect();
  }

  #url(service: string): string {
    return `${this.#client.storage.apiEndpoint}${service}/storage/v1/b/${encodeURIComponent(this.#bucket)}/o`;
  }

  async #transfer(transfer: Transfer, responseType: "stream" | "text" = "text"): Promise<Transferred> {
    // The library's own errors would contain the request, with its token and its bytes.
    const response = await this.#client.http.request({ ...transfer, responseType, validateStatus: () => true });
    const { status, headers, data } = response;
    // The headers are a plain object in some versions of the library.
    if (status < 300 || status === 308) return { status, headers: new Headers(headers), data };
    let text = "";
    if (typeof data === "string") text = data;
    else for await (const chunk of data as AsyncIterable<Uint8Array>) text += new TextDecoder().decode(chunk);
    throw Object.assign(new Error(`status ${status}`), { code: status }, errorIn(text));
  }
}

/** Returns the description of an error in the body of a response. A download has plain text instead of JSON. */
function errorIn(body: string): Partial<SdkError> {
  try {
    const { message, errors } = JSON.parse(body).error;
    return typeof message === "string" ? { message, errors } : {};
  } catch {
    return /^[^<\n]{1,500}$/.test(body.trim()) ? { message: body.trim() } : {};
  }
}

async function clientFor(sdk: Sdk, { endpoint, credentials }: BucketTarget, readFile: ReadFile): Promise<Client> {
  const keyFile = credentials?.keyFile;
  const isGoogle = endpoint === undefined || new URL(endpoint).hostname.endsWith(".googleapis.com");
  // As in the SDK, another endpoint does not receive the credentials of the machine.
  const hasCredentials = isGoogle || keyFile !== undefined;
  const storage = new sdk.Storage({
    // No request needs the project, but version 9 would ask the machine's metadata service for it.
    projectId: "unused",
    retryOptions: { autoRetry: false },
    timeout: SILENCE_MAX_MS,
    useAuthWithCustomEndpoint: hasCredentials,
    // With an API key, the library looks for no other credentials.
    ...(hasCredentials ? {} : { clientOptions: { apiKey: ANONYMOUS } }),
    ...(endpoint === undefined ? {} : { apiEndpoint: endpoint }),
    ...(keyFile === undefined ? {} : { credentials: await readServiceAccountKey(keyFile, readFile) }),
  });
  // Version 9 has moved the client.
  const { authClient } = (storage as { storageTransport?: Pick<Storage, "authClient"> }).storageTransport ?? storage;
  // For another endpoint, sign a token with the key instead of asking Google for one.
  authClient.useJWTAccessWithScope = !isGoogle;
  return { storage, http: hasCredentials ? authClient : authClient.fromAPIKey(ANONYMOUS) };
}
