import { LETTER } from "@pulsewire/protocol/letters";
import type { SeenMessage } from "./seen-message.ts";

/** Maximum length of a cause, and maximum number of causes to tell apart. Any producer can write these properties. */
const CAUSE_LENGTH_MAX = 200;
const CAUSES_MAX = 1000;

/** UUIDs, words with a digit, and the sign that replaces them. */
const VARIABLE = /\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b[a-z]*\d\w*|#/gi;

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
  return maskedErrorOf(letter).cause;
}

/** Returns the cause of a letter, and what each `#` in it stands for. */
function maskedErrorOf(letter: WithProperties): { cause: string | undefined; values: string[] } {
  const start = errorTextOf(letter)?.slice(0, 4 * CAUSE_LENGTH_MAX);
  const [, name = "", text = ""] = /^([^:]*)(.*)$/s.exec(start ?? "") ?? [];
  const line = `${name}${text.replace(VARIABLE, "#")}`.replace(/[\s\p{Cc}]+/gu, " ");
  return {
    cause: start === undefined ? undefined : [...line].slice(0, CAUSE_LENGTH_MAX).join("").trim(),
    values: [...(name.match(/#/g) ?? []), ...(text.match(VARIABLE) ?? [])],
  };
}

/** The dead letters with one cause. */
export interface CauseGroup {
  /** `undefined` for the letters that do not say why. */
  readonly cause: string | undefined;
  /** The cause with the numbers and ids that all of these letters have in common. */
  readonly text: string | undefined;
  readonly letters: number;
  /** The filter that selects these letters. */
  readonly filter: string;
}

/** Counts dead letters by their causes. */
export class Causes {
  /** The number of letters whose causes came after too many others. */
  ungrouped = 0;
  readonly #groups = new Map<string | undefined, { letters: number; common: string[] }>();

  add(letter: WithProperties): void {
    const { cause, values } = maskedErrorOf(letter);
    const { letters, common } = this.#groups.get(cause) ?? { letters: 0, common: values };
    if (letters === 0 && this.#groups.size >= CAUSES_MAX) this.ungrouped++;
    else this.#groups.set(cause, { letters: letters + 1, common: common.map((v, i) => (v === values[i] ? v : "#")) });
  }

  /** Returns the groups, largest first. */
  groups(): CauseGroup[] {
    const groups = [...this.#groups].map(([cause, { letters, common }]) => {
      const written = cause === undefined ? "null" : `"${cause.replace(/["\\]/g, "\\$&")}"`;
      const values = common.values();
      const text = cause?.replace(/#/g, () => values.next().value ?? "#");
      return { cause, text, letters, filter: `letter.cause = ${written}` };
    });
    return groups.sort((a, b) => b.letters - a.letters);
  }
}
