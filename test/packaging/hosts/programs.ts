import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { startProgram } from "../../support/program.ts";

/** Only ends a wait that hangs. */
const PATIENCE_MS = 90_000;

/** Starts a shell command. This process fails if the command ends. */
export function serve(command: string): void {
  void startProgram("sh", ["-c", command], { output: "inherit" }).exit.then((code) => {
    throw new Error(`${command} ended with ${code}`);
  });
}

/** Polls another program until `attempt` resolves. Rejects with its last error if that takes too long. */
export async function eventually<T>(attempt: () => Promise<T>): Promise<T> {
  const endMs = Date.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await attempt();
    } catch (error) {
      if (Date.now() > endMs) throw error;
      await sleep(100);
    }
  }
}

export function listening(port: number): Promise<void> {
  return eventually(async () => {
    const socket = connect(port, "127.0.0.1");
    await once(socket, "connect");
    socket.destroy();
  });
}
