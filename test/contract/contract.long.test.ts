import { testDefaultServer } from "./contract.ts";

testDefaultServer("rest");
