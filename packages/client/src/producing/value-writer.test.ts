import { setFlagsFromString } from "node:v8";
import { expect, it, onTestFinished } from "vitest";
import { stringSchema } from "../index.ts";
import { ValueWriter } from "./value-writer.ts";

it("leaves the caller's message unchanged", () => {
  const message = Object.freeze({ value: "a", key: "k" });
  const { data, ...rest } = new ValueWriter(stringSchema(), "orders").write(message);
  expect([Array.from(data as Uint8Array), rest]).toEqual([[97], { key: "k" }]);
});

it("gives messages with the same fields one hidden class", () => {
  setFlagsFromString("--allow-natives-syntax");
  onTestFinished(() => setFlagsFromString("--no-allow-natives-syntax"));
  const haveSameClass = new Function("a", "b", "return %HaveSameMap(a, b)");
  const writer = new ValueWriter(stringSchema(), "orders");
  const messages = Array.from({ length: 100 }, (_, i) => writer.write({ value: "a", key: `${i}` }));
  expect(haveSameClass(messages.at(-1), messages.at(-2))).toBe(true);
});
