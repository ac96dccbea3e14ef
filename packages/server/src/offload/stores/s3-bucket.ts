import type { S3Client } from "@aws-sdk/client-s3";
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
import { SILENCE_MAX_MS } from "./bucket-store.ts";
import { loadSdk } from "./load-sdk.ts";

/** The part of a request of the SDK that this file uses. */
interface UnsignedRequest {
  readonly body?: unknown;
  readonly headers: Record<string, string>;
}

/** Calculates the SHA-256 hash of bytes as hexadecimal digits, without blocking the server. */
type Sha256 = (bytes: Uint8Array) => Promise<string>;

/** Makes a client hash each uploaded part in the background. The SDK would block the server, for 8 MiB up to 40 ms. */
function hashInBackground(client: S3Client, sha256: Sha256): void {
  client.middlewareStack.add(
    (next) => async (args) => {
      const { body, headers } = args.request as UnsignedRequest;
      if (body instanceof Uint8Array) headers["x-amz-content-sha256"] = await sha256(body);
      return next(args);
    },
    { step: "build", name: "hashInBackground" },
  );
}

type Sdk = typeof import("@aws-sdk/client-s3");

/** A bucket of S3, or of a compatible storage. */
export class S3Bucket implements Bucket {
  readonly uri: string;
  /** With a single part, the connection is idle while this process hashes it, and while the storage syncs it. */
  readonly partsAtOnce = 4;
  readonly #sdk: Sdk;
  readonly #client: S3Client;
  readonly #bucket: string;

