import { startCluster } from "@pulsewire/server";
import { testDeadLetters } from "../../interop/dead-letters/cases.ts";
import { forSuite } from "../../support/suite-options.ts";

testDeadLetters(forSuite(() => startCluster()));
