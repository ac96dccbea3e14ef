/** Options of `consumer.reconsumeLater`. */
export interface ReconsumeOptions {
  /** Delay in ms before the message is delivered again. Only Shared and Key_Shared subscriptions wait. Default 0. */
  delayMs?: number;
  /** Properties to add to the message. They replace existing properties with the same name. */
  properties?: Readonly<Record<string, string>>;
}
