import { startCluster } from "@pulsewire/server";
import { testDeadLetters } from "../interop/dead-letters/cases.ts";
import { forSuite } from "../suite.ts";

testDeadLetters(forSuite(() => startCluster()));
