// What a container engine and Testcontainers do for a set-up. Runs inside the namespaces of `enter.sh`.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarClient, type PulsarClientOptions } from "@pulsewire/client";
import { type Exit, onlyVariables, type Program, startProgram } from "../../support/program.ts";
import { pipeBoth, TcpRelay } from "../../support/tcp-relay.ts";

export type Environment = Record<string, string>;

/** The container's address in its network. Only a server that listens on all addresses answers there. */
export const ADDRESS = "127.0.0.2";
const PATIENCE_MS = 30_000;

/** Returns the environment of the Dockerfile. */
function imageEnvironment(): Environment {
  const image: Environment = { PATH: `${dirname(process.execPath)}:/usr/bin:/bin` };
  for (const [, name = "", value = ""] of readFileSync("/tmp/test/Dockerfile", "utf8").matchAll(/^ENV (\w+)=(.*)$/gm)) {
    image[name] = value.replace(/\$(\w+)/g, (_, variable) => image[variable] ?? "");
  }
  return image;
}

/** A process in the container. */
export class Running {
  readonly exit: Promise<Exit>;
  readonly #program: Program;

  constructor([command = "", ...args]: readonly string[], environment: Environment = {}) {
    const env = onlyVariables({ ...imageEnvironment(), ...environment });
    // Set-ups start servers in the background.
    this.#program = startProgram(command, args, { cwd: "/pulsar", env, errors: "pipe", leavesChildren: true });
    this.exit = this.#program.exit;
  }

  get stdout(): string {
    return this.#program.stdout;
  }

  get stderr(): string {
    return this.#program.stderr;
  }

  /** Polls a condition, as set-ups do. Rejects with the output if the process ends first. */
  async until(what: string, condition: () => unknown): Promise<void> {
    const endMs = Date.now() + PATIENCE_MS;
    while (!(await Promise.resolve(condition()).catch(() => false))) {
      assert(!this.#program.hasEnded && Date.now() < endMs, `no ${what}:\n${this.stdout}${this.stderr}`);
      await sleep(20);
    }
  }

  logs(text: string): Promise<void> {
    return this.until(`log line ${text}`, () => this.stdout.includes(text));
  }

  /** Waits for status 200, and for the body if one is given. */
  answers(url: string, { body, headers = {} }: { body?: string; headers?: Environment } = {}): Promise<void> {
    return this.until(`answer from ${url}`, async () => {
      const response = await fetch(url, { headers, signal: AbortSignal.timeout(2000) });
      return response.status === 200 && (body === undefined || (await response.text()) === body);
    });
  }

  /** Waits until the Dockerfile's health check passes. */
  healthy(): Promise<void> {
    return this.until("health", () => exec(["bin/health"]).then(() => true));
  }

  async stop(): Promise<void> {
    assert.equal(await this.#program.stop(), 0, this.stderr);
  }
}

export const bash = (script: string): string[] => ["/bin/bash", "-c", script];
export const sh = (script: string): string[] => ["/bin/sh", "-c", script];

/** Runs a command in the container and returns its output. Rejects unless it exits with 0. */
export async function exec(command: readonly string[], environment?: Environment): Promise<string> {
  const running = new Running(command, environment);
  assert.equal(await running.exit, 0, `${command.join(" ")}: ${running.stdout}${running.stderr}`);
  return running.stdout;
}

/** Runs `bin/pulsar-admin` with arguments that contain no spaces. */
export const admin = (line: string): Promise<string> => exec(["bin/pulsar-admin", ...line.split(" ")]);

/** Publishes a port of the container on a free port. `sent` returns what clients have sent through it. */
export async function publish(port: number): Promise<{ authority: string; sent(): string }> {
  let sent = "";
  const relay = await TcpRelay.open(`tcp://${ADDRESS}:${port}`, {
    join(outer, inner) {
      outer.on("data", (bytes) => (sent += bytes.toString("latin1")));
      pipeBoth(outer, inner);
    },
  });
  return { authority: `127.0.0.1:${relay.port}`, sent: () => sent };
}

interface Trip {
  topic?: string;
  inTransaction?: boolean;
}

/** Sends a message and receives it. */
export async function roundTrip(options: PulsarClientOptions, trip: Trip = {}): Promise<void> {
  const { topic = "orders", inTransaction = false } = trip;
  await using client = new PulsarClient(options);
  const consumer = await client.subscribe({ topic, subscription: "billing" });
  const producer = await client.createProducer({ topic });
  const transaction = inTransaction ? await client.newTransaction() : undefined;
  await producer.send({ data: "42 apples", ...(transaction && { transaction }) });
  await transaction?.commit();
  assert.equal((await consumer.receive(PATIENCE_MS)).text(), "42 apples");
}

/** Makes a round trip through a published port, and checks that the message itself has used it. */
export async function publishedRoundTrip(
  options: Omit<PulsarClientOptions, "serviceUrl"> = {},
  trip: Trip = {},
): Promise<void> {
  const port = await publish(6650);
  await roundTrip({ ...options, serviceUrl: `pulsar://${port.authority}` }, trip);
  assert.match(port.sent(), /42 apples/);
}

/** Returns the value that a setting has in the running server. */
export async function setting(name: string): Promise<string | undefined> {
  const response = await fetch(`http://${ADDRESS}:8080/admin/v2/brokers/configuration/runtime`);
  return ((await response.json()) as Environment)[name];
}
