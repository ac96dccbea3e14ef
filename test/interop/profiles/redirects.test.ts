// Compares which admin requests a broker redirects to the owner of their topic.
import { startCluster } from "@pulsewire/server";
import { expect, it } from "vitest";
import { TOPIC_OPERATIONS } from "../../../packages/server/src/admin/topics/operations.ts";
import { startRealCluster } from "../cluster/real-cluster.ts";

const TOPIC = "/:tenant/:namespace/:topic";

/** Pulsar validates some bodies before it redirects, so only these requests with PUT and POST are compared. */
const WITHOUT_BODY = /\/(unload|terminate|trim|compaction|skip_all|:count|:timestamp|:seconds)$/;

/** Returns the requests that a broker answers although it does not own their topic. */
async function answeredByOther(adminUrls: readonly string[]): Promise<string[]> {
  const topic = "persistent/public/default/redirected";
  const headers = { "content-type": "application/json" };
  for (const path of ["", "/subscription/1"]) {
    expect((await fetch(`${adminUrls[0]}/admin/v2/${topic}${path}`, { method: "PUT", headers })).status).toBe(204);
  }
  const { httpUrl } = await (await fetch(`${adminUrls[0]}/lookup/v2/topic/${topic}`)).json();
  const other = adminUrls.find((url) => url !== httpUrl);
  const answered: string[] = [];
  for (const [method, route] of TOPIC_OPERATIONS) {
    if (!route.startsWith(TOPIC) || (method.startsWith("P") && !WITHOUT_BODY.test(route))) continue;
    // Every broker rejects this request unless entries have an index.
    if (route.endsWith("getMessageIdByIndex")) continue;
    const path = `/admin/v2/${topic}${route.slice(TOPIC.length).replaceAll(/:\w+/g, "1")}`;
    const response = await fetch(other + path, { method, headers, redirect: "manual" });
    const isRedirected = response.status === 307 && response.headers.get("location")?.startsWith(httpUrl + path);
    if (!isRedirected) answered.push(`${method} ${route}`);
  }
  return answered;
}

it("4.2.4 and its profile redirect the same admin requests", { timeout: 600_000 }, async () => {
  await startRealCluster(["transactionCoordinatorEnabled=false"]);
  await using ours = await startCluster({ pulsarVersion: "4.2", brokers: 2 });
  const here = await answeredByOther(ours.brokers.map(({ urls }) => urls.webServiceUrl));
  expect(here).toEqual(await answeredByOther(["http://127.0.0.1:27801", "http://127.0.0.1:27802"]));
});
