import { readFile, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { join } from "node:path";
import { runAtEnd } from "./bound-process.ts";
import { must, type RunningServer } from "./process.ts";
import { startProgram } from "./program.ts";

const here = join(import.meta.dirname, "../interop/real-pulsar");
/** Folder of the broker's files. It can be outside the checkout, so that several checkouts share the download. */
export const realPulsarHome: string = process.env.REAL_PULSAR_HOME ?? here;

/**
 * Ports below those that systems give to outgoing connections. A broker needs seconds to open its ports, and such a
 * connection could take one of them meanwhile.
 */
const [PORT_MIN, PORT_COUNT] = [10_000, 16_000];
/** Starts at random, so that several processes rarely try the same ports. */
let nextPort = Math.floor(Math.random() * PORT_COUNT);

/** Returns an unused port. */
export async function freePort(): Promise<number> {
  for (let tried = 0; tried < PORT_COUNT; tried++) {
    const port = PORT_MIN + (nextPort++ % PORT_COUNT);
    const isFree = await new Promise<boolean>((resolve) => {
      const server = createServer().once("error", () => resolve(false));
      server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
    });
    if (isFree) return port;
  }
  throw new Error(`no port from ${PORT_MIN} on is free`);
}

/** The versions of Apache Pulsar that the tests can start. 5.0.1 needs Java 21. */
export const VERSIONS = ["2.10.2", "3.0.7", "3.2.3", "4.0.8", "4.2.4", "5.0.1"] as const;
export type Version = (typeof VERSIONS)[number];

/** For tests without transactions. With them, each topic reads a system topic of its namespace before it loads. */
export const NO_TRANSACTIONS = "transactionCoordinatorEnabled=false";

export interface RealBrokerOptions {
  /** Default: a free port. */
  readonly brokerPort?: number;
  /** Default 4.2.4. */
  readonly version?: Version;
  /** Whether to use the default settings of the version instead of those of the reference broker. */
  readonly hasDefaults?: boolean;
  /** A super user's token, if the settings turn on authentication. */
  readonly token?: string;
  /** The name of the cluster. Default `standalone`. */
  readonly cluster?: string;
}

export interface RealBroker extends RunningServer {
  /** Time from the start command until the default namespace exists, in ms. */
  readonly readyMs: number;
  /** Stops the broker's process without closing its connections, or lets it continue. */
  signal(signal: "SIGSTOP" | "SIGCONT"): Promise<void>;
  /** Stops the broker, and starts it with the same ports and data. With `isCrash`, it stops by SIGKILL. */
  restart(options?: { readonly isCrash?: boolean }): Promise<void>;
}

/** Downloads a broker, unless it is already there. */
export function downloadBroker(version: Version): Promise<void> {
  return must("bash", [join(realPulsarHome, "setup.sh"), "-v", version], { onLine: () => undefined });
}

/**
 * Starts an Apache Pulsar broker on free ports and waits until it is healthy. Downloads it if necessary. Stopping it
 * deletes its data.
 */
export async function startRealBroker(
  settings: readonly string[] = [],
  { brokerPort, version = "4.2.4", hasDefaults = false, token, cluster = "standalone" }: RealBrokerOptions = {},
): Promise<RealBroker> {
  await downloadBroker(version);
  const [broker, web] = [brokerPort ?? (await freePort()), await freePort()];
  const name = `interop-${broker}`;
  const env = {
    CLUSTER: cluster,
    BROKER_PORT: `${broker}`,
    WEB_PORT: `${web}`,
    BK_PORT: `${await freePort()}`,
    ZK_PORT: `${await freePort()}`,
    ADMIN_TOKEN: token ?? "",
    // These brokers run briefly and are never measured, so Java's optimizing compiler would only cost time.
    ...(hasDefaults ? { JAVA_EXTRA: "-XX:TieredStopAtLevel=1" } : {}),
  };
  const flags = [...settings.flatMap((s) => ["-s", s]), ...(hasDefaults ? ["--defaults"] : [])];
  const stopping = [join(realPulsarHome, "stop.sh"), "-n", name];
  // The broker leaves the process group of its script.
  const cancelKill = runAtEnd("bash", [...stopping, "-9"]);
  const startMs = performance.now();
  const starting = [join(realPulsarHome, "start.sh"), "-n", name, "-v", version, ...flags];
  await must("bash", [...starting, "--wipe"], { env });
  await namespaceReady(`http://127.0.0.1:${web}`, token);
  return {
    serviceUrl: `pulsar://127.0.0.1:${broker}`,
    adminUrl: `http://127.0.0.1:${web}`,
    webSocketUrl: `ws://127.0.0.1:${web}`,
    isApache: true,
    pid: 0,
    readyMs: performance.now() - startMs,
    async signal(signal) {
      process.kill(Number(await readFile(join(realPulsarHome, "run", name, "pid"), "utf8")), signal);
    },
    async restart({ isCrash = false } = {}) {
      await must("bash", isCrash ? [...stopping, "-9"] : stopping);
      await must("bash", starting, { env });
    },
    async stop() {
      await must("bash", stopping);
      cancelKill();
      const dataRoot = process.env.DATA_ROOT || join(realPulsarHome, "data");
      await rm(join(dataRoot, `${name}-v${version}`), { recursive: true, force: true });
    },
  };
}

/** Starts the proxy of Pulsar 4.0.8 in front of a broker, and waits until it passes on requests. */
export async function startRealProxy(
  broker: RunningServer,
  settings: readonly string[] = [],
  token?: string,
): Promise<RunningServer> {
  await downloadBroker("4.0.8");
  const [port, web] = [await freePort(), await freePort()];
  const ports = [port, web, new URL(broker.serviceUrl).port, new URL(broker.adminUrl).port].map(String);
  const proxy = startProgram("bash", [join(realPulsarHome, "proxy.sh"), ...ports, ...settings], { output: "inherit" });
  const stop = (): Promise<void> => proxy[Symbol.asyncDispose]();
  const adminUrl = `http://127.0.0.1:${web}`;
  try {
    await namespaceReady(adminUrl, token);
  } catch (error) {
    await stop();
    throw error;
  }
  return { ...broker, serviceUrl: `pulsar://127.0.0.1:${port}`, adminUrl, stop };
}

/** Waits for the default namespace, which a standalone broker creates shortly after it is healthy. */
async function namespaceReady(adminUrl: string, token: string | undefined): Promise<void> {
  const headers = token === undefined ? {} : { authorization: `Bearer ${token}` };
  for (let attempt = 0; attempt < 900; attempt++) {
    const response = await fetch(`${adminUrl}/admin/v2/namespaces/public`, { headers }).catch(() => undefined);
    if (response?.ok && ((await response.json()) as string[]).includes("public/default")) return;
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
  throw new Error(`${adminUrl} has no namespace public/default`);
}
