import { deepStrictEqual } from "node:assert";
import { jsonSchema } from "@pulsewire/client";
import { type Library, outputOf } from "./libraries.ts";
import { Generator, textOf } from "./model.ts";

/** Generates a validator, and checks that its values are sent as JSON and received equal. */
export function expectEqualValues({ name, lacks, render }: Omit<Library, "build">, seed: number, count: number): void {
  const generator = new Generator(seed, `values of ${name}`, lacks);
  const model = generator.root();
  // Vitest only shows this if the test fails.
  console.log(`seed ${seed}: ${textOf(model)}`);
  const validator = render(model);
  const schema = jsonSchema(validator);
  for (let i = 0; i < count; i++) {
    const value = generator.value(model);
    const payload = schema.encode(value)!;
    JSON.parse(new TextDecoder().decode(payload));
    deepStrictEqual({ value: schema.decode(payload) }, outputOf(validator, value));
  }
}
