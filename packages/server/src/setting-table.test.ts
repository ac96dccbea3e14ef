import { expect, it } from "vitest";
import {
  count,
  flag,
  INT_MAX,
  list,
  megabytes,
  orUnlimited,
  parseSettingsOf,
  positive,
  positiveOrOff,
  share,
  text,
} from "./setting-table.ts";

const OF = ["", "One", "org.example.Two"];
const NO_NUMBERS = ["", " ", "x", true, null, [1], Number.NaN];

// Each row has the accepted values with their results, the rejected ones, and the description in the error.
it.each([
  [
    "count",
    count,
    [
      [0, 0],
      [" 7 ", 7],
      [INT_MAX, 2147483647],
    ],
    [-1, 2 ** 31, 1.5, "1d", ...NO_NUMBERS],
    "an integer from 0 to 2147483647",
  ],
  ["positive", positive, [["1", 1]], [0], "an integer from 1 to 2147483647"],
  [
    "positiveOrOff",
    positiveOrOff,
    [
      [1, 1],
      [0, INT_MAX],
      ["-5", INT_MAX],
    ],
    [2 ** 31, -0.5],
    "an integer from 1 to 2147483647",
  ],
  ["orUnlimited", orUnlimited, [["-1", -1]], [-2], "an integer from -1 to 2147483647"],
  ["megabytes", megabytes, [[2 ** 20, 2 ** 20]], [0], "an integer from 1 to 1048576"],
  [
    "share",
    share,
    [
      [0, 0],
      ["1.", 1],
      ["0.25F", 0.25],
      ["5e-1d", 0.5],
    ],
    [-0.1, 1.1, "f", "0.5ff", "x0.5f", ...NO_NUMBERS],
    "a number from 0 to 1",
  ],
  [
    "flag",
    flag,
    [
      [true, true],
      [false, false],
      [" TRUE ", true],
      ["False", false],
    ],
    ["", 0, 1, "yes", null],
    "true or false",
  ],
  [
    "text",
    text,
    [
      ["", ""],
      [" A ", " A "],
    ],
    [1, true, null, ["a"]],
    "a string",
  ],
  [
    "list",
    list,
    [
      ["", []],
      ["a, B,,c ", ["a", "B", "c"]],
      [
        ["a,b", ""],
        ["a,b", ""],
      ],
    ],
    [1, null, ["a", 1]],
    "an array of strings",
  ],
  [
    "choice",
    { kind: "choice", of: OF },
    [
      ["", ""],
      [" one", "One"],
      ["TWO", OF[2]],
      [OF[2], OF[2]],
    ],
    ["wo", "org", 1],
    "one of One, org.example.Two",
  ],
  [
    "list of choices",
    { kind: "list", of: OF.slice(1) },
    [
      ["two, ONE", [OF[2], "One"]],
      [[], []],
    ],
    ["one,three", [1]],
    "a list of One, org.example.Two",
  ],
])(
  "a setting of the kind %s accepts its values, and names them for any other",
  (_, spec, accepted, rejected, values) => {
    const parse = (given) => parseSettingsOf({ a: [spec, "default"] }, { a: given, other: 1 });
    expect(accepted.map(([given]) => parse(given))).toEqual(accepted.map(([, a]) => ({ a })));
    expect(parse(undefined)).toEqual({ a: "default" });
    for (const given of rejected) {
      const shown = typeof given === "string" ? `"${given}"` : given;
      expect(() => parse(given)).toThrow(new TypeError(`settings.a must be ${values}, not ${shown}`));
    }
  },
);
