// WebAssembly as nested expressions and statements. All numbers have 32 bits and no sign.
import * as wasm from "@pulsewire/protocol/wasm-code";

export type Code = wasm.Code;

/** A variable of a function. As code, it is its value. */
export type Variable = Code & { readonly index: number };

/** A constant, or the code that computes a number. */
export type Value = Code | number;

export const variable = (index: number): Variable => Object.assign(wasm.get(index), { index });

/** Joins operands and instructions, or statements, in their order. */
export function code(...parts: Value[]): Code {
  return parts.flatMap((part) => (typeof part === "number" ? wasm.number(part) : part));
}

export const add = (a: Value, b: Value): Code => code(a, b, wasm.ADD);
export const subtract = (a: Value, b: Value): Code => code(a, b, wasm.SUBTRACT);
export const multiply = (a: Value, b: Value): Code => code(a, b, wasm.MULTIPLY);
export const shiftLeft = (a: Value, bits: Value): Code => code(a, bits, wasm.SHIFT_LEFT);
export const shiftRight = (a: Value, bits: Value): Code => code(a, bits, wasm.SHIFT_RIGHT);
export const trailingZeros = (a: Value): Code => code(a, wasm.TRAILING_ZEROS);
/** Combines bits or conditions. Always computes both operands, like `or`. */
export const and = (a: Value, b: Value): Code => code(a, b, wasm.AND);
export const or = (a: Value, b: Value): Code => code(a, b, wasm.OR);

export const isEqual = (a: Value, b: Value): Code => code(a, b, wasm.IS_EQUAL);
export const isBelow = (a: Value, b: Value): Code => code(a, b, wasm.IS_BELOW);
export const isAtMost = (a: Value, b: Value): Code => code(a, b, wasm.IS_AT_MOST);
export const min = (a: Value, b: Value): Code => code(a, b, isBelow(a, b), wasm.SELECT);

export const load8 = (address: Value): Code => code(address, wasm.LOAD_8);
export const load16 = (address: Value): Code => code(address, wasm.LOAD_16);
export const load32 = (address: Value): Code => code(address, wasm.load(0));
export const store8 = (address: Value, value: Value): Code => code(address, value, wasm.STORE_8);
export const store16 = (address: Value, value: Value): Code => code(address, value, wasm.STORE_16);
export const store32 = (address: Value, value: Value): Code => code(address, value, wasm.store(0));
export const clear = (address: Value, bytes: Value): Code => code(address, 0, bytes, wasm.FILL);

export const VECTOR_BYTES = 16;
const vectorAt = (address: Value): Code => code(address, wasm.loadVector(0));
export const copyVector = (to: Value, from: Value): Code => code(to, vectorAt(from), wasm.storeVector(0));
/** Compares the vectors at two addresses. Bit k of the result is set if they differ in byte k. */
export const differingBytes = (a: Value, b: Value): Code => code(vectorAt(a), vectorAt(b), wasm.DIFFERING_BYTES);

export const set = (target: Variable, value: Value): Code => code(value, wasm.set(target.index));
export const increase = (target: Variable, amount: Value): Code => set(target, add(target, amount));
export const decrease = (target: Variable, amount: Value): Code => set(target, subtract(target, amount));
export const returns = (value: Value): Code => code(value, wasm.RETURN);

export function when(condition: Code, body: Code[], otherwise: Code[] = []): Code {
  return wasm.when(condition, body.flat(), otherwise.flat());
}

export const whileTrue = (condition: Code, body: Code[]): Code => wasm.whileTrue(condition, body.flat());
export const doWhile = (body: Code[], condition: Code): Code => wasm.repeat(body.flat(), condition);
