import type { BrokerSettings } from "../../broker/settings/broker-settings.ts";

/** The settings with which `dev` keeps acknowledged messages. */
export const DEV_RETENTION = { defaultRetentionTimeInMinutes: -1, defaultRetentionSizeInMB: 256 } as const;

/** Says what becomes of acknowledged messages, here and in production. */
export function retentionText(settings: BrokerSettings): string {
  const { defaultRetentionTimeInMinutes: minutes, defaultRetentionSizeInMB: megabytes } = settings;
  if (minutes === 0 || megabytes === 0) return "Your settings keep no acknowledged messages.";
  const time = minutes < 0 ? "" : ` for ${minutes} min`;
  const size = megabytes < 0 ? "" : `, up to ${megabytes} MB for each topic`;
  return `It keeps acknowledged messages${time}${size}. Production needs a retention policy for that.`;
}
