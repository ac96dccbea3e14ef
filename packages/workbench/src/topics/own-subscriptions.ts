/** The first part of the names of the console's own subscriptions. */
export const CONSOLE_SUBSCRIPTION = "pulsewire-console";
/** The subscription of a dead-letter topic that remembers which letters were returned. */
export const RETURNED = "pulsewire-console-returned";
