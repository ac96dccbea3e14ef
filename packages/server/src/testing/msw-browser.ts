import { createMemoryMessenger } from "@pulsewire/runtime";
import { createWebRuntime } from "@pulsewire/runtime/web";
import { startTestClusterOn, type TestCluster, type TestClusterOptions } from "./test-cluster.ts";

export { type PulsarHandlersOptions, pulsarHandlers } from "./msw-handlers.ts";
export { pageRuntime } from "./page-runtime.ts";
export type { TestCluster, TestClusterOptions } from "./test-cluster.ts";

/** Starts a cluster in this page. `network` is always `memory`, because a page cannot open ports. */
export async function startTestCluster(options: TestClusterOptions = {}): Promise<TestCluster> {
  const platform = { ...createWebRuntime(), messenger: createMemoryMessenger() };
  return startTestClusterOn(platform, { ...options, network: options.network ?? "memory" });
}
