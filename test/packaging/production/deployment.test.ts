// Follows the guide "Deploying" with `examples/service`, on a cluster that creates nothing by itself.
import { MessageId, PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { expect, it } from "vitest";
import { ServiceDatabase } from "../../interop/cluster/service-database.ts";
import { ServiceFleet } from "../../interop/cluster/service-fleet.ts";
import { startPostgres } from "../../interop/postgres.ts";
import { applyAs } from "./apply-as.ts";
import { startLockedCluster } from "./locked-cluster.ts";

const MODULE = "examples/service/src/topics.ts";

it("the service stores an order and a dead letter after nothing but the grants and apply", async () => {
  await using cluster = await startLockedCluster();
  const { admin, serviceUrl, caFile } = cluster;
  await admin.tenants.update("public", { ...(await admin.tenants.get("public")), adminRoles: ["deployer"] });
  await admin.namespaces.setPolicy("public/default", "isAllowAutoUpdateSchema", false);
  await admin.namespaces.grant("public/default", "billing", ["produce", "consume"]);
  await applyAs(cluster, "deployer", MODULE);

  await using postgres = await startPostgres();
  const database = await ServiceDatabase.create(postgres);
  const tokenFile = await cluster.issueToken("billing");
  const access = { PULSAR_URL: serviceUrl, PULSAR_CA_FILE: caFile, PULSAR_TOKEN_FILE: tokenFile };
  using fleet = new ServiceFleet({ ...access, DATABASE_URL: postgres.url });
  await fleet.start();
  await fleet.place({ id: "good", customer: "anna", amount: 1 });
  await fleet.place({ type: "cancelled", id: "unknown", customer: "anna", reason: "It was never placed" });

  await using client = new PulsarClient({
    serviceUrl,
    tls: { caFile },
    authentication: tokenFileAuthentication(tokenFile),
  });
  const first = async (topic) =>
    (await client.createReader({ topic, startMessageId: MessageId.earliest })).readNext({ timeoutMs: 60_000 });
  const [invoice, letter] = [await first("invoices"), await first("orders-billing-DLQ")];
  expect([JSON.parse(invoice.text()).orderId, JSON.parse(letter.text()).id]).toEqual(["good", "unknown"]);
  expect([...letter.schemaVersion]).toEqual(Array(8).fill(0));
  expect((await database.writes()).get("anna")).toEqual(["good"]);
  await fleet.stop("SIGTERM");
  expect(await applyAs(cluster, "deployer", MODULE, "--check")).toContain("is up to date");
}, 600_000);
