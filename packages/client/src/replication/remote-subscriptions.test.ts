// Sends the admin requests of replication to a model of a broker, and compares the results with the model's log.
import { SOURCE_POSITION } from "@pulsewire/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { memoryRuntime } from "../testing/fixture.ts";
import { RemoteCluster } from "./remote-cluster.ts";

const TOPIC = "persistent://a/b/t";
const at = (entryId, ledgerId = 0) => ({ ledgerId, entryId });

/** @param answer Gets the method with the path behind the topic, the query and the body. */
function remoteWith(answer) {
  const { runtime } = memoryRuntime();
  const fetch = async (request) => {
    const { pathname, searchParams } = new URL(request.url);
    const route = `${request.method} ${pathname.replace("/admin/v2/persistent/a/b/t", "")}`;
    const body = request.body === null ? undefined : await request.json();
    const answered = answer(route, Object.fromEntries(searchParams), body) ?? 204;
    if (typeof answered === "number") return new Response(null, { status: answered });
    return answered instanceof Response ? answered : Response.json(answered);
  };
  const urls = { serviceUrl: "pulsar://localhost:6650", adminUrl: "http://localhost:8080" };
  return new RemoteCluster({ ...urls, runtime: { ...runtime, network: { fetch } } });
}

it("finds the last copy up to a position among markers and local entries", async () => {
  const kind = fc.constantFrom("copy", "copy in JSON", "marker", "replicated", "local");
  const property = fc.property(fc.array(kind, { maxLength: 7 }), fc.nat(14), async (kinds, wanted) => {
    const headersOf = (i) =>
      ({
        copy: { [`x-pulsar-property-${SOURCE_POSITION}`]: `9:${2 * i}` },
        "copy in JSON": { "x-pulsar-property": JSON.stringify({ [SOURCE_POSITION]: `9:${2 * i}` }) },
        marker: { "x-pulsar-marker-type": "10" },
        replicated: { "x-pulsar-replicated-from": "east" },
        local: { "x-pulsar-property": "{}" },
      })[kinds[i]];
    const { subscriptions } = remoteWith((route, { initialPosition, messagePosition }) => {
      if (route === "GET /internalStats") return { numberOfEntries: kinds.length };
      if (route === "GET /lastMessageId") return { ...at(kinds.length - 1), partitionIndex: -1 };
      const i = messagePosition - 1;
      if (route !== "GET /examinemessage" || initialPosition !== "earliest" || !kinds[i]) return 400;
      return new Response(null, { headers: { "x-pulsar-message-id": `0:${i}`, ...headersOf(i) } });
    });
    const last = kinds.findLastIndex((own, i) => own.startsWith("copy") && 2 * i <= wanted);
    expect(await subscriptions.find(TOPIC, at(wanted, 9))).toEqual(last < 0 ? undefined : at(last));
    expect(await subscriptions.hasOnlyReplicated(TOPIC)).toBe(!kinds.includes("local"));
    expect(await subscriptions.last(TOPIC)).toEqual(kinds.length === 0 ? undefined : at(kinds.length - 1));
  });
  const examples = [
    [["local", "copy", "marker", "copy in JSON", "marker"], 6],
    [["copy in JSON", "replicated", "copy", "marker"], 0],
    [[], 0],
  ];
  await fc.assert(property, { seed: 1, numRuns: 8, examples });
});

it.each(["continueAfter", "moveTo"])("%s moves only a subscription without consumers", async (method) => {
  for (const before of ["missing", "used", -1, 3]) {
    for (const target of [undefined, 0, 5]) {
      const own = { entryId: typeof before === "number" ? before : before === "used" ? 1 : undefined };
      const { subscriptions } = remoteWith((route, _, body) => {
        if (route === "PUT /subscription/my%2520s") {
          if (before !== "missing") return 409;
          return void Object.assign(own, body);
        }
        if (route === "GET /stats") return { subscriptions: { "my s": { consumers: before === "used" ? [{}] : [] } } };
        if (route === "GET /internalStats")
          return { cursors: { my: { markDeletePosition: "0:9" }, "my+s": { markDeletePosition: `0:${own.entryId}` } } };
        if (route !== "POST /subscription/my%2520s/resetcursor") return 400;
        expect(body).toEqual({
          ...(target === undefined ? at(-1, -1) : at(target)),
          partitionIndex: -1,
          batchIndex: -1,
          excluded: target !== undefined,
        });
        own.entryId = body.entryId;
      });
      const isMoved = await subscriptions[method](TOPIC, "my s", target === undefined ? undefined : at(target), {
        a: "b",
      });
      const floor = method === "continueAfter" && typeof before === "number" ? before : -1;
      expect({ isMoved, ...own }, `from ${before} to ${target}`).toEqual({
        isMoved: before !== "used",
        entryId: before === "used" ? 1 : Math.max(floor, target ?? -1),
        ...(before === "missing" && { ledgerId: -1, properties: { a: "b" } }),
      });
    }
  }
});

it("changes a topic only in the remote cluster, and accepts one that exists", async () => {
  const requests = [];
  const statuses = [409, 409, 204, at(0), 403];
  const remote = remoteWith((...request) => requests.push(request) && statuses.shift());
  await remote.createTopic(TOPIC, 0);
  await remote.createTopic(TOPIC, 1);
  await remote.updatePartitions(TOPIC, 3);
  await remote.terminateTopic(TOPIC);
  expect(requests).toEqual([
    ["PUT ", {}, undefined],
    ["PUT /partitions", { createLocalTopicOnly: "true" }, 1],
    ["POST /partitions", { updateLocalTopicOnly: "true" }, 3],
    ["POST /terminate", {}, undefined],
  ]);
  await expect(remote.createTopic(TOPIC, 2)).rejects.toMatchObject({ status: 403 });
});
