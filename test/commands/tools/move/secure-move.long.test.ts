import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PulsarClient, tokenAuthentication } from "@pulsewire/client";
import { PulsarAdmin } from "@pulsewire/client/admin";
import { SignJWT } from "jose";
import { afterAll, beforeAll, expect, it } from "vitest";
import { runCli } from "../../../../packages/server/src/cli/cli-fixture.ts";
import { connectToCluster } from "../../../../packages/server/src/cli/connect-to-cluster.ts";
import { type RunningCluster, startRunningCluster } from "../../../../packages/server/src/cluster/running-cluster.ts";
import { runSync } from "../../../support/program.ts";

const SECRET = new Uint8Array(32).fill(7);
const folder = mkdtempSync(join(tmpdir(), "pulsewire-move-"));
const [certFile, keyFile, tokenFile] = ["cert.pem", "key.pem", "token"].map((name) => join(folder, name)) as [
  string,
  string,
  string,
];

let source: RunningCluster;
let target: RunningCluster;
const tokenOf = (role: string): Promise<string> =>
  new SignJWT({ sub: role }).setProtectedHeader({ alg: "HS256" }).sign(SECRET);

beforeAll(async () => {
  const subject = ["-subj", "/CN=pulsewire", "-addext", "subjectAltName=IP:127.0.0.1,DNS:localhost"];
  const files = ["-keyout", keyFile, "-out", certFile];
  runSync("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "2", ...subject, ...files]);
  writeFileSync(tokenFile, await tokenOf("admin"));
  const tls = { cert: readFileSync(certFile, "utf8"), key: readFileSync(keyFile, "utf8") };
  source = await startRunningCluster({ clusterName: "local", tls, connectToCluster });
  target = await startRunningCluster({
    clusterName: "production",
    tls,
    settings: {
      authenticationEnabled: true,
      authenticationProviders: "org.apache.pulsar.broker.authentication.AuthenticationProviderToken",
      tokenSecretKey: `data:;base64,${btoa(String.fromCharCode(...SECRET))}`,
      authorizationEnabled: true,
      superUserRoles: "admin",
    },
  });
});
afterAll(async () => {
  await source?.close();
  await target?.close();
  rmSync(folder, { recursive: true });
});

it("moves clients to a cluster with TLS, tokens and permissions", async () => {
  await source.admin.resources.namespaces.update("public/default", (policies) => ({
    ...policies,
    auth_policies: {
      namespace_auth: { app: ["produce", "consume"] },
      destination_auth: {},
      subscription_auth_roles: {},
    },
  }));
  const tls = { ca: readFileSync(certFile, "utf8") };
  const authentication = tokenAuthentication(await tokenOf("app"));
  await using client = new PulsarClient({ serviceUrl: source.serviceUrlTls as string, tls, authentication });
  const consumer = await client.subscribe({ topic: "orders", subscription: "billing" });
  const producer = await client.createProducer({ topic: "orders" });
  await producer.send("before");
  const receive = async (): Promise<string> => {
    const message = await consumer.receive(10_000);
    await consumer.acknowledge(message);
    return message.text();
  };
  expect(await receive()).toBe("before");

  const [code, output] = await runCli(
    "move",
    ...["--admin-url", source.adminUrl],
    ...["--to", target.serviceUrlTls as string, "--to-admin-url", target.adminUrlTls as string],
    ...["--to-token", `file:${tokenFile}`, "--to-trust-certs", certFile, "--switch"],
  );
  expect(output).toContain("All clients use");
  expect(code).toBe(0);
  await producer.send("after");
  expect(await receive()).toBe("after");
  const admin = new PulsarAdmin({
    serviceUrl: target.adminUrlTls as string,
    tls,
    authentication: tokenAuthentication(await tokenOf("admin")),
  });
  expect((await admin.topics.stats("orders")).publishers).toHaveLength(1);
});
