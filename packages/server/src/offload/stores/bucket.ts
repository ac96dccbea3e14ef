import type { ObjectMetadata, StoredObject } from "../object-store.ts";

/** One attempt at a request. */
export interface Attempt {
  /** Aborted if the storage stays silent, or if the caller no longer needs the result. */
  readonly signal: AbortSignal;
  /** Starts the time limit again, with additional time for transferring this number of bytes. */
  expect(bytes: number): void;
}

/** A part of a large object. All parts but the last have the same length, a multiple of 256 KiB. */
export interface Part {
  readonly bytes: Uint8Array;
  /** The position among the parts, from 0. */
  readonly index: number;
  readonly offset: number;
}

/** An object that is being uploaded in parts. A failed call can be repeated. */
export interface Upload {
  add(part: Part, attempt: Attempt): Promise<void>;
  /** Creates the object from its parts. */
  complete(sizeBytes: number, attempt: Attempt): Promise<void>;
  /** Discards the parts. Needed only if `Bucket.deleteUploads` cannot find them. */
  cancel?(attempt: Attempt): Promise<void>;
}

export interface PageRequest {
  readonly prefix: string;
  readonly objectsMax: number;
  /** `next` of the previous page. */
  readonly token: string | undefined;
}

export interface Page {
  readonly objects: readonly StoredObject[];
  /** Identifies the next page. Empty or undefined on the last page. */
  readonly next: string | undefined;
}

/** What an SDK reports about a failed request. */
export interface Failure {
  /** The HTTP status. Undefined without a response. */
  readonly status: number | undefined;
  /** The service's name for the error, such as `NoSuchKey`. */
  readonly name: string | undefined;
  readonly message: string;
  /** Whether a 404 without a name can mean a missing bucket. */
  readonly isBare?: boolean;
}

/** The message for a response with a successful status and a foreign body, such as the page of a gateway. */
export const FOREIGN_RESPONSE = "the response does not come from the storage. Check the endpoint";

/**
 * The requests of one cloud service. Each method makes one attempt, and rejects with the error of the SDK.
 * `BucketStore` adds time limits, retries and error codes.
 */
export interface Bucket {
  /** The URI of the bucket, for people. */
  readonly uri: string;
  /** Number of parts of an upload to send at the same time. Default: 1, which also keeps them in order. */
  readonly partsAtOnce?: number;
  /** Stores an object that is shorter than a part. */
  put(name: string, bytes: Uint8Array, metadata: ObjectMetadata, attempt: Attempt): Promise<void>;
  startUpload(name: string, metadata: ObjectMetadata, attempt: Attempt): Promise<Upload>;
  read(name: string, offset: number, length: number, attempt: Attempt): Promise<Uint8Array>;
  delete(name: string, attempt: Attempt): Promise<void>;
  /** Deletes the parts of interrupted uploads, which are not visible as an object but cost money. */
  deleteUploads?(name: string, attempt: Attempt): Promise<void>;
  list(request: PageRequest, attempt: Attempt): Promise<Page>;
  metadataOf(name: string, attempt: Attempt): Promise<ObjectMetadata>;
  failureOf(error: Error): Failure;
  /** Obtains new credentials after the service has rejected the current ones. */
  renewCredentials?(): Promise<void>;
  close?(): void;
}

/** Reads the body of a response into one buffer. The functions of the SDKs copy the bytes twice. */
export async function bytesOf(body: unknown, lengthMax: number, attempt: Attempt): Promise<Uint8Array> {
  const bytes = new Uint8Array(lengthMax);
  let at = 0;
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    if (at + chunk.length > lengthMax) throw new Error("the storage has sent more than the requested range");
    attempt.expect(0);
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return at === lengthMax ? bytes : bytes.slice(0, at);
}
