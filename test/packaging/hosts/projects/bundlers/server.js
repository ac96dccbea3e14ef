import { createServer } from "node:http";
import { trips } from "./trip.js";

createServer(async (_, response) => response.end(JSON.stringify(await trips()))).listen(3000, "127.0.0.1");
