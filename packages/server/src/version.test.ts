import { expect, it } from "vitest";
import { peerDependencies } from "../package.json";
import { VERSION } from "./version.ts";

it("needs at least the client of its own version, whose newest options the commands use", () => {
  expect(peerDependencies["@pulsewire/client"]).toBe(`>=${VERSION}`);
});
