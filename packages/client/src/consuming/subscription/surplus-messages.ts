import type { ReceivedMessage } from "../partition/intake/received-message.ts";

/** Fetched messages that the application no longer receives, because the consumer is about to close. */
export class SurplusMessages {
  #messages: readonly ReceivedMessage[] = [];

  constructor(messages: readonly ReceivedMessage[]) {
    this.add(messages);
  }

  /** Adds messages, and returns as many as possible to other consumers. The others return when the consumer is closed. */
  add(messages: readonly ReceivedMessage[]): void {
    const all = [...this.#messages, ...messages];
    const owners = new Set(all.map((message) => message.entry.owner));
    const returned = new Set([...owners].filter((owner) => owner.giveBack(all.filter((m) => m.entry.owner === owner))));
    this.#messages = all.filter((message) => !returned.has(message.entry.owner));
  }
}
