import { describe } from "vitest";
import { runsAll } from "../support/suite-options.ts";
import { testFramework } from "./frameworks/framework.ts";

// `java.test.ts` always runs the client that Spring uses.
describe.runIf(runsAll)("Spring Boot", () => void testFramework("spring", 21));
