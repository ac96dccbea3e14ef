import type { GetObjectCommand } from "@aws-sdk/client-s3";

/** A GET request for a part of a resource, with all headers. */
export interface PartRequest {
  /** Scheme, host and port, such as `https://bucket.example:443`. */
  readonly origin: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly lengthMax: number;
}

/** Downloads parts of objects faster than the AWS SDK. */
export interface Downloader {
  /** Returns the part, or `undefined` if the response is not the requested part. */
  download(request: PartRequest): Promise<Uint8Array | undefined>;
  close(): void;
}

/** The fields of a signed request of the SDK. */
interface SignedRequest {
  readonly protocol: string;
  readonly hostname: string;
  readonly port?: number;
  readonly path: string;
  readonly query?: Readonly<Record<string, string | string[] | null>>;
  readonly headers: Readonly<Record<string, string>>;
}

export interface DownloadedPart {
  /** Undefined if the SDK has received the response. */
  bytes?: Uint8Array;
}

/**
 * Makes a command of the SDK use a downloader. The SDK still finds the endpoint and signs the request. It also sends
 * the request itself if the downloader does not support the response, such as an error.
 */
export function downloadWith(downloader: Downloader, command: GetObjectCommand, lengthMax: number): DownloadedPart {
  const part: DownloadedPart = {};
  command.middlewareStack.add(
    (next) => async (args) => {
      const bytes = await downloader.download(partRequest(args.request as SignedRequest, lengthMax));
      if (bytes === undefined) return next(args);
      part.bytes = bytes;
      return { response: { statusCode: 206, headers: {} }, output: { $metadata: {} } };
    },
    { step: "deserialize", priority: "high", name: "download" },
  );
  return part;
}

function partRequest(request: SignedRequest, lengthMax: number): PartRequest {
  const { protocol, hostname, port, path, query = {}, headers } = request;
  const origin = `${protocol}//${hostname}${port === undefined ? "" : `:${port}`}`;
  const parameters = Object.entries(query).flatMap(([name, values]) =>
    [values ?? ""].flat().map((value) => `${encodeURIComponent(name)}=${encodeURIComponent(value)}`),
  );
  const search = parameters.length === 0 ? "" : `?${parameters.join("&")}`;
  return { origin, path: path + search, headers, lengthMax };
}
