import { ExploreError } from "@pulsewire/server/testing";

/** Resolves with the error of a search that must fail. */
export async function failureOf(exploring: Promise<unknown>): Promise<ExploreError> {
  const outcome = await exploring.catch((error: unknown) => error);
  if (outcome instanceof ExploreError) return outcome;
  throw new Error(`explore did not fail as expected: ${outcome}`);
}
