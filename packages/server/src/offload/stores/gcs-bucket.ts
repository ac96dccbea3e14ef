import type { Storage } from "@google-cloud/storage";
import type { ObjectMetadata } from "../object-store.ts";
import type { BucketTarget } from "../offload-target.ts";
import {
  type Attempt,
  type Bucket,
  bytesOf,
  type Failure,
  FOREIGN_RESPONSE,
  type Page,
  type PageRequest,
  type Upload,
} from "./bucket.ts";
import { ResumableUpload, type Transfer, type Transferred } from "./gcs-upload.ts";
import { loadSdk } from "./load-sdk.ts";
import { type ReadFile, readServiceAccountKey } from "./service-account-key.ts";

type Sdk = typeof import("@google-cloud/storage");

const ANONYMOUS = "anonymous";

interface Client {
  readonly storage: Storage;
  /** Sends requests with the credentials of `storage`. */
  readonly http: Pick<Storage["storageTransport"]["authClient"], "request">;
}

export interface GcsPlatform {
  readonly readFile: ReadFile;
  /** Wraps an HTTP agent, so that it reports a response whose connection closes before the end of the body. */
  watchingAgent(protocol: string, agent: object | undefined, onCut: () => void): object;
}

/** The fields of an object in the JSON API. */
interface ObjectResource {
  readonly name: string;
  readonly size?: string;
  readonly updated?: string;
  readonly metadata?: ObjectMetadata;
}

/** A failed request. Those for a token have `response`, and those to the storage the other fields. */
interface RequestError extends Error {
  readonly code?: unknown;
  readonly reason?: string | undefined;
  readonly isBare?: boolean;
  readonly response?: { status?: number; data?: { error?: string | Error; error_description?: string } };
}

/** A bucket of Google Cloud Storage. Uses the SDK's HTTP client instead of its methods, which cannot be aborted. */
export class GcsBucket implements Bucket {
  readonly uri: string;
  readonly #bucket: string;
  readonly #connect: () => Promise<Client>;
  readonly #platform: GcsPlatform;
  #client: Client;

  private constructor(
    { bucket, endpoint }: BucketTarget,
    client: Client,
    connect: () => Promise<Client>,
    platform: GcsPlatform,
  ) {
    this.uri = endpoint === undefined ? `gs://${bucket}` : `${endpoint.replace(/\/$/, "")}/${bucket}`;
    this.#bucket = bucket;
    this.#client = client;
    this.#connect = connect;
    this.#platform = platform;
  }

  /** Rejects with `InvalidConfiguration` if the SDK is not installed, or if the key file is not valid. */
  static async open(target: BucketTarget, platform: GcsPlatform): Promise<GcsBucket> {
    const sdk = await loadSdk<Sdk>(target.driver, "@google-cloud/storage");
    const connect = (): Promise<Client> => clientFor(sdk, target, platform.readFile);
    return new GcsBucket(target, await connect(), connect, platform);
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
    const url = `${this.#objectUrl(name)}?alt=media`;
    const headers = { range: `bytes=${offset}-${offset + length - 1}` };
    const read = (body: unknown): Promise<Uint8Array> => bytesOf(body, length, attempt);
    return (await this.#transfer({ method: "GET", url, headers, signal: attempt.signal }, read)).data as Uint8Array;
  }

  async delete(name: string, { signal }: Attempt): Promise<void> {
    await this.#transfer({ method: "DELETE", url: this.#objectUrl(name), signal });
  }

  async list({ prefix, objectsMax, token }: PageRequest, attempt: Attempt): Promise<Page> {
    const query = new URLSearchParams({ prefix, maxResults: `${objectsMax}`, ...(token ? { pageToken: token } : {}) });
    const url = `${this.#url("")}?${query}`;
    const { items, nextPageToken } = await this.#json<{ items?: ObjectResource[]; nextPageToken?: string }>(
      url,
      attempt,
    );
    const objects = (items ?? []).map(({ name, size, updated }) => ({
      name,
      sizeBytes: Number(size ?? 0),
      modifiedMs: updated === undefined ? 0 : Date.parse(updated),
    }));
    return { objects, next: nextPageToken };
  }

