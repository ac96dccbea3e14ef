import type { Logger } from "@pulsewire/runtime";
import type { Edition } from "./edition.ts";
import type { Listeners } from "./listeners.ts";
import type { ProcessHold } from "./process-hold.ts";

/** What a client shares with its producers, consumers and readers. */
export interface Session {
  readonly edition: Edition;
  readonly logger: Logger;
  readonly hold: ProcessHold;
  readonly listeners: Listeners;
}

/** The state of a client, producer, consumer or reader. */
export interface Wrapped<T> {
  /** The object of this client's own API. */
  readonly core: T;
  readonly session: Session;
}
