import { fstatSync, read } from "node:fs";
import { open } from "node:fs/promises";
import type { Readable } from "node:stream";
import { promisify } from "node:util";
import { NotTextError } from "@pulsewire/runtime/decode-text";
import { joined } from "@pulsewire/runtime/joined";
import { heapLeftBytes } from "@pulsewire/runtime/node";
import { parsedBytesOf } from "@pulsewire/workbench/messages/parsed-size";
import { LINE_MAX_MB, type TextLine, TextLines } from "@pulsewire/workbench/messages/text-lines";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";

/** Where the messages of `send` come from. */
export interface SendInput {
  readonly kind: "arguments" | "lines" | "whole";
  /** The name of the file, for errors. */
  readonly name: string;
  /** Returns the texts in groups, as they arrive. Throws a `TypeError` for invalid input. */
  read(): AsyncIterable<readonly TextLine[]> | Iterable<readonly TextLine[]>;
  /** Ends the reading, which then throws. */
  close(): void;
}

interface InputOptions {
  readonly file?: string | undefined;
  readonly whole?: boolean | undefined;
  readonly lines?: boolean | undefined;
}

/** Rejects with a `UsageError` if the options contradict each other, or if the file cannot be read. */
export async function openInput(
  texts: readonly string[],
  { file, whole, lines }: InputOptions,
  stdin: () => Readable,
): Promise<SendInput> {
  const isDash = texts.length === 1 && texts[0] === "-" && file === undefined;
  if (texts.length > 0 && !isDash) {
    const flag = file !== undefined ? "--file" : whole === true ? "--whole" : undefined;
    if (flag !== undefined) throw new UsageError(`Give the messages either as arguments or with ${flag}, not both`);
    return { kind: "arguments", name: "The arguments", read: () => [texts], close: () => undefined };
  }
  const isFile = file !== undefined && file !== "-";
  const name = isFile ? file : "Standard input";
  const stream = isFile ? await openFile(file) : stdin();
  const close = (): void => void stream.destroy();
  if ("isTTY" in stream && stream.isTTY === true) {
    console.error(`${whole === true ? "Type the message" : "Type one message in each line"}. Ctrl-D ends the input.`);
  }
  return whole === true
    ? { kind: "whole", name, read: () => wholeOf(stream), close }
    : { kind: "lines", name, read: () => linesOf(stream, name, lines === true), close };
}

async function openFile(path: string): Promise<Readable> {
  const unreadable = (reason: string): UsageError =>
    new UsageError(printable(`--file: cannot read ${path}: ${reason}`));
  const file = await open(path).catch((error: Error) => Promise.reject(unreadable(error.message)));
  if (!(await file.stat()).isDirectory()) return file.createReadStream();
  await file.close();
  throw unreadable("it is a folder");
}

async function* linesOf(stream: Readable, name: string, keepsBytes: boolean): AsyncGenerator<TextLine[]> {
  if (!keepsBytes) await checkText(stream, name);
  const lines = new TextLines(name, { keepsBytes, check: checkHeap });
  for await (const chunk of stream) yield lines.push(chunk);
  yield lines.end();
}

/** Reads a file in advance, and rejects with a `NotTextError` if any part is not text. A pipe can be read only once. */
async function checkText(stream: Readable, name: string): Promise<void> {
  if (!("fd" in stream && typeof stream.fd === "number" && fstatSync(stream.fd).isFile())) return;
  const lines = new TextLines(name, { check: checkHeap });
  try {
    for (let position = 0; !stream.destroyed;) {
      const { buffer, bytesRead } = await promisify(read)(stream.fd, Buffer.allocUnsafe(2 ** 16), 0, 2 ** 16, position);
      if (bytesRead === 0) return void lines.end();
      lines.push(buffer.subarray(0, bytesRead));
      position += bytesRead;
    }
  } catch (error) {
    // Other errors occur again while the lines are sent, and then get the number of their line.
    if (error instanceof NotTextError) throw error;
  }
}

/** Throws a `TypeError` if parsing a line could end the process. */
function checkHeap(line: Uint8Array): void {
  if (line.length < 2 ** 20) return;
  const neededBytes = parsedBytesOf(line);
  if (heapLeftBytes(neededBytes) > neededBytes) return;
  const isArray = /^\s*\[/.test(new TextDecoder().decode(line.subarray(0, 100)));
  const advice = isArray ? "If it is a JSON array, put each item on one line with jq -c '.[]'" : "Split it";
  throw new TypeError(`The line does not fit into the heap. ${advice}, or raise Node's --max-old-space-size`);
}

async function* wholeOf(stream: Readable): AsyncGenerator<Uint8Array[]> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of stream) {
    bytes += chunk.length;
    if (bytes > LINE_MAX_MB * 2 ** 20) throw new TypeError(`The message is larger than ${LINE_MAX_MB} MB`);
    chunks.push(chunk);
  }
  yield [joined(chunks)];
}
