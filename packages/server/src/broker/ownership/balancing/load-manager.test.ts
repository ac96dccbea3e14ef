import { TopicName } from "@pulsewire/protocol";
import { afterEach, describe, expect, it } from "vitest";
import { type RunningCluster, startRunningCluster } from "../../../cluster/running-cluster.ts";
import { createTestRuntime, type TestRuntime } from "../../connection/protocol-client-fixture.ts";
import { EXTENSIBLE } from "../../settings/load-settings.ts";

const MINUTE = 60_000;

let runtime: TestRuntime;
let cluster: RunningCluster;
afterEach(() => cluster.close());

async function start(brokers: number, settings: Record<string, unknown> = {}): Promise<void> {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({ runtime, brokers, settings });
}

async function get(path: string): Promise<{ status: number; text: string }> {
  const answer = await runtime.network.fetch(new Request(`${cluster.adminUrl}${path}`));
  return { status: answer.status, text: await answer.text() };
}

async function load(topics: number): Promise<void> {
  for (let i = 0; i < topics; i++) await cluster.admin.topic(TopicName.parse(`t${i}`), true);
}

const bundles = async (): Promise<number | undefined> =>
  (await cluster.admin.resources.namespaces.get("public/default"))?.bundles.numBundles;

describe("a load manager", () => {
  it("splits bundles with too many topics, and lets other brokers acquire the parts", async () => {
    await start(2, { loadBalancerNamespaceBundleMaxTopics: 10 });
    await load(60);
    await runtime.clock.advance(2 * MINUTE);
    expect(await bundles()).toBe(4);
    await runtime.clock.advance(2 * MINUTE);
    expect(await bundles()).toBe(8);
    expect((await get("/metrics/")).text).toContain(
      'pulsar_lb_bundles_split_breakdown_total{cluster="standalone",metric="bundlesSplit",reason="Topics",result="Success"} 4',
    );
  });

  it("reports the load of each broker", async () => {
    await start(2);
    await load(20);
    await runtime.clock.advance(MINUTE);
    const { brokerId } = cluster.brokers[0]?.urls ?? {};
    expect((await get("/metrics/")).text).toContain(
      `pulsar_lb_bandwidth_in_usage{cluster="standalone",broker="${brokerId}",metric="loadBalancing"} 0`,
    );
    const report = JSON.parse((await get("/admin/v2/broker-stats/load-report")).text);
    expect(report).toMatchObject({ loadReportType: "LocalBrokerData", cpu: { usage: 0, limit: 100 }, numProducers: 0 });
    expect(report.numTopics).toBe(cluster.brokers[0]?.topics.loaded.size);
    expect(Object.keys(report.lastStats)).toEqual(report.bundles);
  });

  it.each([
    [{ loadManagerClassName: EXTENSIBLE }, 500],
    [{ loadBalancerEnabled: false }, 204],
  ])("has no load reports with %j", async (settings, status) => {
    await start(2, settings);
    expect((await get("/admin/v2/broker-stats/load-report")).status).toBe(status);
  });

  it("does not run in a cluster with a single broker, unless the settings enable it", async () => {
    for (const [settings, expected] of [
      [{}, 4],
      [{ loadBalancerEnabled: true }, 8],
    ] as const) {
      await cluster?.close();
      await start(1, { ...settings, loadBalancerNamespaceBundleMaxTopics: 10 });
      await load(60);
      await runtime.clock.advance(4 * MINUTE);
      expect(await bundles()).toBe(expected);
    }
  });
});
