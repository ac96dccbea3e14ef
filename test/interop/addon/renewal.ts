import { join } from "node:path";
import type { Scene } from "./scene.ts";
import { outcome, textOf } from "./scene.ts";

/** How a client gets its own certificate. */
export type Identity = "options" | "authentication";

/**
 * Asks for a renewal with a message, and returns what works afterwards. The test then replaces all certificates in
 * `folder`, ends the connections, and answers.
 */
export async function throughRenewal(scene: Scene, folder: string, identity: Identity): Promise<unknown[]> {
  const certificatePath = join(folder, "cert.pem");
  const privateKeyPath = join(folder, "key.pem");
  const own =
    identity === "options"
      ? { tlsCertificateFilePath: certificatePath, tlsPrivateKeyFilePath: privateKeyPath }
      : { authentication: new scene.Pulsar.AuthenticationTls({ certificatePath, privateKeyPath }) };
  const client = scene.newClient({ tlsTrustCertsFilePath: certificatePath, ...own });
  const answers = await client.subscribe({ topic: "answers", subscription: "s" });
  const producer = await client.createProducer({ topic: "requests" });
  // The receipt can be lost with the connection.
  const asking = producer.send({ data: Buffer.from("renew") });
  return [
    textOf(await answers.receive()),
    await outcome(() => asking),
    await outcome(() => producer.send({ data: Buffer.from("after") })),
    await outcome(() => client.createProducer({ topic: "other" })),
  ];
}
