import { type Command, type EarlyRequest, EarlyRequests, type ExtensionOffer } from "@pulsewire/protocol";
import * as CommandType from "@pulsewire/protocol/command-types";
import type { Clock } from "@pulsewire/runtime";
import type { RequestRegistry } from "./request-registry.ts";

/** Time in ms after which an unused answer is out of date. */
const FRESH_MS = 2000;
const SUBJECTS = {
  [CommandType.PARTITIONED_METADATA]: "partitions",
  [CommandType.GET_SCHEMA]: "schema",
  [CommandType.LOOKUP]: "lookup",
} as const;

/** Returns how errors name a request about a topic. */
export function requestName(type: EarlyRequest["type"], topic: string): string {
  return `the ${SUBJECTS[type]} of ${topic}`;
}

interface Answer {
  readonly what: string;
  /** Whether the request was allowed to create its topic. */
  readonly creates: boolean;
  readonly answer: Promise<Command>;
  readonly untilMs: number;
}

/** The answers to the requests that the other end of a WebSocket makes for the client, right after the handshake. */
export class EarlyAnswers {
  readonly #early: EarlyRequests;
  readonly #registry: RequestRegistry;
  readonly #options: { readonly clock: Clock; readonly operationTimeoutMs: number };
  #answers: Answer[] = [];

  constructor(offer: ExtensionOffer, registry: RequestRegistry, options: { clock: Clock; operationTimeoutMs: number }) {
    this.#early = new EarlyRequests(offer);
    this.#registry = registry;
    this.#options = options;
  }

  /** Registers the requests that follow a command of the broker. Returns whether there are any. */
  expectAfter(command: Command): boolean {
    const { clock, operationTimeoutMs } = this.#options;
    const requests = this.#early.after(command);
    for (const { type, body } of requests) {
      const what = requestName(type, body.topic);
      const answer = this.#registry.add(body.requestId, what, operationTimeoutMs);
      // The caller that takes the answer receives the error.
      answer.catch(() => undefined);
      const creates = type === CommandType.PARTITIONED_METADATA && body.metadataAutoCreationEnabled === true;
      this.#answers.push({ what, creates, answer, untilMs: clock.monotonicMs() + FRESH_MS });
    }
    return requests.length > 0;
  }

  /** Returns an answer once, or `undefined` if the caller has to ask. `what` is the `requestName`. */
  take(what: string, creates = false): Promise<Command> | undefined {
    const nowMs = this.#options.clock.monotonicMs();
    this.#answers = this.#answers.filter(({ untilMs }) => untilMs > nowMs);
    const index = this.#answers.findIndex((early) => early.what === what && early.creates === creates);
    return index < 0 ? undefined : this.#answers.splice(index, 1)[0]?.answer;
  }
}
