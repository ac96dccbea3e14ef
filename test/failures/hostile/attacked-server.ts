import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterOptions } from "@pulsewire/server";
import { bundle, root } from "../../support/bundle.ts";
import { type Program, startProgram } from "../../support/program.ts";
import { InnocentClient } from "./innocent-client.ts";

/** Maximum growth of the server's memory during an attack, in bytes. */
export const MEMORY_BYTES_MAX = 300e6;

/** The effect of an attack on the server and its other clients. */
export interface Harm {
  /** Maximum time that the innocent client waited for a message, in ms. */
  latencyMs: number;
  /** Maximum growth of the server's memory since its start, in bytes. Earlier attacks are included. */
  memoryBytes: number;
}

interface Addresses {
  serviceUrl: string;
  adminUrl: string;
}

/**
 * A cluster in its own process, so that its memory and its pauses can be measured.
 *
 * ```ts
 * await using server = await AttackedServer.start();
 * const harm = await server.during(async () => { … });
 * expectHarmless(harm);
 * ```
 *
 * Prepare the attack before you call `during`, because the innocent client runs in the test's process. On Linux, the
 * time in which other programs used the processor does not count as latency.
 */
export class AttackedServer implements AsyncDisposable {
  readonly serviceUrl: string;
  readonly adminUrl: string;
  readonly #program: Program;
  #memoryAtStartBytes = 0;

  private constructor(program: Program, { serviceUrl, adminUrl }: Addresses) {
    this.serviceUrl = serviceUrl;
    this.adminUrl = adminUrl;
    this.#program = program;
  }

  /** Starts a cluster. The options are sent as JSON. Rejects if the cluster does not start. */
  static async start(options: ClusterOptions = {}): Promise<AttackedServer> {
    await mkdir(join(root, ".cache"), { recursive: true });
    const folder = await mkdtemp(join(root, ".cache", "hostile-"));
    try {
      const program = join(folder, "server.mjs");
      await bundle({ entry: "test/failures/hostile/server-program.ts", outfile: program });
      const started = startProgram(process.execPath, [program, JSON.stringify(options)], { input: "pipe" });
      const server = new AttackedServer(started, JSON.parse(await started.line()) as Addresses);
      server.#memoryAtStartBytes = await server.#peakMemoryBytes();
      return server;
    } finally {
      await rm(folder, { recursive: true });
    }
  }

  /** Runs an attack while an innocent client sends itself messages. Rejects if one is lost or the server's process ends. */
  during(attack: () => Promise<void>): Promise<Harm> {
    const died = this.#program.exit.then((exit) =>
      Promise.reject(new Error(`the server's process ended with ${exit}`)),
    );
    return Promise.race([this.#measure(attack), died]);
  }

  async #measure(attack: () => Promise<void>): Promise<Harm> {
    await using innocent = await InnocentClient.connect({ serviceUrl: this.serviceUrl, pid: this.#program.pid });
    const latency = innocent.measure();
    try {
      await attack();
    } finally {
      await latency.stop();
    }
    return { latencyMs: latency.worstMs, memoryBytes: (await this.#peakMemoryBytes()) - this.#memoryAtStartBytes };
  }

  async #peakMemoryBytes(): Promise<number> {
    this.#program.say("memory");
    return Number(await this.#program.line());
  }

  /** Stops the server's process. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#program.stop("SIGKILL");
  }
}
