import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import type { ClusterOptions } from "@pulsewire/server";
import { bundle, root } from "../../support/bundle.ts";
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
  readonly #child: ChildProcess;
  #memoryAtStartBytes = 0;
  /** Rejects when the process ends. */
  readonly #died: Promise<never>;

  private constructor(child: ChildProcess, died: Promise<never>, { serviceUrl, adminUrl }: Addresses) {
    this.serviceUrl = serviceUrl;
    this.adminUrl = adminUrl;
    this.#child = child;
    this.#died = died;
  }

  /** Starts a cluster. The options are sent as JSON. Rejects if the cluster does not start. */
  static async start(options: ClusterOptions = {}): Promise<AttackedServer> {
    await mkdir(join(root, ".cache"), { recursive: true });
    const folder = await mkdtemp(join(root, ".cache", "hostile-"));
    try {
      const program = join(folder, "server.mjs");
      await bundle({ entry: "test/failures/hostile/server-program.ts", outfile: program });
      const child = fork(program, [JSON.stringify(options)], { execArgv: [] });
      const died = once(child, "exit").then(([code, signal]): never => {
        throw new Error(`the server's process ended with ${code ?? signal}`);
      });
      died.catch(() => undefined); // `during` reports it
      const [addresses] = (await Promise.race([once(child, "message"), died])) as [Addresses];
      const server = new AttackedServer(child, died, addresses);
      server.#memoryAtStartBytes = await server.#peakMemoryBytes();
      return server;
    } finally {
      await rm(folder, { recursive: true });
    }
  }

  /** Runs an attack while an innocent client sends itself messages. Rejects if one is lost or the server's process ends. */
  during(attack: () => Promise<void>): Promise<Harm> {
    return Promise.race([this.#measure(attack), this.#died]);
  }

  async #measure(attack: () => Promise<void>): Promise<Harm> {
    await using innocent = await InnocentClient.connect({ serviceUrl: this.serviceUrl, pid: this.#child.pid ?? 0 });
    const latency = innocent.measure();
    try {
      await attack();
    } finally {
      await latency.stop();
    }
    return { latencyMs: latency.worstMs, memoryBytes: (await this.#peakMemoryBytes()) - this.#memoryAtStartBytes };
  }

  async #peakMemoryBytes(): Promise<number> {
    this.#child.send("memory");
    const [bytes] = (await once(this.#child, "message")) as [number];
    return bytes;
  }

  /** Stops the server's process. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.kill("SIGKILL");
    await this.#died.catch(() => undefined);
  }
}
