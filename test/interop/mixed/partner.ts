import { join } from "node:path";
import { startProgram } from "../../support/program.ts";
import { v5Libraries } from "../programs.ts";
import type { Receipts } from "./receipts.ts";

/** The official client in a process of its own, which sends and receives messages. */
export interface Partner {
  /** Resolves when its producer and all of its consumers are connected. */
  ready: Promise<void>;
  /** Stops its producer, and resolves with the values of the messages that the broker has confirmed. */
  stopSending(): Promise<string[]>;
  /** How often it has lost its connection. It then sends and receives some messages again. */
  readonly disconnections: number;
  /** Ends the process. */
  end(): Promise<void>;
}

export interface PartnerOptions {
  serviceUrl: string;
  topic: string;
  keys: number;
  /** The names of its stream consumers. */
  streams: readonly string[];
  /** Receives the messages of its consumers. */
  receipts: Receipts;
}

/** Starts the official client. */
export function startPartner({ serviceUrl, topic, keys, streams, receipts }: PartnerOptions): Partner {
  const log = "-Dorg.slf4j.simpleLogger";
  const logging = [`${log}.defaultLogLevel=off`, `${log}.log.org.apache.pulsar.client.impl.ClientCnx=info`];
  const program = join(import.meta.dirname, "Partner.java");
  const args = ["-Xmx512m", ...logging, "-cp", v5Libraries, program, topic, `${keys}`, ...streams];
  const ready = Promise.withResolvers<void>();
  const sent = Promise.withResolvers<string[]>();
  // Failures are reported when the promises are awaited.
  for (const { promise } of [ready, sent]) promise.catch(() => undefined);
  const rejected = new Set<string>();
  const late = new Set<string>();
  const logged: string[] = [];
  const fail = (reason: string): void => {
    const error = new Error([reason, ...logged.slice(-40)].join("\n"));
    ready.reject(error);
    sent.reject(error);
  };
  const output = (line: string): void => {
    const [word = "", key = "", value = "", time = ""] = line.split(" ");
    if (word === "ready") ready.resolve();
    else if (word === "sent") sent.resolve(valuesUpTo(Number(key)).filter((v) => !rejected.has(v)));
    else if (word === "rejected") rejected.add(`official:${key}`);
    else if (word === "late") late.add(value);
    else if (word === "failed") fail(line);
    else {
      // Each report of a late message precedes its receipt, and excuses only that one.
      const isLate = word === "stream" && late.delete(value);
      receipts.add(word, { client: "official", key, value, timeMs: Number(time), isLate });
    }
  };
  let disconnections = 0;
  const errors = (line: string): void => {
    logged.push(line);
    if (line.includes(" Disconnected ")) disconnections++;
  };
  const partner = startProgram("java", args, { env: { PULSAR_URL: serviceUrl }, input: "pipe", output, errors });
  void partner.exit.then((exit) => fail(`the official client ended with ${exit}`));
  return {
    ready: ready.promise,
    get disconnections() {
      return disconnections;
    },
    stopSending() {
      partner.say("");
      return sent.promise;
    },
    async end() {
      await partner.endInput();
    },
  };
}

function valuesUpTo(count: number): string[] {
  return Array.from({ length: count }, (_, i) => `official:${i}`);
}
