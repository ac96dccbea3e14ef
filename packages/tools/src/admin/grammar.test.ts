import * as fc from "fast-check";
import { expect, it } from "vitest";
import { parseRest } from "./grammar.ts";
import { TABLE } from "./table.ts";

const amounts = (units) =>
  fc
    .tuple(fc.constantFrom(0, -1, 1, 59, 1024), fc.constantFrom(...Object.entries(units)))
    .map(([count, [unit, factor]]) => [[`${count}${unit}`], count * factor]);

/** For each kind of option, the texts that a user writes, and the value that they mean. */
const KINDS = {
  number: fc.constantFrom(0, -1, 1, 2 ** 31 - 1).map((number) => [[String(number)], number]),
  size: amounts({ "": 1, k: 2 ** 10, M: 2 ** 20, G: 2 ** 30, t: 2 ** 40 }),
  time: amounts({ "": 1, s: 1, m: 60, H: 3600, d: 86_400, w: 604_800, y: 31_536_000 }),
  text: fc.constantFrom("", "0", "false", "a=b", "a, b").map((text) => [[text], text]),
  "key=value": fc.constantFrom([["a="], { a: "" }], [["a=1", "ab=x=y", "a=2"], { a: "2", ab: "x=y" }]),
};

function writtenValues({ label, help }) {
  if (label === undefined) return fc.constantFrom([[undefined], true], [["false"], false], [["TRUE"], true]);
  const choices = /: (\w[\w-]*(?:, [\w-]+)+)(?: \(default.*)?$/.exec(help)?.[1].split(", ");
  if (label === "choice" && choices) return fc.constantFrom(...choices).map((choice) => [[choice], choice]);
  if (label !== "list") return KINDS[label];
  const [first, second] = choices ?? ["a", "ab"];
  return fc.constantFrom(
    [[first], [first]],
    [
      [`${first},${second},`, first],
      [first, second, first],
    ],
  );
}

/** The subcommands, apart from those with a required option of its own kind. */
const ROWS = Object.entries(TABLE)
  .flatMap(([group, { rows }]) => Object.entries(rows).map(([name, row]) => ({ command: `${group} ${name}`, ...row })))
  .filter(({ options }) => Object.values(options).every((option) => !option.isRequired || writtenValues(option)))
  .filter(({ options }) => Object.keys(options).length > 0);

/** Returns the arguments for an option in any of its spellings, and its value. */
function argumentsOf(option) {
  const omitted = fc.constant([[], option.otherwise]);
  if (writtenValues(option) === undefined) return omitted;
  const given = fc
    .tuple(fc.constantFrom(...option.names.split(" ")), fc.boolean(), writtenValues(option))
    .map(([name, isJoined, [texts, value]]) => [
      texts.flatMap((text) =>
        text === undefined ? name : isJoined || !option.label ? `${name}=${text}` : [name, text],
      ),
      value,
    ]);
  return option.isRequired ? given : fc.oneof(omitted, given, given);
}

it("reads each option of each subcommand in any of its spellings, and keeps it apart from the name", async () => {
  const lines = fc.tuple(...ROWS.map(({ options }) => fc.tuple(...Object.values(options).map(argumentsOf))));
  const property = fc.property(lines, fc.nat(), (all, place) => {
    for (const [i, { command, options }] of ROWS.entries()) {
      const parts = all[i].map(([args]) => args);
      const args = parts.toSpliced(place % (parts.length + 1), 0, ["a/b"]).flat();
      const values = Object.fromEntries(Object.keys(options).map((key, at) => [key, all[i][at][1]]));
      expect(parseRest({ args, index: 0 }, options, "name"), `${command} ${args.join(" ")}`).toEqual({
        name: "a/b",
        values,
      });
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 3, endOnFailure: true });
});