  async metadataOf(name: string, attempt: Attempt): Promise<ObjectMetadata> {
    return (await this.#json<ObjectResource>(this.#objectUrl(name), attempt)).metadata ?? {};
  }

  failureOf(thrown: Error): Failure {
    const { code, reason, isBare = false, response, message: own } = thrown as RequestError;
    const status = response?.status ?? (typeof code === "number" && code >= 100 ? code : undefined);
    const { error = thrown, error_description: description } = response?.data ?? {};
    // The server that issues tokens has the errors of OAuth 2.0.
    if (typeof error === "string") return { status, name: error, message: description ?? error };
    // The URL of an upload is a secret, because it needs no other credentials.
    const message = (error.message || own || `status ${status}`).replace(/upload_id=[^&\s]+/g, "upload_id=...");
    if (/bucket does not exist/i.test(message)) return { status, name: "NoSuchBucket", message };
    if (/^no such object/i.test(message)) return { status, name: "NoSuchKey", message };
    if (/default credentials/i.test(message)) return { status: 401, name: undefined, message };
    return { status, name: reason, message, isBare };
  }

  /** Forgets the access token, and reads the key file again, because it may have been replaced. */
  async renewCredentials(): Promise<void> {
    this.#client = await this.#connect();
  }

  #url(service: string): string {
    return `${this.#client.storage.apiEndpoint}${service}/storage/v1/b/${encodeURIComponent(this.#bucket)}/o`;
  }

  #objectUrl(name: string): string {
    return `${this.#url("")}/${encodeURIComponent(name)}`;
  }

  async #json<T>(url: string, { signal }: Attempt): Promise<T> {
    const { data } = await this.#transfer({ method: "GET", url, signal });
    if (!/^\s*\{/.test(data as string)) throw new Error(FOREIGN_RESPONSE);
    return JSON.parse(data as string) as T;
  }

  /** Sends a request, and reads the body of a successful response with `read`. */
  async #transfer(transfer: Transfer, read: (body: unknown) => Promise<unknown> = ownText): Promise<Transferred> {
    // The library keeps waiting for the rest of a body after the connection has closed.
    const cut = Promise.withResolvers<never>();
    const onCut = (): void => cut.reject(new Error("the connection closed before the end of the response"));
    const receive = async (): Promise<Transferred> => {
      const { status, headers, data } = await this.#client.http.request({
        ...(transfer as Transfer & { body?: Uint8Array<ArrayBuffer> }),
        responseType: "stream",
        // The library's own errors would contain the request, with its token and its bytes.
        validateStatus: () => true,
        // At this point, the library has chosen the agent of a proxy, if there is one.
        adapter: (options, send) => {
          const agent = ({ protocol }: URL): object => this.#platform.watchingAgent(protocol, options.agent, onCut);
          return send({ ...options, agent: agent as never });
        },
      });
      if (status < 300 || status === 308) return { status, headers, data: await read(data) };
      throw Object.assign(new Error(`status ${status}`), { code: status }, errorIn(await textOf(data)));
    };
    return Promise.race([receive(), cut.promise]);
  }
}

async function textOf(body: unknown): Promise<string> {
  const decoder = new TextDecoder();
  let text = "";
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) text += decoder.decode(chunk, { stream: true });
  return text;
}

/** Reads the body of a successful response. Rejects if it is a web page. */
async function ownText(body: unknown): Promise<string> {
  const text = await textOf(body);
  if (/^\s*</.test(text)) throw new Error(FOREIGN_RESPONSE);
  return text;
}

/** Returns the description of an error in the body of a response. A download has plain text instead of JSON. */
function errorIn(body: string): Partial<RequestError> {
  // An emulator sends its errors without a body.
  if (body === "") return { isBare: true };
  try {
    const { code, message, errors } = JSON.parse(body).error;
    return typeof message === "string" ? { message, reason: code === 404 ? "notFound" : errors?.[0]?.reason } : {};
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
    // No request needs the project, but the library would ask the machine's metadata service for it.
    projectId: "unused",
    useAuthWithCustomEndpoint: hasCredentials,
    // With an API key, the library looks for no other credentials.
    ...(hasCredentials ? {} : { clientOptions: { apiKey: ANONYMOUS } }),
    ...(endpoint === undefined ? {} : { apiEndpoint: endpoint }),
    ...(keyFile === undefined ? {} : { credentials: await readServiceAccountKey(keyFile, readFile) }),
  });
  const { authClient } = storage.storageTransport;
  // For another endpoint, sign a token with the key instead of asking Google for one.
  authClient.useJWTAccessWithScope = !isGoogle;
  return { storage, http: hasCredentials ? authClient : authClient.fromAPIKey(ANONYMOUS) };
}
