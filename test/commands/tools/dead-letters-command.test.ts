// The short cases of the ways back. `test/oracles/repairs.test.ts` checks the usual ones in generated clusters.
import { startCluster } from "@pulsewire/server";
import { testDeadLetters } from "../../interop/dead-letters/cases.ts";
import { forSuite } from "../../support/suite-options.ts";

const SHORT =
  /^(shares |refuses unless|finds the retry|keeps letters open|does not take|sends waiting|finishes an|returns the versions|returns letters to a retry|keeps the letters if)/;

testDeadLetters(
  forSuite(() => startCluster()),
  (name) => SHORT.test(name),
);
