// The WebAssembly instructions that `crc32c-vectors.ts` and the runtime's compression need, as bytes.

export type Code = readonly number[];

/** Encodes an unsigned number in groups of seven bits (LEB128). */
function unsigned(value: number): number[] {
  return value < 128 ? [value] : [(value & 127) | 128, ...unsigned(value >>> 7)];
}

/** Encodes a signed number in groups of seven bits. */
function signed(value: number): number[] {
  return value >= -64 && value < 64 ? [value & 127] : [(value & 127) | 128, ...signed(value >> 7)];
}

const sized = (bytes: Code): number[] => [...unsigned(bytes.length), ...bytes];
const section = (id: number, content: Code): number[] => [id, ...sized(content)];
const text = (name: string): number[] => sized([...new TextEncoder().encode(name)]);

const I32 = 0x7f;

export const number = (value: number): Code => [0x41, ...signed(value)];
export const get = (local: number): Code => [0x20, local];
export const set = (local: number): Code => [0x21, local];
/** Like `set`, but keeps the value on the stack. */
export const tee = (local: number): Code => [0x22, local];

export const ADD: Code = [0x6a];
export const SUBTRACT: Code = [0x6b];
export const MULTIPLY: Code = [0x6c];
export const AND: Code = [0x71];
export const OR: Code = [0x72];
export const XOR: Code = [0x73];
export const SHIFT_LEFT: Code = [0x74];
export const SHIFT_RIGHT: Code = [0x76];
export const TRAILING_ZEROS: Code = [0x68];
export const IS_EQUAL: Code = [0x46];
export const IS_BELOW: Code = [0x49];
export const IS_AT_MOST: Code = [0x4d];
export const SELECT: Code = [0x1b];
export const RETURN: Code = [0x0f];
export const FILL: Code = [0xfc, 0x0b, 0];

export const load = (offset: number): Code => [0x28, 0, ...unsigned(offset)];
export const store = (offset: number): Code => [0x36, 0, ...unsigned(offset)];
export const LOAD_8: Code = [0x2d, 0, 0];
export const STORE_8: Code = [0x3a, 0, 0];
export const LOAD_16: Code = [0x2f, 0, 0];
export const STORE_16: Code = [0x3b, 0, 0];
export const loadVector = (offset: number): Code => [0xfd, 0x00, 0, ...unsigned(offset)];
export const storeVector = (offset: number): Code => [0xfd, 0x0b, 0, ...unsigned(offset)];
export const ZERO_VECTOR: Code = [0xfd, 0x0c, ...new Array<number>(16).fill(0)];
export const XOR_VECTOR: Code = [0xfd, 0x51];
/** Compares two vectors. Bit k of the resulting number is set if they differ in byte k. */
export const DIFFERING_BYTES: Code = [0xfd, 0x24, 0xfd, 0x64];

/** Runs `body` if the condition is true, and `otherwise` if it is false. */
export function when(condition: Code, body: Code, otherwise: Code = []): Code {
  return [...condition, 0x04, 0x40, ...body, 0x05, ...otherwise, 0x0b];
}

/** Runs `body` at least once, and repeats it while the condition is true. */
export const repeat = (body: Code, condition: Code): Code => [0x03, 0x40, ...body, ...condition, 0x0d, 0, 0x0b];
/** Runs `body` while the condition is true. */
export const whileTrue = (condition: Code, body: Code): Code => when(condition, repeat(body, condition));

export const PAGE_BYTES = 65536;

/** A module with a memory of a fixed size. Each function has two numbers as parameters and returns a number. */
interface Program<Name extends string> {
  readonly pages: number;
  /** Number of variables of each function, without its parameters. They are numbers too. */
  readonly variables: number;
  readonly functions: Readonly<Record<Name, Code>>;
}

export type Instance<Name extends string> = Readonly<Record<Name, (first: number, second: number) => number>> & {
  readonly memory: { readonly buffer: ArrayBuffer };
};

function moduleOf({ pages, variables, functions }: Program<string>): Uint8Array {
  const names = Object.keys(functions);
  const bodies = Object.values(functions).flatMap((body) => sized([1, ...unsigned(variables), I32, ...body, 0x0b]));
  return Uint8Array.from([
    ...[0x00, 0x61, 0x73, 0x6d, 1, 0, 0, 0],
    ...section(1, [1, 0x60, 2, I32, I32, 1, I32]),
    ...section(3, [names.length, ...names.map(() => 0)]),
    ...section(5, [1, 0, ...unsigned(pages)]),
    ...section(7, [names.length + 1, ...text("memory"), 2, 0, ...names.flatMap((name, i) => [...text(name), 0, i])]),
    ...section(10, [names.length, ...bodies]),
  ]);
}

// TypeScript declares WebAssembly only for browsers.
interface WebAssemblyLike {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object) => { exports: unknown };
}

/** Compiles a program. Returns `undefined` if the platform does not support WebAssembly with vectors. */
export function instantiate<Name extends string>(program: Program<Name>): Instance<Name> | undefined {
  const platform = Reflect.get(globalThis, "WebAssembly") as unknown as WebAssemblyLike | undefined;
  if (platform === undefined) return undefined;
  try {
    return new platform.Instance(new platform.Module(moduleOf(program))).exports as Instance<Name>;
  } catch {
    // Vectors are not supported, or a content security policy forbids WebAssembly.
    return undefined;
  }
}
