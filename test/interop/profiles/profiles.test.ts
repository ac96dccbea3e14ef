// Compares each profile of our server with the real broker of its version.
import { describe } from "vitest";
import { VERSIONS } from "../real-broker.ts";
import { compareProfile, testClientOnProfile } from "./compare.ts";

describe.each(VERSIONS)("%s", (version) => {
  describe("the profile", () => compareProfile(version));
  testClientOnProfile(version);
});
