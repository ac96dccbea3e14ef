// Runs the cases of our client on older versions of Pulsar, with their default settings.
import { describe } from "vitest";
import { firstOf, forSuite } from "../support/suite-options.ts";
import { testClient } from "./client/cases.ts";
import { startVersion } from "./versions/start-version.ts";

/** Parts of the names of the cases that run by default: those in which the versions differ. */
const SAMPLE = ["transaction", "access modes", "deduplication", "missing topic", "pattern", "of a batch", "brokers"];

// `profile.test.ts` always starts 3.2.3.
describe.each(firstOf(["2.10.2", "3.2.3"] as const, 1))("%s", (version) => {
  const broker = forSuite(() => startVersion({ version }));
  testClient(broker, SAMPLE);
});
