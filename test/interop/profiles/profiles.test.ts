// Compares each profile of our server with the real broker of its version.

import { describe } from "vitest";
import { VERSIONS } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startVersion } from "../versions/start-version.ts";
import { compareBatches, compareProfile, compareStrictness, testClientOnProfile } from "./compare.ts";
import { STRICT_SUITES } from "./strict-observations.ts";

describe.each(VERSIONS)("%s", (version) => {
  describe("the profile", () => compareProfile(version));
  // Later versions have batch indexes by default.
  describe.runIf(version < "4.1")("the profile with transactions", () => {
    const real = forSuite(() => startVersion({ version }));
    compareBatches(version, real);
  });
  describe.each(Object.entries(STRICT_SUITES))("strictness %s", (_, suite) => compareStrictness(version, suite));
  testClientOnProfile(version);
});
