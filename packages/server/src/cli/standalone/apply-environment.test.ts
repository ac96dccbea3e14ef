import { expect, it } from "vitest";
import { applyEnvironment } from "./apply-environment.ts";

const apply = (text: string, environment: Record<string, string>, prefix = "PULSAR_PREFIX_") =>
  applyEnvironment(text, environment, prefix).text;

it.each([
  ["replaces a setting and trims the value", "a=1\nb=2\n", { a: " 3\n" }, "a=3\nb=2\n"],
  ["ignores a variable that the file does not name", "a=1\n", { HOME: "/" }, "a=1\n"],
  ["replaces a setting in a comment", "# Help.\n# a = 1\n", { a: "2" }, "# Help.\na=2\n"],
  ["replaces the last line with the name", "a=1\n#a=2\n", { a: "3" }, "a=1\na=3\n"],
  ["adds a variable with the prefix", "a=1", { PULSAR_PREFIX_b: "2" }, "a=1\nb=2\n"],
  ["prefers the variable with the prefix", "a=1\n", { PULSAR_PREFIX_a: "2", a: "3" }, "a=2\n"],
  ["replaces the lines that continue a setting", "a=1,\\\r\n  b=2\r\nc=3\r\n", { a: "4", b: "5" }, "a=4\nc=3\r\n"],
  ["never continues a comment", "# c:\\\na=1\n", { a: "2" }, "# c:\\\na=2\n"],
  ["ends a setting at an escaped backslash", "a=\\\\\nb=1\n", { a: "2" }, "a=2\nb=1\n"],
  ["keeps a value with line breaks in its line", "a=\nb=1\n", { a: "{\n b=2\r\n}" }, "a={\\n b=2\\r\\n}\nb=1\n"],
  ["keeps a final backslash from swallowing a line", "a=\nb=1\n", { a: "x\\:y\\" }, "a=x\\:y\\\\\nb=1\n"],
])("%s", (_, text, environment, expected) => {
  expect(apply(text, environment)).toBe(expected);
});

it("uses another prefix in place of Pulsar's", () => {
  expect(apply("", { CLIENT_a: "1", PULSAR_PREFIX_b: "2" }, "CLIENT_")).toBe("\na=1\n");
});

it("changes nothing when it runs again", () => {
  const environment = { a: "2", PULSAR_PREFIX_b: "3" };
  const once = apply("a=1\n", environment);
  expect(apply(once, environment)).toBe(once);
});
