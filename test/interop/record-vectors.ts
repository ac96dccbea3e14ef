// Records the frames between official clients and a real broker as test data for protocol/vectors/. It keeps one
// example for each command, direction and client, and for each combination of fields.
// node --conditions=source test/interop/record-vectors.ts
import { writeFileSync } from "node:fs";
import type { Socket } from "node:net";
import { join } from "node:path";
import { COMMAND_NAMES, type Command, CommandType, createFrameDecoder } from "@pulsewire/protocol";
import { root } from "../support/bundle.ts";
import { run } from "../support/process.ts";
import { freePort, startRealBroker } from "../support/real-broker.ts";
import { pipeBoth, TcpRelay } from "../support/tcp-relay.ts";
import { java, type Program, python } from "./programs.ts";

interface Vector {
  client: string;
  from: "client" | "broker";
  command: string;
  /** The complete frame. */
  hex: string;
}

/** Longer frames are skipped, because shorter ones contain the same fields. */
const FRAME_BYTES_MAX = 1500;
const PER_SHAPE = 1;

/** Describes the fields of a message, including nested ones. Frames with the same fields are recorded once. */
function shapeOf(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? "" : `[${shapeOf(value[0])}]`;
  if (value === null || typeof value !== "object" || value instanceof Uint8Array) return "";
  return Object.entries(value)
    .filter(([, v]) => v !== undefined && !(Array.isArray(v) && v.length === 0))
    .map(([k, v]) => `${k}{${shapeOf(v)}}`)
    .join(",");
}

class Recorder {
  readonly vectors: Vector[] = [];
  readonly #counts = new Map<string, number>();

  record(client: string, from: Vector["from"], command: Command, frame: Uint8Array): void {
    if (client === "" || frame.length > FRAME_BYTES_MAX) return;
    const name = COMMAND_NAMES[command.type] ?? "?";
    const key = `${client} ${from} ${name} ${shapeOf(command.body)}`;
    const count = this.#counts.get(key) ?? 0;
    if (count >= PER_SHAPE) return;
    this.#counts.set(key, count + 1);
    this.vectors.push({ client, from, command: name, hex: Buffer.from(frame).toString("hex") });
  }
}

/** Splits one direction of a connection into frames and reports them. */
function follow(onFrame: (command: Command, frame: Uint8Array) => void): (chunk: Uint8Array) => void {
  let buffered = Buffer.alloc(0);
  return (chunk) => {
    buffered = Buffer.concat([buffered, chunk]);
    while (buffered.length >= 4) {
      const size = 4 + buffered.readUInt32BE(0);
      if (buffered.length < size) return;
      const frame = Buffer.from(buffered.subarray(0, size));
      buffered = buffered.subarray(size);
      createFrameDecoder({ onFrame: (command) => onFrame(command, frame) }, { frameSizeBytesMax: 1 << 24 }).push(frame);
    }
  };
}

/** The Python client identifies itself as `Pulsar-CPP-v4.2.0`. */
function clientName(version: string): string {
  return version.includes("CPP") ? "python" : "java";
}

function tap(recorder: Recorder, recording: () => boolean, brokerPort: number, port: number): Promise<TcpRelay> {
  const record = (client: Socket, broker: Socket): void => {
    // The broker's own clients also use this proxy, so CONNECT determines the name.
    let name = "";
    const fromClient = follow((c, f) => {
      if (c.type === CommandType.CONNECT) name = recording() ? clientName(c.body.clientVersion) : "";
      recorder.record(name, "client", c, f);
    });
    const fromBroker = follow((c, f) => recorder.record(name, "broker", c, f));
    pipeBoth(client.on("data", fromClient), broker.on("data", fromBroker));
  };
  return TcpRelay.open(`pulsar://127.0.0.1:${brokerPort}`, { port, join: record });
}

async function main(): Promise<void> {
  const recorder = new Recorder();
  let recording = false;
  // The broker advertises the proxy's port on an additional listener, so that clients stay connected to the proxy.
  const tapPort = await freePort();
  const brokerPort = await freePort();
  const tapped = await tap(recorder, () => recording, brokerPort, tapPort);
  const settings = [`advertisedListeners=tap:pulsar://127.0.0.1:${tapPort}`, "internalListenerName=tap"];
  const broker = await startRealBroker(settings, { brokerPort });
  try {
    for (const program of [python, java] as readonly Program[]) {
      await program.prepare();
      recording = true;
      const [command, ...args] = program.command;
      const env = { ...program.env, PULSAR_URL: `pulsar://127.0.0.1:${tapPort}`, PULSAR_ADMIN_URL: broker.adminUrl };
      await run(command, args, { env, timeoutMs: 10 * 60_000 });
    }
  } finally {
    tapped.close();
    await broker.stop();
  }
  const order = (v: Vector): string => `${v.command} ${v.client} ${v.from}`;
  recorder.vectors.sort((a, b) => (order(a) < order(b) ? -1 : 1));
  const lines = recorder.vectors.map((v) => JSON.stringify(v));
  writeFileSync(join(root, "protocol", "vectors", "frames.json"), `[\n${lines.join(",\n")}\n]\n`);
  console.log(`${lines.length} frames of ${new Set(recorder.vectors.map((v) => v.command)).size} commands`);
}

await main();
