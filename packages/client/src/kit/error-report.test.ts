import { guardedLogger } from "@pulsewire/runtime";
import { describe, expect, it } from "vitest";
import { ErrorReport } from "./error-report.ts";
import { MessageValues } from "./message-values.ts";

const text = (error: unknown, payload = ""): string =>
  String(new ErrorReport(error, undefined, { data: Buffer.from(payload) }));

describe("an error report", () => {
  it("has the stack, the causes and the members of an AggregateError", function charge() {
    const refused = Object.assign(new Error("no route"), { code: "ECONNREFUSED" });
    const error = new TypeError("fetch failed", { cause: new AggregateError([refused]) });
    refused.cause = error;
    expect(new ErrorReport(error, undefined).summary).toBe(
      "TypeError: fetch failed, caused by AggregateError, including Error: no route (code: ECONNREFUSED)",
    );
    expect(text(error)).toMatch(/^TypeError: fetch failed\n {4}at charge .*\n {2}caused by AggregateError\n {4}at /s);
  });

  it.each([
    "Workers.#call (/app/node_modules/@pulsewire/client/dist/chunk-client.cjs:1:2)",
    "async loop (C:\\app\\node_modules\\@pulsewire\\client\\dist\\chunk-client.cjs:1:2)",
    "/app/node_modules/.pnpm/x/node_modules/pulsewire/dist/pulsewire/client/chunk-client.cjs:1:2",
    "fill (http://localhost:5173/node_modules/.vite/deps/@pulsewire_client.js?v=1:1:2)",
    "AsyncResource.runInAsyncScope (node:async_hooks:206:9)",
    "node:internal/process/task_queues:140:7",
    "async node:internal/deps/undici/undici:1:2",
    "eventLoopTick (ext:core/01_core.js:1:2)",
  ])("logs the frame %s only as the first of a stack, and keeps it for a span", (internal) => {
    const own = ["charge (file:///home/pulsewire/app.js:1:2)", "query (/app/node_modules/pg/client.js:1:2)"];
    const stack = (frames) => frames.map((frame) => `\n    at ${frame}`).join("");
    const all = stack([internal, internal, own[0], internal, own[1]]);
    const report = new ErrorReport(Object.assign(new Error("no"), { stack: `Error: no${all}` }), undefined);
    expect(report.details).toBe(stack([internal, ...own]));
    expect(String(report)).toBe(`Error: no${all}`);
  });

  it("describes any value", () => {
    const cyclic = { name: "Ada", self: {} };
    cyclic.self = cyclic;
    const { proxy, revoke } = Proxy.revocable({}, {});
    revoke();
    const getter = Object.defineProperty({ status: 503 }, "message", { get: () => proxy.anything });
    expect([cyclic, proxy, getter, Symbol("s"), undefined, 1n, Buffer.from("abc")].map((one) => text(one))).toEqual([
      "an object with the fields name, self",
      "a value that cannot be read",
      "an object (status: 503)",
      "Symbol(s)",
      "undefined",
      "1",
      "3 bytes",
    ]);
  });

  it("limits huge texts and endless causes, and keeps the stack", function huge() {
    const endless = () => Object.defineProperty(new Error("x".repeat(1e5)), "cause", { get: endless });
    expect(text(endless()).length).toBeLessThan(20_000);
    expect(text(endless())).toContain("at huge");
  });

  it("joins the lines of JSON in a message, as that of a ZodError", () => {
    const error = new Error(JSON.stringify([{ path: ["items", 0] }], null, 2));
    expect(new ErrorReport(error, undefined).headline).toBe('Error: [ { "path": [ "items", 0 ] } ]');
  });

  it("keeps forged lines, frames and terminal escapes in the first line", () => {
    const [first, ...rest] = text(new Error("a\nINFO forged\n    at forged (x:1:1)\x1b[2J\u2028")).split("\n");
    expect(first).toBe("Error: a\\u000aINFO forged\\u000a    at forged (x:1:1)\\u001b[2J\\u2028");
    expect(rest.join()).not.toContain("forged");
  });

  it.each([
    "postgres://app:hunter2@db/shop",
    "redis://:p@ss/hunter2@db",
    "https://hunter2@example.com",
    "GET /v1?api_key=hunter2&x=1",
    "GET /maps?key=hunter2",
    "GET /blob?sv=1&SIG=hunter2",
    "host=db password=hunter2",
    "password: hunter2",
    '{"client_secret":"a \\" hunter2"}',
    "{ accessToken: 'hunter2' }",
    "Authorization: Basic hunter2",
    "rejected Bearer hunter2",
    "rejected bearer hunter2",
    "sent x-token: hunter2-abc",
    "x-token: hunter2-abc",
    "db_password: hunter2",
    "rejected Basic aHVudGVyhunter2==.",
    'Authorization: Digest username="ada", nc=01, response="hunter2"',
    "Proxy-Authorization: Negotiate hunter2",
    "Cookie: a=b; sid=hunter2",
    "eyJhbGciOiJIUzI1NiJ9.hunter2.hunter2",
    "-----BEGIN RSA PRIVATE KEY-----\nhunter2\n-----END RSA PRIVATE KEY-----",
  ])("hides the credential in %j", (secret) => {
    const config = { headers: { x: "hunter2" } };
    const logged = text(Object.assign(new Error(secret, { cause: secret }), { config }));
    expect(logged).toContain("[redacted]");
    expect(logged).not.toContain("hunter2");
  });

  it.each([
    'password authentication failed for user "app"',
    "invalid token: expired",
    'invalid token: "exp" claim timestamp check failed',
    "the bearer token is missing",
    "Basic plan limit reached",
    "Basic Plan limit reached",
    'upgrade from "Basic plan" (Basic tier), or keep the Basic add-on.',
    "Bearer Token is missing; send a bearer token.",
    "Digest mismatch, Token limit reached",
    "no authorization. Basic plan only, and the authorization token expired",
    "persistent://public/default/reset-password: closed",
    "http://localhost:5173/@fs/app.js",
  ])("leaves %j as it is", (harmless) => {
    expect(text(harmless)).toBe(harmless);
  });

  it.each([
    "Authorization: Basic abcd",
    "authorization=token abcd",
    "Authorization header: Bearer abcd",
    "[ 'Authorization', 'Basic abcd' ]",
    "'authorization' => 'Basic abcd'",
    '{"Authorization":"Basic abcd"}',
    "invalid header 'Bearer abcd'",
    "Bearer abcd.efgh",
    "Bearer abcd-efgh",
  ])("hides the lower-case credential in %j, even if it shows payloads", (secret) => {
    expect(new ErrorReport(secret, { state: "off" }).summary).not.toContain("abcd");
  });

  it("does not redact its own replacements", () => {
    const payload = JSON.stringify(Array(100).fill(["reda", "cted", "(a+["]));
    expect(text("cannot be decoded: reda cted (a+", payload)).toBe("cannot be decoded: [redacted] [redacted] (a+");
  });

  it.each([
    ["params: ada@example.com,4111.25,alice,7", "params: [redacted],[redacted],[redacted],7"],
    ["Duplicate entry 'alice-Müller' for key 'name'", "Duplicate entry '[redacted]-[redacted]' for key 'name'"],
    ["values ('O\\'Brien', 'O''Brien', 'one\\ntwo')", "values ('[redacted]', '[redacted]', '[redacted]')"],
    ["id 9007199254740993 at 1970-01-01T00:00:00.000Z", "id [redacted] at [redacted]"],
    ["row (the connection to my bank is ...)", "row ([redacted] ...)"],
    ["Error: the connection failed with password=hunter2", "Error: the connection failed with [redacted]=[redacted]"],
  ])("hides the decoded values in %j", (error, expected) => {
    const value = {
      texts: ["ada@example.com", "alice", "O'Brien", "one\ntwo", "the connection to my bank is slow"],
      words: ["failed", "Error", "password"],
      others: [4111.25, 7, 9007199254740993n, new Date(0), new Map([["k", "Müller"]])],
    };
    expect(new ErrorReport(error, undefined, { data: new Uint8Array(), value }).summary).toBe(expected);
  });

  it("reads a large call once and only in part, but always the failed message", () => {
    let reads = 0;
    const messages = Array.from({ length: 1000 }, (_, i) => ({
      data: new Uint8Array(),
      get value() {
        reads++;
        return [`user${i}`, " ".repeat(4000)];
      },
    }));
    const call = new MessageValues(messages);
    for (const i of [998, 999])
      expect(new ErrorReport(`user1 user${i}`, undefined, messages[i], call).summary).toBe("[redacted] [redacted]");
    expect(reads).toBeLessThan(300);
  });

  it("hides a payload and its quoted values", () => {
    const payload = '{"card":"4111-1111","n":1}';
    const quoting = [payload, payload.slice(0, 15), JSON.stringify(payload), '"4111-1111"'];
    const layouts = [JSON.stringify(JSON.parse(payload), null, 2), "{ card: '4111-1111' }"];
    for (const quoted of [...quoting, ...layouts]) expect(text(`invalid: ${quoted}`, payload)).not.toContain("4111");
  });
});

it("a logger gets no credentials and no forged entries", () => {
  const lines = [];
  guardedLogger({ ...console, warn: (line) => lines.push(line) }).warn("http://a:b@c\nforged\n    at frame");
  expect(lines).toEqual(["http://[redacted]@c\\u000aforged\n    at frame"]);
});

it("hides a value whose letters the payload escapes", () => {
  const data = new TextEncoder().encode('{"name": "J\\u00fcrgen M\\u00fcller"}');
  expect(new ErrorReport(new Error("no account of Jürgen Müller"), undefined, { data }).message).toBe(
    "no account of [redacted]",
  );
});
