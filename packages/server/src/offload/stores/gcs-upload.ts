import type { Attempt, Part, Upload } from "./bucket.ts";

/** A request that sends or receives the bytes of an object. */
export interface Transfer {
  readonly method: "GET" | "POST" | "PUT" | "DELETE";
  readonly url: string;
  readonly headers?: Record<string, string>;
  /** A body to send as JSON. */
  readonly data?: object;
  readonly body?: Uint8Array;
  readonly signal: AbortSignal;
}

/** A response with the status 2xx or 308. */
export interface Transferred {
  readonly status: number;
  readonly headers: Headers;
  readonly data: unknown;
}

/** All parts but the last must have a multiple of this length. */
const UNIT_BYTES = 256 * 1024;

/**
 * An upload to Google Cloud Storage. Each response says how many bytes are stored, which can be fewer than were sent.
 * The storage ignores bytes that it already has, so a failed request can be sent again as it is.
 */
export class ResumableUpload implements Upload {
  readonly #url: string;
  readonly #send: (transfer: Transfer) => Promise<Transferred>;
  #storedBytes = 0;
  #isComplete = false;

  constructor(url: string, send: (transfer: Transfer) => Promise<Transferred>) {
    this.#url = url;
    this.#send = send;
  }

  async add({ bytes, offset }: Part, attempt: Attempt): Promise<void> {
    const end = offset + bytes.length;
    const total = bytes.length % UNIT_BYTES === 0 ? "*" : end;
    while (this.#storedBytes < end) {
      const start = this.#storedBytes;
      const stored = await this.#put(`${start}-${end - 1}/${total}`, bytes.subarray(start - offset), attempt);
      if (stored === "all" && total === "*") throw new Error("the storage has ended the upload too early");
      if (stored !== "all" && stored <= start) throw new Error("the storage has accepted no bytes");
      this.#isComplete = stored === "all";
      this.#storedBytes = stored === "all" ? end : stored;
    }
  }

  async complete(sizeBytes: number, attempt: Attempt): Promise<void> {
    if (this.#isComplete || (await this.#put(`*/${sizeBytes}`, new Uint8Array(0), attempt)) === "all") return;
    throw new Error("the storage has not completed the upload");
  }

  async cancel({ signal }: Attempt): Promise<void> {
    await this.#send({ method: "DELETE", url: this.#url, signal });
  }

  /** Returns the number of stored bytes, or `all` once the object exists. */
  async #put(range: string, body: Uint8Array, { signal }: Attempt): Promise<number | "all"> {
    const headers = { "content-range": `bytes ${range}`, "content-type": "application/octet-stream" };
    const response = await this.#send({ method: "PUT", url: this.#url, headers, body, signal });
    if (response.status !== 308) return "all";
    return Number(/-(\d+)$/.exec(response.headers.get("range") ?? "")?.[1] ?? -1) + 1;
  }
}
