/** Environment variable with the index of the slow bookie. */
export const SLOW_BOOKIE_VARIABLE = "PULSEWIRE_CRASH_SLOW_BOOKIE";
