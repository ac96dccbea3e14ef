// The modules that `build.mjs` provides.

/** The script that starts the web console. */
declare module "web-console";

declare module "*?raw" {
  const text: string;
  export default text;
}
declare module "web-console-letters" {
  import type { MessageId, PulsarClient } from "@pulsewire/client";
  import type { PulsarAdmin } from "@pulsewire/client/admin";

  export interface Cluster {
    readonly admin: PulsarAdmin;
    client(): Promise<PulsarClient>;
  }
  export function stretchesOf(cluster: Cluster, names: readonly string[]): Promise<object[]>;
  export function opennessIn(stretch: object | undefined): (id: MessageId) => boolean;
}
