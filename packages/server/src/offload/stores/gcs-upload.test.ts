import { expect, it } from "vitest";
import { ResumableUpload } from "./gcs-upload.ts";

const UNIT = 256 * 1024;
const attempt = { signal: new AbortController().signal, expect: () => undefined };
const part = { bytes: new Uint8Array(2 * UNIT), index: 0, offset: 0 };

/** Returns an upload whose responses report these numbers of stored bytes, and the requests that it sends. */
function answering(...stored: (number | "all")[]): { upload: ResumableUpload; sent: string[] } {
  const sent: string[] = [];
  const upload = new ResumableUpload("session", async ({ headers, body }) => {
    const count = stored[sent.push(`${headers?.["content-range"]} with ${body?.length}`) - 1];
    if (count === "all") return { status: 200, headers: new Headers(), data: "" };
    return { status: 308, headers: new Headers(count ? { range: `bytes=0-${count - 1}` } : {}), data: "" };
  });
  return { upload, sent };
}

it("sends the rest of a part that the storage has stored only in part", async () => {
  const { upload, sent } = answering(UNIT, 2 * UNIT, "all");
  await upload.add(part, attempt);
  await upload.complete(2 * UNIT, attempt);
  expect(sent).toEqual(["bytes 0-524287/* with 524288", "bytes 262144-524287/* with 262144", "bytes */524288 with 0"]);
});

it("fails if the storage makes no progress, or ends the object too early", async () => {
  await expect(answering(0).upload.add(part, attempt)).rejects.toThrow("accepted no bytes");
  await expect(answering("all").upload.add(part, attempt)).rejects.toThrow("too early");
  await expect(answering(UNIT).upload.complete(2 * UNIT, attempt)).rejects.toThrow("not completed");
});
