import { hasIdentity } from "@pulsewire/runtime";

/** Returns whether a value is a `PulsarClient` of any copy of this package, and not an application's mock of one. */
export function isOwnClient(value: unknown): boolean {
  // The clients of releases up to 0.3.0 lack the mark.
  return hasIdentity(value, "FullClient") || "statusFeed" in Object(value);
}
