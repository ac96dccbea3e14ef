import { runsAll } from "../support/suite-options.ts";
import { testControllerMoves, testSplitsAndMerges } from "./mixed/cases.ts";
import { useOurServer } from "./set-up.ts";

const server = useOurServer("--brokers", "3");

if (runsAll) testSplitsAndMerges(server);
// The last case, as it shuts down a broker.
testControllerMoves(server);
