import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { realPulsarHome } from "../../support/real-broker.ts";
import type { Context, Suite } from "../context.ts";
import { type Figure, type Findings, median, OURS } from "../figures.ts";
import { output, peakMb } from "../program.ts";
import { type BenchServer, deleteTopic, startOurs, subscribe } from "../servers.ts";
import { shippedFile } from "../shipped.ts";

const CLI = shippedFile("server", "cli.cjs");
const PULSAR_CLIENT = join(realPulsarHome, "bin/pulsar-client");
const PAYLOAD_BYTES = 100;
/** The targets: the share of the time of `pulsar-client`, and of the client's rate. */
const [TIME_SHARE_MAX, RATE_SHARE_MIN] = [1 / 10, 1 / 3];
/** How much more memory all messages may need than a third of them. */
const GROWTH_MAX = 1.25;
/** The slow reader takes nothing at first, and then pauses after each read. Both times are in ms. */
const [STALL_MS, PAUSE_MS] = [3000, 2];

const fullName = (topic: string): string => `persistent://public/default/${topic}`;

async function wallMs(command: readonly string[]): Promise<number> {
  const startMs = performance.now();
  await output(command);
  return performance.now() - startMs;
}

async function oneMessage({ serviceUrl }: BenchServer, rounds: number): Promise<Findings> {
  const hasJava = existsSync(join(realPulsarHome, "lib-tools"));
  const ours = [process.execPath, CLI, "send", "one", "hello", "--url", serviceUrl];
  const java = [PULSAR_CLIENT, "--service-url", serviceUrl, "produce", "one", "-m", "hello"];
  const times: [number[], number[]] = [[], []];
  // The first round creates the topic and Java's archive of classes.
  for (let round = 0; round <= rounds; round++) {
    times[0].push(await wallMs(ours));
    if (hasJava) times[1].push(await wallMs(java));
  }
  const [oursMs = 0, javaMs = 0] = times.map((all) => median(all.slice(1)));
  const time = { what: "send one message", unit: "ms", more: false };
  const figures: Figure[] = [{ ...time, who: OURS, value: oursMs }];
  if (!hasJava) return { figures, notes: ["pulsar-client was not found; run test/interop/real-pulsar/setup.sh"] };
  figures.push(
    { ...time, who: "pulsar-client", value: javaMs },
    {
      what: "send one message, ours : Java",
      who: OURS,
      value: oursMs / javaMs,
      unit: "×",
      more: false,
      target: TIME_SHARE_MAX,
      isAgainstJvm: true,
    },
  );
  return { figures, notes: [] };
}

interface Piped {
  readonly perSecond: number;
  /** The highest resident memory of the processes, in MB. */
  readonly tailMb: number;
  readonly sendMb: number;
}

/** Copies messages with `tail --json | send --json`, and checks that all have arrived. */
async function pipe(server: BenchServer, count: number, isSlow: boolean): Promise<Piped> {
  await subscribe(server, fullName("copy"), "keep");
  const common = ["--json", "--url", server.serviceUrl];
  const startMs = performance.now();
  const send = spawn(process.execPath, [CLI, "send", "copy", ...common], { stdio: ["pipe", "pipe", "inherit"] });
  const tail = spawn(process.execPath, [CLI, "tail", "source", "--until-end", "--count", `${count}`, ...common], {
    stdio: ["ignore", isSlow ? "pipe" : send.stdin, "inherit"],
  });
  const peaks = [0, 0];
  const sampling = setInterval(() => {
    for (const [i, { pid }] of [tail, send].entries()) peaks[i] = peakMb(pid as number) ?? (peaks[i] as number);
  }, 50);
  const [answer, ended] = [send.stdout.toArray(), once(send, "close")];
  if (tail.stdout === null) send.stdin.destroy();
  else {
    await delay(STALL_MS);
    for await (const chunk of tail.stdout) {
      if (!send.stdin.write(chunk)) await once(send.stdin, "drain");
      await delay(PAUSE_MS);
    }
    send.stdin.end();
  }
  await ended.finally(() => clearInterval(sampling));
  const perSecond = count / ((performance.now() - startMs) / 1000);
  const { sent } = JSON.parse((await answer).join("")) as { sent: number };
  if (sent !== count) throw new Error(`send has confirmed ${sent} of ${count} messages`);
  await deleteTopic(server, fullName("copy"));
  return { perSecond, tailMb: peaks[0] as number, sendMb: peaks[1] as number };
}

async function manyMessages(server: BenchServer, { bundles, quick, progress }: Context): Promise<Figure[]> {
  const count = quick ? 300_000 : 1_000_000;
  const { serviceUrl } = server;
  await subscribe(server, fullName("source"), "keep");
  await output([
    process.execPath,
    CLI,
    "send",
    "source",
    "a".repeat(PAYLOAD_BYTES),
    "-n",
    `${count}`,
    "--url",
    serviceUrl,
  ]);
  progress("the client's own rate");
  const { lines } = await output([process.execPath, bundles.client, serviceUrl, `${count}`, `${PAYLOAD_BYTES}`]);
  const own = JSON.parse(lines.at(-1) as string) as { produced_per_s: number; consumed_per_s: number };
  // A copy reads and sends each message once.
  const ownPerSecond = 1 / (1 / own.produced_per_s + 1 / own.consumed_per_s);
  progress("tail | send");
  const third = await pipe(server, Math.round(count / 3), false);
  const all = await pipe(server, count, false);
  progress("tail | a slow reader | send");
  const slow = await pipe(server, count, true);
  const rate = { what: `copy ${count.toLocaleString("en")} messages`, unit: "1/s" };
  const memory = { who: OURS, unit: "MB", more: false };
  return [
    { what: "produce", who: "client", unit: "1/s", value: own.produced_per_s },
    { what: "consume", who: "client", unit: "1/s", value: own.consumed_per_s },
    { ...rate, who: OURS, value: all.perSecond, target: ownPerSecond * RATE_SHARE_MIN },
    { ...rate, who: "client", value: ownPerSecond },
    ...(["tail", "send"] as const).flatMap((name) => [
      { ...memory, what: `memory of ${name}, a third of the messages`, value: third[`${name}Mb`] },
      {
        ...memory,
        what: `memory of ${name}, all messages`,
        value: all[`${name}Mb`],
        target: third[`${name}Mb`] * GROWTH_MAX,
      },
    ]),
    { ...memory, what: "memory of tail, slow reader", value: slow.tailMb, target: third.tailMb * GROWTH_MAX },
  ];
}

async function run(context: Context): Promise<Findings> {
  context.progress("building the packages");
  context.buildPackages();
  const server = await startOurs(CLI);
  try {
    context.progress("send one message");
    const one = await oneMessage(server, context.quick ? 3 : 9);
    const figures = [...one.figures, ...(await manyMessages(server, context))];
    const method = `Messages have ${PAYLOAD_BYTES} bytes. The commands' times include their start. The client's rate of copying is that of producing and consuming in turn.`;
    return { figures, notes: [method, ...one.notes] };
  } finally {
    await server.stop();
  }
}

export const terminal: Suite = { name: "terminal", title: "The commands send and tail", run };
