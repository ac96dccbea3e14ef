// Compares each profile of our server with the real broker of its version.

import { describe } from "vitest";
import { VERSIONS } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { startVersion } from "../versions/start-version.ts";
import { compareProfile, compareStrictness, compareTransactions, testClientOnProfile } from "./compare.ts";
import { STRICT_SUITES } from "./strict-observations.ts";

describe.each(VERSIONS)("%s", (version) => {
  describe("the profile", () => compareProfile(version));
  describe("the profile with transactions", () => {
    const real = forSuite(() => startVersion({ version }));
    compareTransactions(version, real);
  });
  describe.each(Object.entries(STRICT_SUITES))("strictness %s", (_, suite) => compareStrictness(version, suite));
  testClientOnProfile(version);
});
