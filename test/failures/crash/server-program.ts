import { main } from "../../../packages/server/src/cli/main.ts";
import { SLOW_BOOKIE_VARIABLE } from "./slow-bookie.ts";

/** Delay of messages to and from the slow bookie, in ms. */
const SLOW_MS = 150;

/**
 * The command line as it ships, with an optional slow bookie. Entries that it has not stored yet are confirmed by two
 * other bookies.
 */
const slow = process.env[SLOW_BOOKIE_VARIABLE];
process.exitCode = await main(process.argv.slice(2), async (cluster) => {
  if (slow !== undefined) cluster.faults.bookie(Number(slow)).slow(SLOW_MS);
});
