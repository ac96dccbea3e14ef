// `generated.long.test.ts` runs more seeds.
import { it } from "vitest";
import { expectEqualValues } from "./equal-values.ts";
import { LIBRARIES } from "./libraries.ts";

it.each(LIBRARIES)("returns the values of generated validators of $name equal", (library) => {
  for (const seed of [1, 2]) expectEqualValues(library, seed, 4);
});
