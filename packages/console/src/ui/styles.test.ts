import { readFileSync } from "node:fs";
import { expect, it } from "vitest";

it("confines the link of a table row with a transform, because WebKit does not position rows", () => {
  const styles = readFileSync(new URL("styles.css", import.meta.url), "utf8").replace(/\/\*.*?\*\//gs, "");
  const rulesOfRows = styles.match(/\btr\b\S* \{[^}]*\}/g)?.join("\n");
  expect(rulesOfRows).toContain("transform: translate(0)");
  expect(rulesOfRows).not.toContain("position: relative");
});
