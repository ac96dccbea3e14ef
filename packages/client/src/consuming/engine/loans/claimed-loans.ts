import type { Loan } from "./loan.ts";

/**
 * The loans in the stage `claimed`, oldest first. A list, because the discarded tables of a busy `Set` would keep every
 * message alive until the next full garbage collection.
 */
export class ClaimedLoans {
  #first: Loan | undefined;
  #last: Loan | undefined;

  add(loan: Loan): void {
    this.#join(this.#last, loan);
    this.#last = loan;
  }

  delete(loan: Loan): void {
    if (loan.claimedBefore === undefined && loan !== this.#first) throw new Error("the message is not claimed");
    this.#join(loan.claimedBefore, loan.claimedAfter);
    loan.claimedBefore = loan.claimedAfter = undefined;
  }

  /** The list must not change during the iteration. */
  *[Symbol.iterator](): Generator<Loan> {
    for (let loan = this.#first; loan !== undefined; loan = loan.claimedAfter) yield loan;
  }

  #join(before: Loan | undefined, after: Loan | undefined): void {
    if (before === undefined) this.#first = after;
    else before.claimedAfter = after;
    if (after === undefined) this.#last = before;
    else after.claimedBefore = before;
  }
}
