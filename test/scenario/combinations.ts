/**
 * Returns the cases that one row of a table is combined with. `npm test` takes one in `step`, and other ones for the next
 * row, so that each case still runs in some rows. `combinations.long.test.ts` takes all.
 */
export function inTurns<T>(row: number, step: number, cases: readonly T[]): readonly T[] {
  return process.env.MODE === "long" ? cases : cases.filter((_, index) => (index + row) % step === 0);
}
