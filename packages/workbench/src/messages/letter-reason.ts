import { LETTER } from "@pulsewire/protocol/letters";
import type { SeenMessage } from "./seen-message.ts";

/** Maximum length of a cause, and maximum number of causes to tell apart. Any producer can write these properties. */
const CAUSE_LENGTH_MAX = 200;
const CAUSES_MAX = 1000;

/** UUIDs, and words with a digit. */
const VARIABLE = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b[a-z]*\d\w*/gi;

type WithProperties = Pick<SeenMessage, "properties">;

/** Returns the error that has made a message a dead letter, or `undefined` if the letter does not say it. */
export function errorTextOf({ properties }: WithProperties): string | undefined {
  const { [LETTER.error]: name, [LETTER.errorMessage]: text } = properties;
  return name !== undefined && text ? `${name}: ${text}` : name;
}

/** Same as `errorTextOf`, but without the id and the topic that come before the reason of a decoding error. */
export function shortErrorOf(letter: WithProperties): string | undefined {
  return errorTextOf(letter)?.replace(/(?<=SchemaDecoding: the value) of \S+ of \S*[^\s:]/, "");
}

/** Returns the error of a dead letter in one line, with `#` for its numbers and ids, so that similar errors are equal. */
export function causeOf(letter: WithProperties): string | undefined {
  const start = errorTextOf(letter)?.slice(0, 4 * CAUSE_LENGTH_MAX);
  const [, name = "", text = ""] = /^([^:]*)(.*)$/s.exec(start ?? "") ?? [];
  const line = `${name}${text.replace(VARIABLE, "#")}`.replace(/[\s\p{Cc}]+/gu, " ");
  return start === undefined ? undefined : [...line].slice(0, CAUSE_LENGTH_MAX).join("").trim();
}

/** The dead letters with one cause. */
export interface CauseGroup {
  /** `undefined` for the letters that do not say why. */
  readonly cause: string | undefined;
  readonly letters: number;
  /** The filter that selects these letters. */
  readonly filter: string;
}

/** Counts dead letters by their causes. */
export class Causes {
  /** The number of letters whose causes came after too many others. */
  ungrouped = 0;
  readonly #letters = new Map<string | undefined, number>();

  add(letter: WithProperties): void {
    const cause = causeOf(letter);
    const letters = this.#letters.get(cause) ?? 0;
    if (letters === 0 && this.#letters.size >= CAUSES_MAX) this.ungrouped++;
    else this.#letters.set(cause, letters + 1);
  }

  /** Returns the groups, largest first. */
  groups(): CauseGroup[] {
    const groups = [...this.#letters].map(([cause, letters]) => {
      const written = cause === undefined ? "null" : `"${cause.replace(/["\\]/g, "\\$&")}"`;
      return { cause, letters, filter: `letter.cause = ${written}` };
    });
    return groups.sort((a, b) => b.letters - a.letters);
  }
}
