import { PulsarClient, tokenFileAuthentication } from "@pulsewire/client";
import { Client } from "pg";

const { PULSAR_URL, PULSAR_CA_FILE, PULSAR_TOKEN_FILE } = process.env;

export function createClient(): PulsarClient {
  return new PulsarClient({
    serviceUrl: PULSAR_URL ?? "pulsar://localhost:6650",
    // The client reads both files for each new connection, so they can be renewed while the program runs.
    tls: PULSAR_CA_FILE ? { caFile: PULSAR_CA_FILE } : undefined,
    authentication: PULSAR_TOKEN_FILE ? tokenFileAuthentication(PULSAR_TOKEN_FILE) : undefined,
  });
}

/** Connects to the database that PGHOST and its related variables name. The limits turn a silent server into errors. */
export async function connectToDatabase(): Promise<Client> {
  const db = new Client({ connectionTimeoutMillis: 30_000, query_timeout: 30_000 });
  await db.connect();
  return db;
}
