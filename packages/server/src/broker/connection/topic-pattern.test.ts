import { describe, expect, it } from "vitest";
import { compileTopicPattern } from "./topic-pattern.ts";

const t = (name: string): string => `persistent://public/default/${name}`;

describe("topic patterns", () => {
  it.each([
    ["persistent://public/default/a.*", t("abc"), true],
    ["public/default/a.*", t("abc"), true],
    ["public/default/a.*", t("xabc"), false],
    ["public/default/a", t("abc"), false],
    ["public/default/a", t("a-partition-3"), true],
    ["public/default/(a|b)\\d?", t("b7"), true],
    [".*", t("anything"), true],
    ["public/default/t1:t1", t("t1:t1"), true],
    ["^persistent://public/default/a.*$", t("abc"), true],
    ["\\Qpersistent://public/default/a.c\\E", t("a.c"), true],
    ["^\\Qpersistent://public/default/a.c\\E$", t("a.c-partition-1"), true],
    ["\\Qpersistent://public/default/a.c\\E", t("abc"), false],
    ["public/default/(?i)ABC", t("abc"), true],
    ["public/default/[[:alpha:]]+", t("b7"), false],
    ["public/default/a|b7", t("b7"), false],
    ["public/default/(a+)+.*.*.*.*", t("aab"), true],
  ])("%s matches %s: %s", (pattern, topic, expected) => {
    expect(compileTopicPattern(pattern, 50)?.(topic)).toBe(expected);
  });

  it.each(["(a)\\1", "(?=a)a", ".*://public/default/a", "a(", "(.?){999}", "x".repeat(51)])(
    "are evaluated by the client if the broker cannot evaluate them: %s",
    (pattern) => {
      expect(compileTopicPattern(pattern, 50)).toBeUndefined();
    },
  );
});
