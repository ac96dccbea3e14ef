import { existsSync } from "node:fs";
import { join } from "node:path";
import { realPulsarHome } from "../support/real-broker.ts";
import { BUCKET, CREDENTIALS } from "./object-stores/servers.ts";

const drivers = join(realPulsarHome, "offloaders");

/** Returns the reason if Pulsar's driver for S3 is not installed. */
export function offloadDriverMissing(): string | undefined {
  return existsSync(join(drivers, "tiered-storage-jcloud.nar"))
    ? undefined
    : `Pulsar's offload driver was not found; run ${join(realPulsarHome, "offload.sh")} install`;
}

/** Returns the settings with which a real broker offloads to an object store. */
export function realOffloadSettings(endpoint: string): string[] {
  // The driver reads the credentials from the environment.
  const { accessKeyId, secretAccessKey } = CREDENTIALS;
  Object.assign(process.env, { ACCESS_KEY_ID: accessKeyId, ACCESS_KEY_SECRET: secretAccessKey });
  return [
    `offloadersDirectory=${drivers}`,
    "managedLedgerOffloadDriver=S3",
    `managedLedgerOffloadBucket=${BUCKET}`,
    "managedLedgerOffloadRegion=us-east-1",
    `managedLedgerOffloadServiceEndpoint=${endpoint}`,
    `narExtractionDirectory=${join(realPulsarHome, "run/nar")}`,
  ];
}
