import { describe } from "vitest";
import { testExchange } from "./exchange/cases.ts";
import { testSharedJson } from "./json/cases.ts";
import { testNest } from "./nestjs/cases.ts";
import { testProtobuf } from "./protobuf/cases.ts";
import { useOurServer } from "./set-up.ts";

const server = useOurServer();

testExchange(server);
testSharedJson(server);
testProtobuf(server);
describe("NestJS", () => testNest(server));
