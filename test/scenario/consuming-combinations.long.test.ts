import { it } from "vitest";
import { checkCombination } from "./consuming-combinations.ts";

// Set COMBINATIONS_SEED and COMBINATIONS_SEEDS to search with other seeds.
const FIRST = Number(process.env.COMBINATIONS_SEED ?? 0);
const COUNT = Number(process.env.COMBINATIONS_SEEDS ?? 64);

it.each(Array.from({ length: COUNT }, (_, i) => FIRST + i))(
  "every message ends acknowledged or as a dead letter, in the order of its key: seed %i",
  checkCombination,
);
