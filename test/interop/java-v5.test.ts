import { testOfficialClient } from "./official-client.ts";
import { javaV5 } from "./programs.ts";

await testOfficialClient(javaV5, [
  "produce_queue",
  "schema",
  "transaction",
  "auto_create",
  "rest",
  "key_order",
  "checkpoint",
  "split_",
  "scalable_merge",
  "share_segments",
  "dead_letter",
  "migrate",
]);
