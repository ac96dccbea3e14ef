import { type AvroType, type Json, logicalTextOf, NumberText } from "@pulsewire/schemas";

/**
 * Returns the value that a person has typed for a type without parts. Integers and decimal fractions keep every digit.
 * Any other text stays a text, for the encoder to accept or reject.
 */
export function scalarIn(type: AvroType, text: string): Json {
  const isLogical = logicalTextOf(type) !== undefined;
  // A date or a time can also be its raw number.
  if (isLogical ? type.kind !== "int" : !/^(int|long|float|double)$/.test(type.kind)) return text;
  const number = text.trim().replace(/^\+(?=[\d.])/, "");
  if (/^-?\d+$/.test(number)) return BigInt(number);
  if (!/^-?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(number) || !Number.isFinite(Number(number))) return text;
  if (/^(int|long)$/.test(type.kind) && Number.isSafeInteger(Number(number))) return BigInt(Number(number));
  return /^-?(0|[1-9]\d*)\.\d+$/.test(number) ? new NumberText(number) : Number(number);
}
