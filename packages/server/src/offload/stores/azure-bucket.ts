import type { ContainerClient, RestError } from "@azure/storage-blob";
import type { ObjectMetadata } from "../object-store.ts";
import { OffloadError } from "../offload-error.ts";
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
import { loadSdk } from "./load-sdk.ts";

type Sdk = typeof import("@azure/storage-blob");

/** A container of Azure Blob Storage. Its objects are block blobs. */
export class AzureBucket implements Bucket {
  readonly uri: string;
  readonly #container: ContainerClient;

  private constructor(container: ContainerClient) {
    // The query can be a signature.
    this.uri = container.url.replace(/\?.*/, "");
    this.#container = container;
  }

  /**
   * Rejects with `InvalidConfiguration` if the SDK is not installed, or if the environment names no account.
   * @param variable Returns a variable of the environment, where Pulsar looks for the account too.
   */
  static async open(target: BucketTarget, variable: (name: string) => string | undefined): Promise<AzureBucket> {
    const sdk = await loadSdk<Sdk>(target.driver, "@azure/storage-blob");
    const required = (name: string, format: RegExp, content: string): string => {
      const value = variable(name)?.trim() ?? "";
      if (format.test(value)) return value;
      const detail = `the driver ${target.driver} needs ${content} in the environment variable ${name}`;
      throw new OffloadError(
        "InvalidConfiguration",
        value === "" ? detail : `${detail}, which contains something else`,
      );
    };
    const account = required("AZURE_STORAGE_ACCOUNT", /^[a-z\d]+$/i, "the name of a storage account").toLowerCase();
    const key = required("AZURE_STORAGE_ACCESS_KEY", /^[a-z\d+/]+=*$/i, "the account's key, in Base64,");
    const { bucket, endpoint = `https://${account}.blob.core.windows.net` } = target;
    const credential = new sdk.StorageSharedKeyCredential(account, key);
    const service = new sdk.BlobServiceClient(endpoint, credential, { retryOptions: { maxTries: 1 } });
    return new AzureBucket(service.getContainerClient(bucket));
  }

  async put(name: string, bytes: Uint8Array, metadata: ObjectMetadata, { signal }: Attempt): Promise<void> {
    const blob = this.#container.getBlockBlobClient(name);
    await blob.upload(bytes, bytes.length, { metadata: { ...metadata }, abortSignal: signal });
  }

  async startUpload(name: string, metadata: ObjectMetadata): Promise<Upload> {
    const blob = this.#container.getBlockBlobClient(name);
    const ids: string[] = [];
    return {
      add: async ({ bytes, index }, { signal }) => {
        // The ids of a blob's blocks must have the same length.
        const id = new TextEncoder().encode(String(index).padStart(6, "0")).toBase64();
        await blob.stageBlock(id, bytes, bytes.length, { abortSignal: signal });
        ids[index] = id;
      },
      complete: async (_sizeBytes, { signal }) => {
        await blob.commitBlockList(ids, { metadata: { ...metadata }, abortSignal: signal });
      },
    };
  }

  async read(name: string, offset: number, length: number, attempt: Attempt): Promise<Uint8Array> {
    const options = { abortSignal: attempt.signal, maxRetryRequests: 0 };
    const { readableStreamBody } = await this.#container.getBlobClient(name).download(offset, length, options);
    return bytesOf(readableStreamBody, length, attempt);
  }

  /** Also deletes a blob that consists only of the blocks of an interrupted upload. */
  async delete(name: string, { signal }: Attempt): Promise<void> {
    // Azure rejects the deletion of a blob without its snapshots.
    await this.#container.getBlobClient(name).delete({ deleteSnapshots: "include", abortSignal: signal });
  }

  async list({ prefix, objectsMax, token }: PageRequest, { signal }: Attempt): Promise<Page> {
    // In its default format, Apache Arrow, the SDK can take a cut response for a shorter list.
    const blobs = this.#container.listBlobsFlat({ prefix, responseFormat: "Xml", abortSignal: signal });
    const pages = blobs.byPage({ maxPageSize: objectsMax, ...(token ? { continuationToken: token } : {}) });
    const page = await pages.next().catch((cause: Error) => {
      // The SDK does not check that the response is a list.
      const isForeign = cause instanceof TypeError || (cause as RestError).statusCode === 200;
      throw isForeign ? new Error(FOREIGN_RESPONSE, { cause }) : cause;
    });
    if (page.done) return { objects: [], next: undefined };
    const { containerName, segment, continuationToken } = page.value;
    // The SDK can take any other XML or HTML for an empty list.
    if (!containerName) throw new Error(FOREIGN_RESPONSE);
    const objects = segment.blobItems.map(({ name, properties }) => ({
      name,
      sizeBytes: properties.contentLength ?? 0,
      modifiedMs: properties.lastModified.getTime(),
    }));
    return { objects, next: continuationToken };
  }

  async metadataOf(name: string, { signal }: Attempt): Promise<ObjectMetadata> {
    return (await this.#container.getBlobClient(name).getProperties({ abortSignal: signal })).metadata ?? {};
  }

  failureOf(error: Error): Failure {
    const { statusCode: status, code, message, response } = error as RestError;
    // The response to a HEAD request has the code only in a header.
    const name = response?.headers.get("x-ms-error-code") ?? code;
    // Further lines have the id and the time of the request.
    return { status, name, message: message.split("\n")[0] || (name ?? `status ${status}`) };
  }
}
