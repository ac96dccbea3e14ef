// The short cases of the ways back. `test/oracles/repairs.test.ts` checks the usual ones in generated clusters.
import { startCluster } from "@pulsewire/server";
import { testDeadLetters } from "../../interop/dead-letters/cases.ts";
import { forSuite } from "../../support/suite-options.ts";

const SHORT =
  /^(shares (no|a topic in another)|refuses unless|finds the retry|keeps letters open|does not take|sends waiting|returns the versions|keeps the letters if)/;
/** The command searches all namespaces, so each further case also slows down the later ones. */
const FURTHER = /^(shares |finishes an|returns letters to a retry)/;

testDeadLetters(
  forSuite(() => startCluster()),
  (name) => SHORT.test(name) || (process.env.MODE === "long" && FURTHER.test(name)),
);
