import { FilterError } from "@pulsewire/workbench/filter/tokens";
import { WatchedFilter } from "@pulsewire/workbench/filter/watched-filter";
import type { SeenMessage } from "@pulsewire/workbench/messages/seen-message";
import { compareToId, parseId } from "@pulsewire/workbench/messages/written-id";
import { UsageError } from "@pulsewire/workbench/usage-error";
import { printable } from "../printable.ts";
import type { TargetOptions } from "../target/target-options.ts";

/** The options of `pulsewire dead-letters`. */
export interface DeadLetterOptions extends TargetOptions {
  readonly filter?: string;
  readonly id?: readonly string[];
  readonly count?: number;
  readonly json?: true;
  readonly group?: true;
  readonly redrive?: true;
  readonly to?: string;
  readonly dismiss?: true;
  readonly anyOrigin?: true;
  readonly yes?: true;
  readonly deadLetterTopic?: string;
}

/** The letters that `--filter` and `--id` select. */
export class Selection {
  readonly filter: WatchedFilter;
  readonly #ids: readonly string[] | undefined;
  readonly #unseen: Set<string>;

  /** Throws a `UsageError` for an invalid option. */
  constructor({ filter, id }: DeadLetterOptions, nowMs: number) {
    this.filter = filterOf(filter, nowMs, "letters");
    const invalid = id?.find((text) => parseId(text, true) === undefined);
    if (invalid !== undefined) throw new UsageError(`--id: ${JSON.stringify(invalid)} is not an id such as 15:204:-1`);
    this.#ids = id;
    this.#unseen = new Set(id);
  }

  includes(letter: SeenMessage): boolean {
    const named = this.#ids?.filter((text) => {
      const id = parseId(text, letter.partition >= 0);
      return id !== undefined && compareToId(letter, id) === 0;
    });
    for (const text of named ?? []) this.#unseen.delete(text);
    return this.filter.matches(letter) && named?.length !== 0;
  }

  /** Throws a `UsageError` if no letter so far had one of the ids. */
  requireAllIds(): void {
    if (this.#unseen.size === 0) return;
    throw new UsageError(`--id: no open letter has the id ${[...this.#unseen].join(", ")}. List them without --id`);
  }
}

/** Parses the value of `--filter`. Throws a `UsageError`. */
export function filterOf(text: string | undefined, nowMs: number, plural: string): WatchedFilter {
  // An unset variable of a script must not select everything.
  if (text?.trim() === "") throw new UsageError(`--filter is empty. To select all ${plural}, omit it`);
  try {
    return new WatchedFilter(text ?? "", nowMs);
  } catch (error) {
    throw error instanceof FilterError ? new UsageError(`--filter: ${error.message}`) : error;
  }
}

/** What a filter has selected for a change. */
export interface Filtered {
  readonly filter: WatchedFilter;
  /** The value of `--count`. */
  readonly count: number | undefined;
  /** Such as `dead letter`. */
  readonly noun: string;
  /** Reads the messages that match again, or only a number of the first ones. */
  read(count?: number): AsyncIterable<SeenMessage>;
}

/** Rejects with a `UsageError` if a comparison fits no value, or selects a message only because none has its field. */
export async function requireKnownFields({ filter, count, noun, read }: Filtered): Promise<void> {
  const warning = (): string | undefined => filter.warning(noun);
  if (count !== undefined && warning() !== undefined) {
    // A message after the counted ones can have the field.
    for await (const _ of read()) if (warning() === undefined) break;
  }
  if (warning() === undefined) return;
  const mismatch = filter.mismatch();
  if (mismatch !== undefined) throw new UsageError(printable(`--filter: ${mismatch} Nothing was changed`));
  const matchesAnyway = filter.withoutMissing();
  for await (const message of read(count)) {
    if (matchesAnyway(message)) continue;
    const advice = `The ${noun}s match only because of that, so nothing was changed. Correct or remove the comparison`;
    throw new UsageError(printable(`--filter: ${warning()} ${advice}`));
  }
}
