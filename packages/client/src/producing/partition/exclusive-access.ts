import type { PulsarError } from "../../errors/errors.ts";

/** The producer of one partition or segment. */
export interface AccessMember {
  readonly partition: number;
  /** Releases the partition if it has it, and attaches again later. */
  standBack(): void;
  abort(error: PulsarError): void;
}

/**
 * Makes the partitions of an exclusive producer act as one. Brokers grant each partition separately:
 *
 *     A has partitions 0 and 1, and B waits for 0
 *     partition 0 moves, and B reconnects first
 *     B has 0 and waits for 1, and A has 1 and waits for 0
 *
 * A producer therefore holds no partition while it waits for its first one, and none after it was fenced.
 */
export class ExclusiveAccess {
  /** Whether the broker's last answer to each member has granted access. */
  readonly #members = new Map<AccessMember, boolean>();
  #first: AccessMember | undefined;
  #changed: PromiseWithResolvers<void> = Promise.withResolvers();
  #fenced: PulsarError | undefined;

  /** Throws if the producer was fenced, because it must not take new partitions either. */
  join(member: AccessMember): void {
    if (this.#fenced !== undefined) throw this.#fenced;
    this.set(member, false);
  }

  set(member: AccessMember, isGranted: boolean): void {
    this.#members.set(member, isGranted);
    if (this.#first === undefined || member.partition <= this.#first.partition) this.#setFirst(member);
  }

  leave(member: AccessMember): void {
    this.#members.delete(member);
    if (member === this.#first) this.#setFirst([...this.#members.keys()].sort((a, b) => a.partition - b.partition)[0]);
  }

  fence(error: PulsarError): void {
    if (this.#fenced !== undefined) return;
    this.#fenced = error;
    for (const member of [...this.#members.keys()]) member.abort(error);
  }

  mayHold(member: AccessMember): boolean {
    return this.#first === undefined || this.#first === member || this.#members.get(this.#first) === true;
  }

  /** Resolves when a member may ask for its partition. */
  async whenAllowed(member: AccessMember): Promise<void> {
    while (!this.mayHold(member)) await this.#changed.promise;
  }

  #setFirst(first: AccessMember | undefined): void {
    this.#first = first;
    for (const member of [...this.#members.keys()]) if (!this.mayHold(member)) member.standBack();
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }
}
