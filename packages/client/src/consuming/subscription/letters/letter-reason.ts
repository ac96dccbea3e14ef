import { LETTER } from "@pulsewire/protocol/letters";
import { withoutCredentials } from "@pulsewire/runtime";
import { unredactedTextOf } from "../../../kit/error-report.ts";
import type { DeadLetterPolicy } from "../../options/dead-letter-policy.ts";
import type { ReceivedMessage } from "../../partition/entries/received-message.ts";

/** Maximum lengths in a dead letter, in characters. */
const NAME_MAX = 100;
const TEXT_MAX = 1000;

/** Why an attempt has failed, as a dead letter says it. Does not keep the error, which can hold much memory. */
export interface Reason {
  readonly name: string;
  /** `undefined` if the application has redacted it. */
  readonly text?: string | undefined;
  /** What else the letter stores of the error. */
  readonly properties?: Readonly<Record<string, string>>;
}

/** Why a message becomes a dead letter. */
export interface LetterCause {
  /** Set if a job is put off, so that its latest attempt does not count. */
  readonly isPostponed?: boolean | undefined;
  readonly reason: Reason;
  /** The number of attempts since the message came from its topic or from the retry topic. */
  readonly attempts: number;
}

/** Returns whether a message's dead letter has a reason. It could reveal the content of an encrypted message. */
export function saysWhy(policy: DeadLetterPolicy | undefined, message: ReceivedMessage): boolean {
  return Boolean(policy?.reason) && message.entry.metadata.encryptionKeys.length === 0;
}

/** Returns the reason for anything that the application has thrown. Never throws. */
export function reasonFor(error: unknown, redact: NonNullable<DeadLetterPolicy["reason"]>): Reason {
  let name = "Error";
  try {
    const { name: own, constructor: type } = Object(error) as Partial<Error>;
    // Many subclasses do not set a name.
    if (typeof own === "string") name = cut((own === "Error" && type?.name) || own, NAME_MAX);
    const whole = unredactedTextOf(error);
    const text: unknown = typeof redact === "function" ? redact(whole, error) : whole;
    if (typeof text !== "string") return { name };
    // Cut after the redaction, because half of a credential is not recognized.
    return { name, text: cut(withoutCredentials(cut(text, 4 * TEXT_MAX)), TEXT_MAX) };
  } catch {
    // Store no text if its redaction has failed, because it can contain a secret.
    return { name };
  }
}

/** Returns the properties that tell why a message is a dead letter. */
export function reasonProperties(
  { reason, attempts }: LetterCause,
  consumerName: string,
  nowMs: number,
): Record<string, string> {
  return {
    [LETTER.error]: reason.name,
    [LETTER.errorMessage]: reason.text ?? "",
    [LETTER.attempts]: String(attempts),
    [LETTER.time]: new Date(nowMs).toISOString(),
    [LETTER.consumer]: consumerName,
    ...reason.properties,
  };
}

/** Shortens a text without splitting a character. The result is a copy, because a slice would keep the whole in memory. */
function cut(text: string, lengthMax: number): string {
  if (text.length <= lengthMax) return text;
  return [...text.slice(0, lengthMax - 1).replace(/\p{Surrogate}$/u, ""), "…"].join("");
}
