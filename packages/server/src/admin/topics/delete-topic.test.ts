import { ServerError, TopicName } from "@pulsewire/protocol";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { createTestRuntime, type TestRuntime } from "../../broker/connection/protocol-client-fixture.ts";
import { type RunningCluster, startRunningCluster } from "../../cluster/running-cluster.ts";
import { deletePartitionedTopic } from "./delete-topic.ts";

let runtime: TestRuntime;
let cluster: RunningCluster;
beforeAll(async () => {
  runtime = createTestRuntime();
  cluster = await startRunningCluster({ runtime });
});
afterAll(() => cluster.close());

async function ask(method: string, path: string, body?: unknown): Promise<string> {
  const init = body === undefined ? { method } : { method, body: JSON.stringify(body) };
  const response = await runtime.network.fetch(new Request(`${cluster.adminUrl}/admin/v2/persistent/${path}`, init));
  expect(response.status, `${method} ${path}`).toBeLessThan(300);
  return response.text();
}

it.each([
  ["a topic", "public/default/t", "public/default/t", undefined],
  ["a partitioned topic", "public/default/p", "public/default/p/partitions", 2],
])("deletes the permissions on %s together with it", async (_, topic, path, partitions) => {
  await ask("PUT", path, partitions);
  await ask("POST", `${topic}/permissions/clerk`, ["produce"]);
  await ask("PUT", "public/default/kept");
  await ask("POST", "public/default/kept/permissions/clerk", ["consume"]);
  await ask("DELETE", path);
  await ask("PUT", path, partitions);
  expect(await ask("GET", `${topic}/permissions`)).toBe("{}");
  expect(await ask("GET", "public/default/kept/permissions")).toBe('{"clerk":["consume"]}');
  await ask("DELETE", "public/default/kept");
});

it("deletes the permissions on a topic that the broker deletes itself", async () => {
  await ask("PUT", "public/default/unused");
  await ask("POST", "public/default/unused/permissions/clerk", ["produce"]);
  await cluster.brokers[0]?.topics.delete(TopicName.parse("unused"), false);
  const { auth_policies: permissions } = (await cluster.admin.resources.namespaces.get("public/default")) ?? {};
  expect(permissions?.destination_auth).toEqual({});
});

it("does not let a client create a partition again while its topic is being deleted", async () => {
  await ask("PUT", "public/default/busy/partitions", 2);
  const { admin, brokers } = cluster;
  const deleteTopic = admin.deleteTopic.bind(admin);
  const reloads: unknown[] = [];
  using _ = vi.spyOn(admin, "deleteTopic").mockImplementation(async (name, force) => {
    await deleteTopic(name, force);
    reloads.push(await brokers[0]?.topics.load(name, "by-policy").catch((error: unknown) => error));
  });
  await ask("DELETE", "public/default/busy/partitions?force=true");
  expect(reloads).toMatchObject([{ code: ServerError.ServiceNotReady }, { code: ServerError.ServiceNotReady }]);
  expect(await ask("GET", "public/default")).not.toContain("busy");
});

it("keeps a partitioned topic usable if its deletion fails", async () => {
  await ask("PUT", "public/default/stays/partitions", 1);
  using _ = vi.spyOn(cluster.admin, "deleteTopic").mockRejectedValue(new Error("no storage"));
  await expect(deletePartitionedTopic(cluster.admin, TopicName.parse("stays"), true)).rejects.toThrow("no storage");
  expect(await cluster.admin.resources.partitionedTopics.isMarkedDeleted(TopicName.parse("stays"))).toBe(false);
});
