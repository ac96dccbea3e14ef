import { FinalError } from "./final-error.ts";
import { findInCauses, unavailableIn } from "./outage.ts";
import { PostponeError } from "./postpone-error.ts";
import { UnavailableError } from "./unavailable-error.ts";

/** Returns the outermost of our own errors among an error and its causes, if it puts off its job. */
export function requestIn(thrown: unknown): PostponeError | UnavailableError | undefined {
  const found = findInCauses(thrown, (error) =>
    error instanceof PostponeError || error instanceof FinalError ? error : unavailableIn(error),
  );
  return found instanceof PostponeError || found instanceof UnavailableError ? found : undefined;
}
