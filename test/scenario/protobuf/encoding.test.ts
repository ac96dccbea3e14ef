// The code that protobufjs generates is the judge. `decoding.long.test.ts` runs more cases.
import { protobufNativeSchema, protobufSchema } from "@pulsewire/client/protobuf";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { FILES, judgeOf, typeIn, values } from "./payloads.ts";

describe.each(Object.entries(FILES))("%s", (syntax, file) => {
  it("writes the same bytes as protobufjs, and reads and merges them alike", async () => {
    const [type, judged] = [typeIn(file), judgeOf(syntax)];
    const schema = protobufNativeSchema(typeIn(file));
    // An edition is registered as proto2.
    const registered = syntax === "edition" ? [] : [protobufNativeSchema(new TextDecoder().decode(schema.info.schema))];
    const codecs = [schema, protobufSchema(typeIn(file)), ...registered];
    const check = (value, second): void => {
      const bytes = type.encode(type.fromObject(value)).finish();
      const both = Buffer.concat([bytes, schema.encode(second)]);
      for (const codec of codecs) {
        expect(codec.encode(value)).toEqual(bytes);
        expect(codec.decode(bytes)).toEqual(judged(bytes));
        if (syntax === "proto3") expect(Object.keys(codec.decode(bytes))).toEqual(Object.keys(judged(bytes)));
        expect(codec.decode(both)).toEqual(judged(both));
      }
    };
    await fc.assert(fc.property(values(1), values(1), check), {
      seed: 1,
      numRuns: process.env.MODE === "long" ? 100 : 4,
    });
  });
});
