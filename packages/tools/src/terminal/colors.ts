import { styleText } from "node:util";

const STYLES = ["bold", "dim", "cyan", "green", "red", "yellow"] as const;

export type Colors = Readonly<Record<(typeof STYLES)[number], (text: string) => string>>;

/** Returns whether a stream is a terminal that can move its cursor. */
export function isTerminal(stream: { readonly isTTY?: boolean }, env: NodeJS.ProcessEnv = process.env): boolean {
  return stream.isTTY === true && env.TERM !== "dumb";
}

/** Returns functions that colour a text on a terminal. They return it unchanged elsewhere, and with `NO_COLOR`. */
export function colorsFor(stream: { readonly isTTY?: boolean }, env: NodeJS.ProcessEnv = process.env): Colors {
  const isOn = isTerminal(stream, env) && !env.NO_COLOR;
  const style = (name: keyof Colors) => (text: string) =>
    isOn ? styleText(name, text, { validateStream: false }) : text;
  return Object.fromEntries(STYLES.map((name) => [name, style(name)])) as Colors;
}
