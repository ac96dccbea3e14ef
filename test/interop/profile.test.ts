// Compares one profile of our server with the real broker of its version. `npm run suites -- profiles` compares all.
import { describe } from "vitest";
import { compareProfile, testClientOnProfile } from "./profiles/compare.ts";

describe("3.2.3", () => {
  describe("the profile", () => compareProfile("3.2.3"));
  testClientOnProfile("3.2.3", ["transaction", "batch", "key_shared", "missing topic", "delay"]);
});
