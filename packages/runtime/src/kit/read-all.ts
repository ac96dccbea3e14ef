import { NetworkError } from "../network.ts";
import { joined } from "./joined.ts";

/** Reads all chunks of a response body. Rejects with `AnswerTooLarge` if the body has more than `bytesMax` bytes. */
export async function readAll(
  chunks: AsyncIterable<Uint8Array>,
  bytesMax: number,
  url: string,
): Promise<Uint8Array<ArrayBuffer>> {
  const kept: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of chunks) {
    bytes += chunk.length;
    if (bytes > bytesMax)
      throw new NetworkError("AnswerTooLarge", `the response from ${url} has more than ${bytesMax} bytes`);
    kept.push(chunk);
  }
  return joined(kept);
}
