import { InvalidConfigurationError } from "../../errors/errors.ts";
import { checkOptions, delay, propertyRecord } from "../../options/check-options.ts";

/** Options of `consumer.reconsumeLater`. */
export interface ReconsumeOptions {
  /**
   * Delay in ms before the message is delivered again. A fraction is rounded up, and a negative delay means none. Only
   * Shared and Key_Shared subscriptions wait. Default 0.
   */
  delayMs?: number;
  /** Properties to add to the message. They replace existing properties with the same name. */
  properties?: Readonly<Record<string, string>>;
}

/** Returns the options with defaults. Throws `InvalidConfigurationError` for an invalid option. */
export function resolveReconsume(options: ReconsumeOptions): Required<ReconsumeOptions> {
  checkOptions("reconsumeLater", options, { delayMs: true, properties: true });
  const delayMs = delay("delayMs", options.delayMs, 0);
  return { delayMs, properties: { ...propertyRecord("properties", options.properties) } };
}

/** Returns the error for `reconsumeLater` on a consumer that has no retry topic. */
export function retriesDisabled(): InvalidConfigurationError {
  return new InvalidConfigurationError("reconsumeLater needs a consumer with the option retryEnable: true");
}
