import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { CommandType } from "../gen/pulsar-api.ts";
import { encodeClientFrame } from "./frame-encoder.ts";
import {
  acceptedPart,
  decodeOffer,
  EARLY_REQUEST_IDS,
  EarlyRequests,
  encodeAcceptance,
  encodeOffer,
  hasExtensionMark,
} from "./websocket-extension.ts";

const CONNECT = { type: CommandType.CONNECT, body: { clientVersion: "test" } };
const NOTHING = { topics: [], existing: [], schemas: [] };

/** Returns a CONNECT frame with a text after its command. */
function connectWith(text) {
  const frame = Buffer.concat([encodeClientFrame(CONNECT), Buffer.from(text)]);
  frame.writeUInt32BE(frame.length - 4);
  return frame;
}

const offering = (offer) => connectWith(`pulsewire1${JSON.stringify(offer)}`);
const names = (count, length = 1) => Array.from({ length: count }, () => "t".repeat(length));
/** Returns an empty offer whose text has the given length. */
const padded = (bytes) => connectWith("pulsewire1{}".padEnd(bytes));

describe("an offer", () => {
  it("follows the command in the same frame", () => {
    const offer = { topics: ["ä"], existing: ["e"], schemas: ["s"] };
    expect(Buffer.from(encodeOffer(CONNECT, offer))).toEqual(
      connectWith('pulsewire1{"topics":["ä"],"existing":["e"],"schemas":["s"]}'),
    );
    expect(decodeOffer(offering(offer))).toEqual(offer);
  });

  it("is read back exactly if its lists and names are within the limits", () => {
    const name = fc.constantFrom("", "t", 'é"\\\n', "\ud800", "pulsewire1", "x".repeat(255));
    const list = fc.constantFrom(0, 1, 15, 16).chain((n) => fc.array(name, { minLength: n, maxLength: n }));
    const lists = fc.record({ topics: list, existing: list, schemas: list });
    const property = fc.property(lists, fc.constantFrom(0, 127, 128, 70_000), (offer, tokenBytes) => {
      const connect = { ...CONNECT, body: { ...CONNECT.body, authData: new Uint8Array(tokenBytes) } };
      expect(decodeOffer(encodeOffer(connect, offer))).toEqual(offer);
      for (const [key, own] of Object.entries(offer)) {
        const longer = { ...offer, [key]: [...own, "t"] };
        expect(decodeOffer(encodeOffer(connect, longer))).toEqual(own.length < 16 ? longer : undefined);
        expect(
          decodeOffer(encodeOffer(connect, { ...offer, [key]: [...own.slice(1), "x".repeat(256)] })),
        ).toBeUndefined();
      }
    });
    return fc.assert(property, { seed: 1, numRuns: 6 });
  });

  it("can leave out its lists, and can reach each limit", () => {
    const full = { topics: names(16, 255), existing: names(16, 255), schemas: names(16, 255) };
    expect([offering({}), padded(65_536), offering(full)].map(decodeOffer)).toEqual([NOTHING, NOTHING, full]);
  });

  it.each([
    ["no text", connectWith("")],
    ["another mark", connectWith("pulsewire2{}")],
    ["invalid JSON", connectWith("pulsewire1{")],
    ["too long a text", padded(65_537)],
    ["17 topics", offering({ topics: names(17) })],
    ["17 existing topics", offering({ existing: names(17) })],
    ["one long name", offering({ schemas: ["s", ...names(1, 256)] })],
    ["a name that is no text", offering({ topics: [["t"]] })],
    ["a text in place of a list", offering({ topics: "t" })],
    ["more bytes than its frame", Buffer.concat([offering({}), Buffer.from(" ")])],
    ["fewer bytes than a header", Uint8Array.of(0, 0, 0, 0)],
  ])("is ignored with %s", (_, message) => {
    expect(decodeOffer(message)).toBeUndefined();
  });

  it("is accepted by a PONG with the mark", () => {
    const pong = encodeClientFrame({ type: CommandType.PONG, body: {} });
    const acceptance = Buffer.from(encodeAcceptance());
    expect(acceptance.readUInt32BE()).toBe(acceptance.length - 4);
    expect(acceptance.subarray(4)).toEqual(Buffer.concat([pong.subarray(4), Buffer.from("pulsewire1+existing")]));
    expect([acceptance.subarray(pong.length), pong, undefined].map(hasExtensionMark)).toEqual([true, false, false]);
  });
});

