import type { CommandConnect, FeatureFlags } from "@pulsewire/protocol";
import type { ClientRoles } from "../auth/authorizer.ts";

/** What a client reported in CONNECT, and its roles. */
export interface ClientInfo extends ClientRoles {
  protocolVersion: number;
  clientVersion: string;
  features: FeatureFlags;
}

/**
 * The states of a connection: `awaiting-connect → connecting → connected → closing → closed`. While it is `closing`,
 * queued output is sent.
 */
export type ConnectionState =
  | { kind: "awaiting-connect" }
  /** CONNECT has arrived, and authentication is pending. */
  | { kind: "connecting"; connect: CommandConnect }
  | ({ kind: "connected" } & ClientInfo)
  | { kind: "closing" }
  | { kind: "closed" };
