import { testDefaultServer } from "./contract.ts";

testDefaultServer("sample");
