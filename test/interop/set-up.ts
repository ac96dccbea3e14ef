import { type RunningServer, startOurServer } from "../support/process.ts";
import { forSuite, wholeNumberIn } from "../support/suite-options.ts";

/** Time limit of a case, in seconds. */
export const CASE_SECONDS: number = wholeNumberIn("CASE_TIMEOUT", 90);

/** Settings of the reference broker (real-pulsar/conf/standalone.conf), so that both behave the same, and a shorter wait. */
const SETTINGS = [
  // The default is a minute.
  "scalableTopicConsumerSessionGracePeriodSeconds=15",
  "schemaCompatibilityStrategy=FULL",
  "forceDeleteNamespaceAllowed=true",
  "forceDeleteTenantAllowed=true",
];

/** Runs our server in its own process during the current suite. */
export function useOurServer(...flags: string[]): () => RunningServer {
  return forSuite(() => startOurServer([...SETTINGS.flatMap((setting) => ["--set", setting]), ...flags]));
}
