// The first process of a container. Its end also ends all others.
import assert from "node:assert/strict";
import { REPLAYS } from "./replays.ts";

const replay = REPLAYS.get(process.argv[2] ?? "");
assert(replay !== undefined);
await replay().catch((error) => {
  console.error(error);
  process.exit(1);
});
process.exit(0);
