import { type ExtensionOffer, OFFERED_NAME_LENGTH_MAX, OFFERED_TOPICS_MAX } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/runtime";
import type { OpenOptions, Target } from "./open-connection.ts";

/** Time in ms for which the token of the WebSocket for lookups also opens those to brokers. */
const TOKEN_SHARED_MS = 5000;

/** Saves round trips while a client opens its WebSockets: CONNECT carries the first questions, and one token serves all. */
export class FirstSockets {
  readonly #clock: Clock;
  readonly #questions = new Set<{ readonly list: keyof ExtensionOffer; readonly topic: string }>();
  #token: { readonly data: Uint8Array | string; readonly untilMs: number } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Names a topic in the offer of each WebSocket for lookups, until `connecting` settles. */
  ask(list: keyof ExtensionOffer, topic: string, connecting: Promise<unknown>): void {
    if (topic.length > OFFERED_NAME_LENGTH_MAX) return;
    const question = { list, topic };
    const forget = (): void => void this.#questions.delete(question);
    this.#questions.add(question);
    connecting.then(forget, forget);
  }

  forgetToken(): void {
    this.#token = undefined;
  }

  /** Returns the options of one attempt to connect. */
  optionsFor({ address, proxyTo }: Target): Pick<OpenOptions, "offer" | "recentToken" | "onAccepted"> {
    if (address.transport !== "websocket") return {};
    if (proxyTo !== undefined) {
      const token = this.#token;
      return token !== undefined && this.#clock.monotonicMs() < token.untilMs ? { recentToken: token.data } : {};
    }
    return {
      offer: () => ({
        topics: this.#namesIn("topics"),
        existing: this.#namesIn("existing"),
        schemas: this.#namesIn("schemas"),
      }),
      onAccepted: (data) => {
        this.#token = { data, untilMs: this.#clock.monotonicMs() + TOKEN_SHARED_MS };
      },
    };
  }

  #namesIn(wanted: keyof ExtensionOffer): string[] {
    return [...this.#questions]
      .flatMap(({ list, topic }) => (list === wanted ? topic : []))
      .slice(0, OFFERED_TOPICS_MAX);
  }
}