describe("early requests", () => {
  const CONNECTED = { type: CommandType.CONNECTED, body: {} };
  const answer = (requestId, body) => ({
    type: CommandType.PARTITIONED_METADATA_RESPONSE,
    body: { requestId, ...body },
  });
  const lookup = (topic, requestId) => ({ type: CommandType.LOOKUP, body: { topic, requestId } });
  function connected(...topics) {
    const early = new EarlyRequests({ ...NOTHING, topics });
    early.after(CONNECTED);
    return early;
  }

  it("ask for partitions and schemas once, after CONNECTED", () => {
    const early = new EarlyRequests({ ...NOTHING, topics: ["a", "b"], schemas: ["c", "d"] });
    expect([early.after({ type: CommandType.PING, body: {} }), early.isDone]).toEqual([[], false]);
    expect(early.after(CONNECTED)).toEqual([
      { type: CommandType.PARTITIONED_METADATA, body: { topic: "a", requestId: 0, metadataAutoCreationEnabled: true } },
      {
        type: CommandType.PARTITIONED_METADATA,
        body: { topic: "b", requestId: 100, metadataAutoCreationEnabled: true },
      },
      { type: CommandType.GET_SCHEMA, body: { topic: "c", requestId: 1 } },
      { type: CommandType.GET_SCHEMA, body: { topic: "d", requestId: 101 } },
    ]);
    expect(early.after(CONNECTED)).toEqual([]);
    expect(EARLY_REQUEST_IDS).toBe(1600);
  });

  it("forbid creating the existing topics, and leave them out where that has no effect", () => {
    const featureFlags = { supportsGetPartitionedMetadataWithoutAutoCreation: true };
    const asked = (body, topics = ["a"]) =>
      new EarlyRequests({ topics, existing: ["b", "c"], schemas: [] })
        .after({ type: CommandType.CONNECTED, body })
        .map(({ body }) => `${body.requestId} ${body.topic} ${body.metadataAutoCreationEnabled}`);
    const broker = { maxMessageSize: 1, featureFlags };
    expect(asked(broker)).toEqual(["0 a true", "100 b false", "200 c false"]);
    expect(asked(broker, names(15)).slice(14)).toEqual(["1400 t true", "1500 b false"]);
    for (const older of [{ featureFlags }, { maxMessageSize: 1 }]) expect(asked(older)).toEqual(["0 a true"]);
  });

  it("leave out the existing topics if the other end does not know them", () => {
    const offer = { topics: ["a"], existing: ["b"], schemas: ["c"] };
    const parts = ["pulsewire1", "pulsewire1+existing"].map((text) => acceptedPart(offer, Buffer.from(text)));
    expect(parts).toEqual([{ ...offer, existing: [] }, offer]);
  });

  it("are done at once without names, and after CONNECTED without topics", () => {
    expect(new EarlyRequests(NOTHING).isDone).toBe(true);
    const early = new EarlyRequests({ ...NOTHING, schemas: ["s"] });
    expect([early.isDone, early.after(CONNECTED).length, early.isDone]).toEqual([false, 1, true]);
  });

  it("look up each topic or its partitions once", () => {
    const early = connected("a", "b");
    expect(early.after(answer(100, { partitions: 2 }))).toEqual([
      lookup("b-partition-0", 102),
      lookup("b-partition-1", 103),
    ]);
    expect([early.after(answer(100, { partitions: 2 })), early.isDone]).toEqual([[], false]);
    expect([early.after(answer(0, {})), early.isDone]).toEqual([[lookup("a", 2)], true]);
  });

  it("look up only the first 32 partitions", () => {
    const lookups = connected("a").after(answer(0, { partitions: 500 }));
    expect([lookups.length, lookups.at(-1)]).toEqual([32, lookup("a-partition-31", 33)]);
  });

  it.each([
    ["a failed answer", answer(0, { error: 1 })],
    ["an ERROR", { type: CommandType.ERROR, body: { requestId: 0 } }],
  ])("end with %s", (_, command) => {
    const early = connected("a");
    expect([early.after(command), early.isDone]).toEqual([[], true]);
  });

  it("ignore other answers with the same id", () => {
    const early = connected("a");
    expect([early.after({ type: CommandType.SUCCESS, body: { requestId: 0 } }), early.isDone]).toEqual([[], false]);
  });
});