  private constructor(sdk: Sdk, { bucket, region, endpoint, credentials }: BucketTarget, sha256: Sha256) {
    const { accessKeyId, secretAccessKey } = credentials ?? {};
    // Not all compatible storages support the checksums that the SDK adds by default, a host name for each bucket, or a
    // request that waits for their consent.
    const compatible = {
      endpoint: endpoint as string,
      forcePathStyle: true,
      expectContinueHeader: false,
      requestChecksumCalculation: "WHEN_REQUIRED",
      responseChecksumValidation: "WHEN_REQUIRED",
    } as const;
    this.uri = endpoint === undefined ? `s3://${bucket}` : `${endpoint.replace(/\/$/, "")}/${bucket}`;
    this.#sdk = sdk;
    this.#bucket = bucket;
    // The time limit for connecting would also run while a request waits for one of the SDK's 50 sockets.
    const agent = { maxSockets: Number.POSITIVE_INFINITY };
    this.#client = new sdk.S3Client({
      maxAttempts: 1,
      requestHandler: { connectionTimeout: 5000, socketTimeout: SILENCE_MAX_MS, httpAgent: agent, httpsAgent: agent },
      ...(region === undefined ? {} : { region }),
      ...(endpoint === undefined ? {} : { ...compatible, region: region ?? "us-east-1" }),
      ...(accessKeyId === undefined || secretAccessKey === undefined
        ? {}
        : { credentials: { accessKeyId, secretAccessKey } }),
    });
    hashInBackground(this.#client, sha256);
  }

  /** Rejects with `InvalidConfiguration` if the AWS SDK is not installed. */
  static async open(target: BucketTarget, sha256: Sha256): Promise<S3Bucket> {
    return new S3Bucket(await loadSdk<Sdk>(target.driver, "@aws-sdk/client-s3"), target, sha256);
  }

  async put(name: string, Body: Uint8Array, metadata: ObjectMetadata, attempt: Attempt): Promise<void> {
    const put = new this.#sdk.PutObjectCommand({ ...this.#object(name), Body, Metadata: { ...metadata } });
    await this.#client.send(put, abortable(attempt));
  }

  async startUpload(name: string, metadata: ObjectMetadata, attempt: Attempt): Promise<Upload> {
    const { CreateMultipartUploadCommand, CompleteMultipartUploadCommand, UploadPartCommand } = this.#sdk;
    const create = new CreateMultipartUploadCommand({ ...this.#object(name), Metadata: { ...metadata } });
    const { UploadId } = await this.#client.send(create, abortable(attempt));
    const upload = { ...this.#object(name), UploadId };
    const Parts: { PartNumber: number; ETag: string | undefined }[] = [];
    return {
      add: async ({ bytes, index }, attempt) => {
        const PartNumber = index + 1;
        const part = new UploadPartCommand({ ...upload, PartNumber, Body: bytes });
        Parts[index] = { PartNumber, ETag: (await this.#client.send(part, abortable(attempt))).ETag };
      },
      complete: async (sizeBytes, attempt) => {
        // Joining the parts can take minutes, during which the storage keeps the connection in use.
        attempt.expect(Math.min(sizeBytes, 8 * 1024 * 1024));
        const complete = new CompleteMultipartUploadCommand({ ...upload, MultipartUpload: { Parts } });
        await this.#client.send(complete, abortable(attempt));
      },
    };
  }

  async read(name: string, offset: number, length: number, attempt: Attempt): Promise<Uint8Array> {
    const Range = `bytes=${offset}-${offset + length - 1}`;
    const command = new this.#sdk.GetObjectCommand({ ...this.#object(name), Range });
    const { Body, $metadata } = await this.#client.send(command, abortable(attempt));
    const bytes = await bytesOf(Body, length, attempt);
    // Only the answer to a range from 0 can be the whole object.
    if (offset > 0 && $metadata.httpStatusCode !== 206) throw new Error(FOREIGN_RESPONSE);
    return bytes;
  }

  async delete(name: string, attempt: Attempt): Promise<void> {
    await this.#client.send(new this.#sdk.DeleteObjectCommand(this.#object(name)), abortable(attempt));
  }

  async deleteUploads(name: string, attempt: Attempt): Promise<void> {
    const { ListMultipartUploadsCommand, AbortMultipartUploadCommand } = this.#sdk;
    const list = new ListMultipartUploadsCommand({ Bucket: this.#bucket, Prefix: name });
    // A gateway's page with status 200 passes for a deletion, but not for this list.
    const { Uploads = [] } = ownList(await this.#client.send(list, abortable(attempt)));
    for (const { UploadId } of Uploads.filter(({ Key }) => Key === name)) {
      await this.#client.send(new AbortMultipartUploadCommand({ ...this.#object(name), UploadId }), abortable(attempt));
    }
  }

  async list({ prefix, objectsMax, token }: PageRequest, attempt: Attempt): Promise<Page> {
    const list = new this.#sdk.ListObjectsV2Command({
      Bucket: this.#bucket,
      Prefix: prefix,
      MaxKeys: objectsMax,
      ContinuationToken: token,
    });
    const page = ownList(await this.#client.send(list, abortable(attempt)));
    const { Contents = [], IsTruncated, NextContinuationToken } = page;
    const objects = Contents.map(({ Key = "", Size = 0, LastModified }) => ({
      name: Key,
      sizeBytes: Size,
      modifiedMs: LastModified?.getTime() ?? 0,
    }));
    return { objects, next: IsTruncated === false ? undefined : NextContinuationToken };
  }

  async metadataOf(name: string, attempt: Attempt): Promise<ObjectMetadata> {
    const head = new this.#sdk.HeadObjectCommand(this.#object(name));
    return (await this.#client.send(head, abortable(attempt))).Metadata ?? {};
  }

  failureOf(error: Error): Failure {
    const { name, message, $metadata } = error as Error & {
      $metadata?: { httpStatusCode?: number; clockSkewCorrected?: boolean };
    };
    return {
      status: $metadata?.httpStatusCode,
      name: $metadata?.clockSkewCorrected ? "RequestTimeTooSkewed" : name,
      message: message === "" || message === "UnknownError" ? name : message,
    };
  }

  close(): void {
    this.#client.destroy();
  }

  #object(name: string): { Bucket: string; Key: string } {
    return { Bucket: this.#bucket, Key: name };
  }
}

/** Throws if a response is not a list. Even an empty list has fields, such as the name of the bucket. */
function ownList<T extends object>(response: T): T {
  if (Object.entries(response).some(([name, value]) => name !== "$metadata" && value !== undefined)) return response;
  throw new Error(FOREIGN_RESPONSE);
}

function abortable({ signal }: Attempt): { abortSignal: AbortSignal } {
  return { abortSignal: signal };
}
