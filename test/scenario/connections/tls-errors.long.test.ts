import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type ClientTlsOptions, PulsarClient } from "@pulsewire/client";
import { startCluster } from "@pulsewire/server";
import { expect, it, onTestFinished } from "vitest";
import { createCertificate } from "../../../packages/server/src/cli/cli-fixture.ts";

it("names the cause of a TLS failure on each transport", async () => {
  const folder = mkdtempSync(join(tmpdir(), "tls-errors-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const cert = readFileSync(createCertificate(folder).certificate, "utf8");
  const key = readFileSync(join(folder, "key.pem"), "utf8");
  await using cluster = await startCluster({ tls: { cert, key }, tlsPort: 0, httpsPort: 0 });
  const failure = async (serviceUrl: string, tls: ClientTlsOptions): Promise<unknown> => {
    await using client = new PulsarClient({ serviceUrl, tls });
    return await client.createProducer({ topic: "t" }).catch((error: Error) => error.message);
  };
  const https = `${cluster.adminUrlTls}`;
  for (const url of [`${cluster.serviceUrlTls}`, https, https.replace("https", "wss")]) {
    expect(await failure(url, { ca: cert.slice(0, 500) })).toMatch(/tls\.ca: certificate 1 is damaged or incomplete$/);
    expect(await failure(url, { cert, key: key.slice(0, 500) })).toMatch(/tls\.key: the private key is damaged/);
    expect(await failure(url, {})).toMatch(/self.signed certificate/);
  }
  for (const scheme of ["pulsar+ssl", "https", "wss"]) {
    expect(await failure(cluster.adminUrl.replace("http", scheme), {})).toMatch(
      /this port does not use TLS; [\w ,']+$/,
    );
  }
});
