// Runs the cases of the JSON WebSocket API on our server. `real.test.ts` runs them on Apache Pulsar.
import { testJsonWebSocket } from "./json-websocket/cases.ts";
import { useOurServer } from "./set-up.ts";

testJsonWebSocket(useOurServer());
