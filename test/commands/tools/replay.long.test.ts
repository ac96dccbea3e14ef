import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { SignJWT } from "jose";
import { expect, it } from "vitest";
import { runCli } from "../../../packages/server/src/cli/cli-fixture.ts";
import { startRunningCluster } from "../../../packages/server/src/cluster/running-cluster.ts";

it("names a missing right, and needs only the right to consume", async () => {
  const secret = new Uint8Array(32).fill(7);
  const tokenOf = (sub: string): Promise<string> =>
    new SignJWT({ sub }).setProtectedHeader({ alg: "HS256" }).sign(secret);
  await using secure = await startRunningCluster({
    settings: {
      authenticationEnabled: true,
      authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
      tokenSecretKey: `data:;base64,${btoa(String.fromCharCode(...secret))}`,
      authorizationEnabled: true,
      superUserRoles: "admin",
    },
  });
  const authentication = tokenAuthentication(await tokenOf("admin"));
  const owner = new PulsarAdmin({ serviceUrl: secure.adminUrl, authentication });
  await owner.namespaces.grant("public/default", "shop", ["produce"]);
  await owner.namespaces.grant("public/default", "billing", ["consume"]);
  await owner.subscriptions.create("orders", "billing");
  await using sender = new PulsarClient({ serviceUrl: secure.serviceUrl, authentication });
  await (await sender.createProducer({ topic: "orders" })).send("order");
  await owner.subscriptions.skipAll("orders", "billing");

  const args = ["replay", "orders", "-s", "billing", "--since", "1h", "--yes", "--admin-url", secure.adminUrl];
  expect(await runCli(...args, "--token", await tokenOf("shop"))).toEqual([1, expect.stringMatching(/role|right/)]);
  expect(await runCli(...args, "--token", await tokenOf("billing"))).toEqual([0, expect.stringContaining("1 entry")]);
});
