// Uses scalable topics on a real broker of Pulsar 5, which needs Java 21. It runs alone, so its controller cannot move.

import { startRealBroker } from "../../support/real-broker.ts";
import { forSuite } from "../../support/suite-options.ts";
import { testSplitsAndMerges } from "./cases.ts";

testSplitsAndMerges(forSuite(() => startRealBroker([], { version: "5.0.1" })));
