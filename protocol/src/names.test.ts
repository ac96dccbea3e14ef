import * as fc from "fast-check";
import { expect, it } from "vitest";
import { decodeName, encodeName } from "./encoded-name.ts";
import { formatPosition, parsePosition } from "./position.ts";
import { adminPath, subscriptionAdminPath, topicOfRequest } from "./rest-paths.ts";
import { segmentName } from "./segment-name.ts";
import { TopicName } from "./topic-name.ts";

const RUNS = { seed: 1, numRuns: 60 };

const entity = fc.constantFrom("a", "ab", "a-partition-1", "x=1:b.c_d", "persistent");
const piece = fc.constantFrom(..."a+ %?#:!'()~*._ü😀", "%2F", "-partition-", "-partition-01", "-partition-2x");
const local = fc.array(piece, { maxLength: 4 }).map((pieces) => `t${pieces.join("")}`);
const domain = fc.constantFrom("persistent", "non-persistent");

it("reads the parts of a topic's name from each of its forms", async () => {
  const index = fc.constantFrom(-1, 0, 9, 10, 999_999_999);
  const cluster = fc.option(entity, { nil: undefined, freq: 2 });
  const property = fc.property(domain, entity, cluster, entity, local, index, (domain, tenant, cluster, ns, own, i) => {
    const namespace = [tenant, cluster ?? [], ns].flat().join("/");
    const base = cluster === undefined ? own : `${own}/${own}`;
    const whole = `${domain}://${namespace}/${base}`;
    const suffix = i < 0 ? "" : `-partition-${i}`;
    const isShort = domain === "persistent" && cluster === undefined;
    for (const text of [whole + suffix, ...(isShort ? [`${namespace}/${base}${suffix}`] : [])]) {
      const name = TopicName.parseAny(text);
      const parts = { domain, tenant, cluster, namespacePortion: ns, localName: base + suffix, partitionIndex: i };
      expect({ ...name }).toEqual(parts);
      expect([`${name}`, name.namespace, name.persistent]).toEqual([
        whole + suffix,
        namespace,
        domain === "persistent",
      ]);
      expect([`${name.whole}`, name.partition(3)]).toEqual([whole, `${whole}-partition-3`]);
    }
  });
  await fc.assert(property, RUNS);
});

it("finds the topic and the range of a segment in its name", async () => {
  const hash = fc.constantFrom(0, 0xf, 0x10, 0xfff, 0x1000, 0xffff);
  const scheme = fc.constantFrom("topic", "persistent");
  const property = fc.property(scheme, entity, local, hash, hash, fc.nat(), (scheme, ns, own, a, b, segmentId) => {
    const hashRange = { start: Math.min(a, b), end: Math.max(a, b) };
    const text = segmentName(TopicName.parseAny(`${scheme}://t/${ns}/${own}`), { segmentId, hashRange });
    const [start, end, id] = text.split("/").at(-1).split("-");
    expect([`0x${start}`, `0x${end}`, id].map(Number)).toEqual([hashRange.start, hashRange.end, segmentId]);
    expect([`${TopicName.parse(text)}`, `${TopicName.parse(text).whole}`]).toEqual([
      text,
      `persistent://t/${ns}/${own}`,
    ]);
  });
  await fc.assert(property, RUNS);
});

it("encodes a stored name as a form does, and decodes it again", async () => {
  const property = fc.property(local, (name) => {
    expect(`n=${encodeName(name)}`).toBe(new URLSearchParams({ n: name }).toString());
    expect(decodeName(encodeName(name))).toBe(name);
  });
  await fc.assert(property, RUNS);
});

it("finds a topic and a subscription in the path of their request", async () => {
  const scheme = fc.oneof(domain, fc.constant("topic"));
  const property = fc.property(scheme, entity, entity, local, local, (scheme, tenant, ns, own, subscription) => {
    const topic = `${scheme}://${tenant}/${ns}/${own}`;
    const { pathname } = new URL(subscriptionAdminPath(topic, `${subscription}/`), "http://host");
    expect([topicOfRequest("PUT", adminPath(topic)), topicOfRequest("GET", pathname)]).toEqual([topic, topic]);
    expect(decodeURIComponent(decodeURIComponent(pathname.split("/").at(-1)))).toBe(`${subscription}/`);
  });
  await fc.assert(property, RUNS);
});

it("reads a position from its own text, and from that of a message id", async () => {
  const id = fc.oneof(fc.constantFrom(-1, 0, 10), fc.maxSafeNat());
  const rest = fc.constantFrom("", ":-1", ":2:30");
  const property = fc.property(fc.record({ ledgerId: id, entryId: id }), rest, (position, rest) => {
    expect(parsePosition(formatPosition(position) + rest)).toEqual(position);
  });
  await fc.assert(property, RUNS);
});
