import { ManualClock } from "@pulsewire/runtime";
import { expect, it } from "vitest";
import { checkLogger, loggerOf } from "./levels.ts";
import { type Incident, ServerLog } from "./server-log.ts";

function open(): { clock: ManualClock; log: ServerLog; lines: string[] } {
  const clock = new ManualClock();
  const lines: string[] = [];
  return {
    clock,
    lines,
    log: new ServerLog(
      clock,
      loggerOf((level, text) => lines.push(`${level} ${text}`)),
    ),
  };
}

it("logs the beginning and the end of an incident once", async () => {
  const { clock, log, lines } = open();
  log.begin(["It fails", "First"]);
  await clock.advance(7000);
  log.begin(["It fails", "Second"]);
  log.end("It fails");
  log.end("It fails");
  expect(lines).toEqual(["warn It fails. First.", "info Ended after 7 s: It fails."]);
});

it("names ten of 20,000 incidents, also if they end gradually", () => {
  const { log, lines } = open();
  const all = Array.from({ length: 20_000 }, (_, i): Incident => [`Topic ${i} fails`, "Why"]);
  for (let ended = 0; ended <= all.length; ended += 5000) log.update("failing topics", all.slice(ended));
  expect(lines).toHaveLength(22);
  expect(lines[10]).toBe("warn There are more failing topics. The log names 10 and omits 19990.");
});

it("counts repeated errors", () => {
  const { log, lines } = open();
  for (let i = 0; i < 100; i++) log.limited("warn", "trim", `cannot trim topic-${i}`);
  log.flush();
  expect(lines.slice(10)).toEqual(["warn 90 more like this, the latest 0 s ago: cannot trim topic-99"]);
});

it("keeps a text in one short line without credentials", () => {
  const { log, lines } = open();
  log.begin(["a\n  b\u001b[2J password=hunter2", "x".repeat(100_000)]);
  expect(lines[0]).toMatch(/^warn a\\u000a {2}b\\u001b\[2J password=\[redacted] x{1,2000}…$/);
});

it("ignores a logger that throws, and rejects one that lacks a level", () => {
  const broken = loggerOf(() => {
    throw new Error("full");
  });
  expect(() => new ServerLog(new ManualClock(), broken).begin(["It fails", "Why"])).not.toThrow();
  expect(() => checkLogger({ ...broken, warn: undefined as never })).toThrow("logger must have the function warn");
});
