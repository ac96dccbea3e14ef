import type { RunningServer } from "../process.ts";
import { startRealBroker, startRealProxy, type Version } from "../real-broker.ts";

export interface BesideOptions {
  readonly version: Version;
  /** Whether clients connect through Pulsar's proxy. */
  readonly isProxied?: boolean | undefined;
  /** Settings that differ from the defaults of the version, as `name=value`. */
  readonly settings?: readonly string[] | undefined;
}

/**
 * Runs a task beside a new broker with the default settings of its version. Passes the environment variables that
 * describe the broker. Stops the broker afterwards, also after an interrupt.
 */
export async function besideBroker<T>(
  { version, isProxied = false, settings = [] }: BesideOptions,
  task: (env: Record<string, string>) => Promise<T>,
): Promise<T> {
  const broker = await startRealBroker(settings, { version, hasDefaults: true });
  let proxy: RunningServer | undefined;
  const stop = async (): Promise<void> => {
    await proxy?.stop();
    await broker.stop();
  };
  const interrupt = (): void => void stop().finally(() => process.exit(130));
  process.once("SIGINT", interrupt).once("SIGTERM", interrupt);
  try {
    proxy = isProxied ? await startRealProxy(broker) : undefined;
    const { serviceUrl, adminUrl } = proxy ?? broker;
    return await task({
      PULSAR_URL: serviceUrl,
      PULSAR_ADMIN_URL: adminUrl,
      PULSAR_VERSION: version,
      IS_APACHE: "true",
      IS_PROXIED: `${isProxied}`,
    });
  } finally {
    process.off("SIGINT", interrupt).off("SIGTERM", interrupt);
    await stop();
  }
}
