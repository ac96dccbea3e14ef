import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";

interface Stored {
  bytes: Buffer;
  headers: Record<string, string>;
}

/** A small part of the S3 protocol, with one bucket in memory. */
export class S3Server implements AsyncDisposable {
  readonly objects: Map<string, Stored> = new Map();
  /** The parts of unfinished uploads, by upload id. */
  readonly uploads: Map<string, { key: string; headers: Record<string, string>; parts: Buffer[] }> = new Map();
  /** If set, all requests fail with this status and error code. */
  failure: { status: number; code: string } | undefined;
  /** Number of the next requests that receive no response. */
  unanswered = 0;
  /** Whether objects are sent in chunks, without their length. */
  isChunked = false;
  /** Whether to answer as some compatible storages: no list of uploads, 404 for deleting a missing key, empty tokens. */
  isMinimal = false;
  /** Number of requests for the bytes of an object. */
  reads = 0;
  /** If set, answers the requests for the bytes of an object. */
  onRead: ((response: ServerResponse) => void) | undefined;
  /** Sizes of the received bodies. */
  readonly bodies: number[] = [];
  /** Their signed hashes. */
  readonly hashes: (string | string[] | undefined)[] = [];
  readonly #server: Server;

  private constructor(server: Server) {
    this.#server = server;
  }

  static async start(): Promise<S3Server> {
    const http = createServer((request, response) => void server.#answer(request, response));
    const server = new S3Server(http);
    await new Promise<void>((resolve) => http.listen(0, "127.0.0.1", resolve));
    return server;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<ServerResponse> {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const body = Buffer.concat(chunks);
    if (this.unanswered > 0) {
      this.unanswered--;
      return response;
    }
    if (body.length > 0) {
      this.bodies.push(body.length);
      this.hashes.push(request.headers["x-amz-content-sha256"]);
    }
    const { pathname, searchParams } = new URL(request.url ?? "/", this.url);
    const [, bucket, key = ""] = decodeURIComponent(pathname).split("/");
    const { status, code } = this.failure ?? (bucket === "cold" ? {} : { status: 404, code: "NoSuchBucket" });
    if (status !== undefined) return error(response, status, code);
    if (this.isMinimal && searchParams.has("uploads")) return error(response, 501, "NotImplemented");
    if (searchParams.has("uploads") || searchParams.has("uploadId")) {
      return this.#upload(request, response, key, searchParams, body);
    }
    if (key === "") return this.#list(response, searchParams.get("prefix") ?? "");
    if (request.method === "PUT") this.objects.set(key, { bytes: body, headers: metadataOf(request) });
    const isMissing = request.method === "DELETE" && !this.objects.delete(key);
    if (isMissing && this.isMinimal) return error(response, 404, "NoSuchKey");
    if (request.method === "GET" || request.method === "HEAD") return this.#get(request, response, key);
    return response.writeHead(request.method === "DELETE" ? 204 : 200, { etag: '"e"' }).end();
  }

  #get(request: IncomingMessage, response: ServerResponse, key: string): ServerResponse {
    if (this.onRead !== undefined) {
      this.onRead(response);
      return response;
    }
    const object = this.objects.get(key);
    if (object === undefined) return error(response, 404, request.method === "HEAD" ? "" : "NoSuchKey");
    const [, first = "0", last = ""] = /bytes=(\d+)-(\d+)/.exec(request.headers.range ?? "") ?? [];
    if (Number(first) >= object.bytes.length) return error(response, 416, "InvalidRange");
    const bytes = object.bytes.subarray(Number(first), last === "" ? undefined : Number(last) + 1);
    response.writeHead(206, { ...object.headers, ...(this.isChunked ? {} : { "content-length": bytes.length }) });
    if (request.method === "HEAD") return response.end();
    this.reads++;
    return response.end(bytes);
  }

  #list(response: ServerResponse, prefix: string): ServerResponse {
    const contents = [...this.objects]
      .filter(([key]) => key.startsWith(prefix))
      .map(([key, { bytes }]) => `<Contents><Key>${key}</Key><Size>${bytes.length}</Size></Contents>`);
    const token = this.isMinimal ? "<NextContinuationToken></NextContinuationToken>" : "";
    return xml(response, `<ListBucketResult><Name>cold</Name>${contents.join("")}${token}</ListBucketResult>`);
  }

  #upload(
    request: IncomingMessage,
    response: ServerResponse,
    key: string,
    query: URLSearchParams,
    body: Buffer,
  ): ServerResponse {
    const id = query.get("uploadId") ?? `u${this.uploads.size + 1}`;
    const upload = this.uploads.get(id);
    if (request.method === "GET") {
      const uploads = [...this.uploads].map(
        ([UploadId, u]) => `<Upload><Key>${u.key}</Key><UploadId>${UploadId}</UploadId></Upload>`,
      );
      return xml(
        response,
        `<ListMultipartUploadsResult><Bucket>cold</Bucket>${uploads.join("")}</ListMultipartUploadsResult>`,
      );
    }
    if (request.method === "POST" && upload === undefined) {
      this.uploads.set(id, { key, headers: metadataOf(request), parts: [] });
      return xml(response, `<InitiateMultipartUploadResult><UploadId>${id}</UploadId></InitiateMultipartUploadResult>`);
    }
    if (upload === undefined) return error(response, 404, "NoSuchUpload");
    if (request.method === "PUT") upload.parts[Number(query.get("partNumber")) - 1] = body;
    else this.uploads.delete(id);
    if (request.method === "POST") {
      this.objects.set(key, { bytes: Buffer.concat(upload.parts), headers: upload.headers });
      return xml(response, "<CompleteMultipartUploadResult></CompleteMultipartUploadResult>");
    }
    return response.writeHead(request.method === "DELETE" ? 204 : 200, { etag: '"e"' }).end();
  }
}

function metadataOf({ headers }: IncomingMessage): Record<string, string> {
  return Object.fromEntries(
    Object.entries(headers).flatMap(([name, value]) => (name.startsWith("x-amz-meta-") ? [[name, String(value)]] : [])),
  );
}

function error(response: ServerResponse, status: number, code = ""): ServerResponse {
  response.writeHead(status, { "content-type": "application/xml" });
  return response.end(
    code === "" ? undefined : `<Error><Code>${code}</Code><Message>${code} for the test</Message></Error>`,
  );
}

function xml(response: ServerResponse, body: string): ServerResponse {
  return response.writeHead(200, { "content-type": "application/xml" }).end(`<?xml version="1.0"?>${body}`);
}
