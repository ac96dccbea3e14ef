import type { PulsarClient } from "@pulsewire/client";
import type { PulsarAdmin } from "@pulsewire/client/admin";

/** A Pulsar cluster, as the console and the command line reach it. */
export interface Cluster {
  readonly admin: PulsarAdmin;
  /** Returns the client for messages, which is created on first use. */
  client(): Promise<PulsarClient>;
}
