/** The levels of log messages. */
export declare enum LogLevel {
  /** Details of normal operation. */
  DEBUG = 0,
  /** Expected events, such as reconnections. */
  INFO = 1,
  /** Problems that the client retries. */
  WARN = 2,
  /** Problems that need attention. */
  ERROR = 3,
}

export declare namespace LogLevel {
  /** Returns the name of a level. */
  // biome-ignore lint/suspicious/noShadowRestrictedNames: The official client has this name.
  function toString(level?: number): string;
}
