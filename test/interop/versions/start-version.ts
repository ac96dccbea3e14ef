import type { RunningServer } from "../../support/process.ts";
import { startRealBroker, startRealProxy, type Version } from "../../support/real-broker.ts";

export interface VersionOptions {
  readonly version: Version;
  /** Whether clients connect through Pulsar's proxy. */
  readonly isProxied?: boolean | undefined;
  /** Settings that differ from the defaults of the version, as `name=value`. */
  readonly settings?: readonly string[] | undefined;
}

/** Starts a real broker with the default settings of its version, and a proxy in front of it if that is asked for. */
export async function startVersion({
  version,
  isProxied = false,
  settings = [],
}: VersionOptions): Promise<RunningServer> {
  const broker = await startRealBroker(settings, { version, hasDefaults: true });
  if (!isProxied) return { ...broker, version };
  try {
    const proxy = await startRealProxy(broker);
    return { ...proxy, version, isProxied, stop: () => proxy.stop().then(broker.stop) };
  } catch (error) {
    await broker.stop();
    throw error;
  }
}
