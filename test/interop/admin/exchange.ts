import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { TestRuntime } from "../../../packages/server/src/broker/connection/protocol-client-fixture.ts";

/** A request to the admin REST API and the answer of a server. */
export interface Exchange {
  method: string;
  path: string;
  body?: string;
  status: number;
  /** The body of the answer, parsed if it is JSON. Undefined if it is empty. */
  answer?: unknown;
}

/** A server that listens on real sockets, unless it has a runtime in memory. */
export interface Server {
  adminUrl: string;
  runtime?: TestRuntime;
}

const fileOf = (name: string): string => join(import.meta.dirname, `${name}.jsonl`);

/** Reads the recorded exchanges of a file, one per line. */
export function readExchanges(name: string): Exchange[] {
  const lines = readFileSync(fileOf(name), "utf8").trimEnd().split("\n");
  return lines.map((line) => JSON.parse(line) as Exchange);
}

/** Longer answers are not stored. They belong to requests that are listed as different. */
const ANSWER_LENGTH_MAX = 30_000;

export function writeExchanges(name: string, exchanges: readonly Exchange[]): void {
  const lines = exchanges.map(({ answer, ...exchange }) => {
    const isShort = answer !== undefined && JSON.stringify(answer).length <= ANSWER_LENGTH_MAX;
    // Remove the path of the folder that the broker ran in.
    return `${JSON.stringify({ ...exchange, ...(isShort ? { answer } : {}) }).replace(/rocksdb:[^"]*/g, "rocksdb:")}\n`;
  });
  writeFileSync(fileOf(name), lines.join(""));
}

/** Sends a request. Returns status 0 if the server does not answer in time. */
export async function ask(server: Server, { method, path, body }: Omit<Exchange, "status">): Promise<Exchange> {
  const request = { method, path, ...(body === undefined ? {} : { body }) };
  const headers = { "content-type": "application/json", accept: "application/json" };
  try {
    const url = `${server.adminUrl}${path}`;
    const init = { method, headers, ...(body === undefined ? {} : { body }) };
    const response = await (server.runtime?.network.fetch(new Request(url, init)) ??
      fetch(url, { ...init, signal: AbortSignal.timeout(20_000) }));
    const text = await response.text();
    return { ...request, status: response.status, ...(text === "" ? {} : { answer: parsed(text) }) };
  } catch (error) {
    if ((error as Error).name !== "TimeoutError") throw error;
    return { ...request, status: 0 };
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // Some answers are plain text or HTML.
    return text;
  }
}
