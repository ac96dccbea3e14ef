import { expect, it } from "vitest";
import { startProgram } from "../../../support/program.ts";

const SCRIPT = `
import { valueText } from ${JSON.stringify(new URL("../../../../packages/tools/src/messages/message-text.ts", import.meta.url).href)};
const SIZE = 2_000_000;
const check = (byte, schema, content, expected) =>
  console.log(valueText({ data: new Uint8Array(SIZE).fill(byte), schema, content }) === expected(SIZE));
check(0xaf, undefined, { kind: "bytes" }, (n) => "0x" + "af".repeat(n));
check(0, { type: "AVRO" }, { kind: "value", value: [new Uint8Array(SIZE).fill(9)] }, (n) => '["' + "09".repeat(n) + '"]');
check(7, { type: "STRING" }, { kind: "text" }, (n) => "\\\\u0007".repeat(n));
check(10, { type: "STRING" }, { kind: "text" }, (n) => "\\\\n".repeat(n));
`;

it("prints 2 MB of bytes or of control characters with a heap of 60 MB", async () => {
  const flags = ["--max-old-space-size=60", "--conditions=source", "--input-type=module"];
  const stdout = await startProgram(process.execPath, [...flags, "--eval", SCRIPT]).result();
  expect(stdout).toBe("true\n".repeat(4));
});
