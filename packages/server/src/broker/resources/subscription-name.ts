import { shortened } from "@pulsewire/schemas";
import type { BrokerSettings } from "../settings/broker-settings.ts";

/** Returns why the settings forbid a new subscription with this name, or undefined if they allow it. */
export function whyForbiddenSubscription(name: string, settings: BrokerSettings): string | undefined {
  if (!settings.strictlyVerifySubscriptionName || /^[-=:.\w]*$/.test(name)) return undefined;
  return `Please let the subscription only contains letters, digits and -=:._ (strictlyVerifySubscriptionName), not ${shortened(name)}`;
}
