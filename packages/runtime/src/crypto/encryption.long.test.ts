// Runs the quick test with the larger curves too.
import "./encryption.test.ts";
