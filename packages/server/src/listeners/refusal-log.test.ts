import { expect, it } from "vitest";
import { refusalLog } from "./refusal-log.ts";

it("logs each reason once, and at most 20 reasons", () => {
  const logged: string[] = [];
  const log = refusalLog((text) => logged.push(text));
  const reasons = Array.from({ length: 25 }, (_, index) => `http://shop${index}.test`);
  for (const reason of reasons.flatMap((one) => [one, one])) log(reason);
  expect(logged).toEqual(reasons.slice(0, 20));
});
